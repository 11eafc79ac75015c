"""Plants a bug in the product for the length of one test."""

import inspect
import sys
import textwrap


def edit(monkeypatch, function, old, new):
    """Change a function's source text in place."""
    source = textwrap.dedent(inspect.getsource(function))
    source = source[source.index("def ") :]
    assert source.count(old) == 1
    scope = dict(vars(sys.modules[function.__module__]))
    exec(f"from __future__ import annotations\n{source.replace(old, new)}", scope)
    monkeypatch.setattr(function, "__code__", scope[function.__name__].__code__)
