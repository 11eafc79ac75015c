// Compiles Python modules with Pyodide: `node compile.mjs`, in a folder with Pyodide's files and `sources`.
// bytecode.py writes that file and reads `bytecode`.
import { readFileSync, writeFileSync } from 'node:fs';
import { loadPyodide } from './pyodide.mjs';

// Column positions only decorate tracebacks, and take a tenth of the bytecode.
const pyodide = await loadPyodide({ indexURL: './', env: { PYTHONNODEBUGRANGES: '1' } });
pyodide.FS.writeFile('/sources', readFileSync('sources'));
pyodide.runPython(`
import gc, marshal, pickle, warnings
from importlib.util import MAGIC_NUMBER, source_hash
from pathlib import Path

UNCHECKED_HASH = (1).to_bytes(4, "little")
gc.disable()
warnings.simplefilter("ignore")
compiled = [
    MAGIC_NUMBER + UNCHECKED_HASH + source_hash(text) + marshal.dumps(compile(text, path, "exec", optimize=level))
    for path, text, level in pickle.loads(Path("/sources").read_bytes())
]
Path("/bytecode").write_bytes(pickle.dumps(compiled, 4))
`);
writeFileSync('bytecode', pyodide.FS.readFile('/bytecode'));
