"""Tests of node programs (`synod test`): the operating system processes behind `app.nodes.cluster`."""
