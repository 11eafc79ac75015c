"""Tests of the simulation and the processes behind `synod test`."""
