"""The file system of a WebAssembly node behaves like the host's, within limits, and a crash keeps what was synced."""

import errno
import os
import random
import sys

import pytest

from app.nodes.harness.wasm import filesystem
from app.nodes.harness.wasm.filesystem import DIRECTORY, REGULAR, CallError, FileSystem


def listing(files, directory, prefix=""):
    found = {}
    for name, (number, _) in directory.entries.items():
        inode = files.inodes[number]
        found[prefix + name.decode()] = inode.kind == DIRECTORY
        found |= listing(files, inode, f"{prefix}{name.decode()}/")
    return found


def error_of(function, *arguments):
    """Return the WASI error number of a call to either file system, or 0."""
    try:
        function(*arguments)
    except OSError as error:
        return getattr(filesystem, errno.errorcode[error.errno])
    except CallError as error:
        return error.errno
    return 0


def new_home():
    files = FileSystem.mount(b"", 0)
    return files, files.find(files.inodes[filesystem.ROOT], filesystem.HOME)


@pytest.mark.skipif(sys.platform != "linux", reason="compares with Linux")
@pytest.mark.parametrize("seed", range(10))
def test_directory_operations_agree_with_the_host(seed, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    rng, (files, home) = random.Random(seed), new_home()
    operations = [
        (lambda a, b: os.mkdir(a), lambda a, b: files.create(home, a, DIRECTORY, 0)),
        (lambda a, b: os.mknod(a), lambda a, b: files.create(home, a, REGULAR, 0)),
        (lambda a, b: os.rmdir(a), lambda a, b: files.remove(home, a, True)),
        (lambda a, b: os.unlink(a), lambda a, b: files.remove(home, a, False)),
        (lambda a, b: os.stat(a + b"/../" + b), lambda a, b: files.find(home, a + b"/../" + b)),
        (os.rename, lambda a, b: files.rename(home, a, home, b)),
        (os.link, lambda a, b: files.link(home, b, files.find(home, a))),
    ]
    for _ in range(200):
        paths = ["/".join(rng.choices("abc", k=rng.choice((1, 1, 2, 3)))).encode() for _ in range(2)]
        host, own = rng.choice(operations)
        expected, actual = error_of(host, *paths), error_of(own, *paths)
        # A call with two paths can have two errors.
        assert bool(actual) == bool(expected) if host is os.rename else actual == expected, paths
    files = FileSystem.mount(files.crash(rng), 0)
    tree = {str(path.relative_to(tmp_path)): path.is_dir() for path in tmp_path.rglob("*")}
    assert listing(files, files.inodes[home.number]) == tree


@pytest.mark.parametrize("seed", range(10))
def test_a_crash_keeps_a_prefix_of_the_changes_since_the_last_sync(seed, monkeypatch):
    if seed % 2:
        monkeypatch.setattr(filesystem, "UNSYNCED_BYTES_MAX", 2 * filesystem.CHANGE_BYTES + 5)
    rng, (files, home) = random.Random(seed), new_home()
    number = files.create(home, b"file", REGULAR, 0).number
    content, possible = b"", {b""}
    for action in rng.choices(("write", "write", "resize", "sync", "crash"), k=200):
        offset, data = rng.randrange(40), rng.randbytes(rng.randint(1, 9))
        if action == "write":
            files.write(files.inodes[number], offset, data, 0)
            for at, byte in enumerate(data, offset):
                content = content[:at].ljust(at, b"\0") + bytes([byte]) + content[at + 1 :]
                possible.add(content)
        elif action == "resize":
            files.resize(files.inodes[number], offset, 0)
            content = content[:offset].ljust(offset, b"\0")
            possible.add(content)
        elif action == "sync":
            files.sync(files.inodes[number])
            possible = {content}
        else:
            files = FileSystem.mount(files.crash(rng), 0)
            content = bytes(files.inodes[number].data)
            assert (content in possible, files.unsynced_bytes) == (True, 0)
            possible = {content}
        assert files.inodes[number].data == content


@pytest.mark.parametrize(
    ("size", "outcomes"), [(0, {b"old", b"", b"n", b"ne", b"new"}), (3, {b"old", b"oldnew"})]
)
def test_a_crash_can_tear_an_overwrite_but_not_an_append(size, outcomes):
    def after_crash(seed):
        files, home = new_home()
        inode = files.create(home, b"file", REGULAR, 0)
        files.write(inode, 0, b"old", 0)
        files.sync(inode)
        files.resize(inode, size, 0)
        files.write(inode, size, b"new", 0)
        return bytes(FileSystem.mount(files.crash(random.Random(seed)), 0).inodes[inode.number].data)

    assert set(map(after_crash, range(200))) == outcomes


def test_space_is_bounded_and_returns_after_truncation_removal_or_a_crash(monkeypatch):
    monkeypatch.setattr(filesystem, "BYTES_MAX", 100)
    files, home = new_home()
    first, second = (files.create(home, name, REGULAR, 0) for name in (b"first", b"second"))
    files.resize(first, 100, 0)
    files.sync(first)
    assert error_of(files.write, second, 0, b"x", 0) == filesystem.ENOSPC
    files.resize(first, 0, 0)
    files.resize(second, 100, 0)
    files.sync(second)
    assert len(first.synced) + len(second.synced) == 100
    second.descriptors = 1
    files.remove(home, b"second", False)
    assert error_of(files.write, first, 0, b"x", 0) == filesystem.ENOSPC
    files = FileSystem.mount(files.crash(random.Random(0)), 0)
    assert error_of(files.resize, files.inodes[first.number], 100, 0) == 0


def test_names_are_bounded():
    files, home = new_home()
    assert error_of(files.create, home, b"x" * 256, REGULAR, 0) == filesystem.ENAMETOOLONG
    errors = {error_of(files.create, home, b"%d" % n, REGULAR, 0) for n in range(filesystem.ENTRIES_MAX)}
    assert errors == {0, filesystem.ENOSPC}
