"""Runs WASI modules, such as unchanged Go programs, in deterministic mode. Only `runtime` imports wasmtime."""
