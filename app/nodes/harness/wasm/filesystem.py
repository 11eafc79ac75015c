"""A node's files, in memory. A crash keeps a prefix of each file's unsynced changes, and all changes to directories."""

from __future__ import annotations

from contextlib import suppress
from random import Random

from msgspec import Struct, field, msgpack

EBADF, EBUSY, EEXIST, EINVAL, EISDIR, EMFILE, ENAMETOOLONG = 8, 10, 20, 28, 31, 33, 37
ENOENT, ENOSPC, ENOTDIR, ENOTEMPTY, EPERM = 44, 51, 54, 55, 63
DEVICE, DIRECTORY, REGULAR = 2, 3, 4
"""WASI's error numbers and file types. The only device is /dev/null."""

BYTES_MAX = 64 << 20
ENTRIES_MAX = 10_000
UNSYNCED_BYTES_MAX, CHANGE_BYTES = 16 << 20, 128
"""The memory for unsynced changes, and the overhead of one. A crash always loses those that do not fit."""
NAME_MAX, PATH_MAX = 255, 4_096
ROOT = 1
HOME, TMPDIR = b"/home", b"/tmp"


class CallError(Exception):
    """A system call fails with an error number."""

    def __init__(self, errno: int) -> None:
        self.errno = errno


class Inode(Struct, eq=False):
    """A file or a directory.

    Attributes:
        synced: The content that survives a crash.
        dirty_from: The offset from which `data` may differ from `synced`, or None.
        unsynced: The first changes since the last sync: (offset, data) of a write, or (size, b"") of a resize.
        overflowed: A change did not fit in `unsynced`, so no later one may follow.
        entries: Name -> the inode's number, and a position that does not change while the directory is listed.
    """

    number: int
    kind: int
    modified_ns: int
    parent: int = ROOT
    links: int = 0
    descriptors: int = 0
    data: bytearray = field(default_factory=bytearray)
    synced: bytearray = field(default_factory=bytearray)
    dirty_from: int | None = None
    unsynced: list[tuple[int, bytes]] = field(default_factory=list)
    overflowed: bool = False
    entries: dict[bytes, tuple[int, int]] = field(default_factory=dict)

    def mark_dirty(self, offset: int, now_ns: int) -> None:
        self.dirty_from = offset if self.dirty_from is None else min(offset, self.dirty_from)
        self.modified_ns = now_ns

    @property
    def is_overwritten(self) -> bool:
        """Whether an unsynced change affects content that was durable."""
        return self.dirty_from is not None and self.dirty_from < len(self.synced)

    def surviving_changes(self, rng: Random) -> list[tuple[int, bytes]]:
        """Choose what reached the disk before a crash: often nothing. The last write of an overwrite may be partial."""
        if not self.unsynced or rng.random() < 0.5:
            return []
        *earlier, (offset, data) = self.unsynced[: 1 + int(rng.random() * len(self.unsynced))]
        replaces = self.is_overwritten or any(not written for _, written in earlier)
        if replaces and rng.random() < 0.5:
            data = data[: 1 + int(rng.random() * len(data))]
        return [*earlier, (offset, data)]


class FileSystem(Struct):
    """A tree without symbolic links or permissions. Its methods raise CallError.

    Attributes:
        serial: The last number that was given to an inode or an entry.
        free_bytes: A lower bound of the free space. It is computed again when it runs out.
    """

    inodes: dict[int, Inode]
    serial: int = ROOT
    entry_count: int = 0
    free_bytes: int = 0
    unsynced_bytes: int = 0

    @classmethod
    def mount(cls, image: bytes, now_ns: int) -> FileSystem:
        """Return the file system that `crash` has left, or a new one if the image is empty."""
        if image:
            files = msgpack.decode(image, type=cls)
            for inode in files.inodes.values():
                inode.data = inode.synced.copy()
            return files
        root = Inode(ROOT, DIRECTORY, now_ns, links=1)
        files = cls({ROOT: root})
        for path in (b"/dev", HOME, TMPDIR):
            files.create(root, path, DIRECTORY, now_ns)
        files.create(root, b"/dev/null", DEVICE, now_ns)
        return files

    def crash(self, rng: Random) -> bytes:
        """Return an image of what survives."""
        surviving = {number: inode.surviving_changes(rng) for number, inode in self.inodes.items()}
        for inode in list(self.inodes.values()):
            inode.data, inode.dirty_from, inode.descriptors = inode.synced.copy(), None, 0
            self.collect(inode)
        self.free_bytes = 0
        for number, inode in self.inodes.items():
            with suppress(CallError):  # The space may belong to a file whose truncation was lost.
                for offset, data in surviving[number]:
                    if data:
                        self.write(inode, offset, data, inode.modified_ns)
                    else:
                        self.resize(inode, offset, inode.modified_ns)
            self.sync(inode)
        for inode in self.inodes.values():
            inode.data = bytearray()
        return msgpack.encode(self)

    def collect(self, inode: Inode) -> None:
        """Free an inode that has no name and is not open."""
        if not inode.links and not inode.descriptors:
            self._forget_changes(inode)
            del self.inodes[inode.number]

    # Paths

    def _resolve(self, start: Inode, path: bytes) -> tuple[Inode, bytes, Inode | None]:
        """Return the directory of a path, its last name, and its inode if it exists. The root is its own parent."""
        names = [name for name in path.split(b"/") if name] or [b"."]
        if len(path) > PATH_MAX or max(map(len, names)) > NAME_MAX:
            raise CallError(ENAMETOOLONG)
        if not path or b"\0" in path:
            raise CallError(EINVAL if path else ENOENT)
        found: Inode | None = self.inodes[ROOT] if path.startswith(b"/") else start
        for name in names:
            if found is None or found.kind != DIRECTORY or not found.links:
                raise CallError(ENOTDIR if found and found.links else ENOENT)
            directory = found
            special = {b".": directory.number, b"..": directory.parent}
            found = self.inodes.get(special.get(name) or directory.entries.get(name, (0, 0))[0])
        if found and found.kind != DIRECTORY and path.endswith(b"/"):
            raise CallError(ENOTDIR)
        return directory, name, found

    def find(self, start: Inode, path: bytes) -> Inode:
        if (inode := self._resolve(start, path)[2]) is None:
            raise CallError(ENOENT)
        return inode

    def create(self, start: Inode, path: bytes, kind: int, now_ns: int, exclusive: bool = True) -> Inode:
        """Return a new inode, or the existing one unless `exclusive` is set."""
        if not exclusive and (existing := self._resolve(start, path)[2]):
            return existing
        inode = Inode(self.serial + 1, kind, now_ns)
        self.link(start, path, inode)
        return inode

    def link(self, start: Inode, path: bytes, inode: Inode) -> None:
        directory, name, existing = self._resolve(start, path)
        if existing:
            raise CallError(EEXIST)
        if inode.kind == DIRECTORY and inode.links:
            raise CallError(EPERM)
        if inode.kind != DIRECTORY and path.endswith(b"/"):
            raise CallError(EISDIR)
        if self.entry_count >= ENTRIES_MAX:
            raise CallError(ENOSPC)
        self._add_entry(directory, name, inode)

    def remove(self, start: Inode, path: bytes, is_directory: bool) -> None:
        directory, name, inode = self._resolve(start, path)
        if inode is None:
            raise CallError(ENOENT)
        _check_removable(name, inode, is_directory)
        self._remove_entry(directory, name)

    def rename(self, start: Inode, path: bytes, new_start: Inode, new_path: bytes) -> None:
        directory, name, inode = self._resolve(start, path)
        new_directory, new_name, replaced = self._resolve(new_start, new_path)
        if inode is None:
            raise CallError(ENOENT)
        if name not in directory.entries:
            raise CallError(EBUSY)
        if inode.kind != DIRECTORY and new_path.endswith(b"/"):
            raise CallError(ENOTDIR)
        ancestor = new_directory
        while ancestor.number != ROOT:
            if ancestor is inode:
                raise CallError(EINVAL)
            ancestor = self.inodes[ancestor.parent]
        if replaced is inode:
            return
        if replaced:
            _check_removable(new_name, replaced, inode.kind == DIRECTORY)
            self._remove_entry(new_directory, new_name)
        self._add_entry(new_directory, new_name, inode)
        self._remove_entry(directory, name)

    def _add_entry(self, directory: Inode, name: bytes, inode: Inode) -> None:
        self.serial += 1
        self.entry_count += 1
        self.inodes[inode.number] = inode
        directory.entries[name] = inode.number, self.serial
        inode.links, inode.parent = inode.links + 1, directory.number

    def _remove_entry(self, directory: Inode, name: bytes) -> None:
        inode = self.inodes[directory.entries.pop(name)[0]]
        self.entry_count -= 1
        inode.links -= 1
        self.collect(inode)

    # Content

    def write(self, inode: Inode, offset: int, data: bytes | memoryview, now_ns: int) -> None:
        """Write all of the data, or nothing."""
        if inode.kind == REGULAR and data:
            if offset + len(data) > len(inode.data):
                self._set_size(inode, offset + len(data), now_ns)
            inode.data[offset : offset + len(data)] = data
            inode.mark_dirty(offset, now_ns)
            self._record_change(inode, offset, data)

    def resize(self, inode: Inode, size: int, now_ns: int) -> None:
        """Truncate a file, or extend it with zeros. A hole takes space too."""
        if inode.kind == REGULAR:
            if size != len(inode.data):
                self._set_size(inode, size, now_ns)
                self._record_change(inode, size, b"")
            inode.mark_dirty(size, now_ns)

    def sync(self, inode: Inode) -> None:
        if inode.dirty_from is not None:
            inode.synced[inode.dirty_from :] = inode.data[inode.dirty_from :]
            inode.dirty_from = None
        self._forget_changes(inode)

    def _record_change(self, inode: Inode, offset: int, data: bytes | memoryview) -> None:
        inode.overflowed |= self.unsynced_bytes + CHANGE_BYTES + len(data) > UNSYNCED_BYTES_MAX
        if not inode.overflowed:
            self.unsynced_bytes += CHANGE_BYTES + len(data)
            inode.unsynced.append((offset, bytes(data)))

    def _forget_changes(self, inode: Inode) -> None:
        self.unsynced_bytes -= sum(CHANGE_BYTES + len(data) for _, data in inode.unsynced)
        inode.unsynced, inode.overflowed = [], False

    def _set_size(self, inode: Inode, size: int, now_ns: int) -> None:
        growth = size - len(inode.data)
        if growth > 0:
            self._reserve(growth)
            inode.data += bytes(growth)
        del inode.data[size:]
        inode.mark_dirty(size - max(0, growth), now_ns)

    def _reserve(self, size: int) -> None:
        inodes = self.inodes.values()
        if size > self.free_bytes:
            self.free_bytes = BYTES_MAX - sum(max(len(inode.data), len(inode.synced)) for inode in inodes)
        if size > self.free_bytes:
            free_bytes = BYTES_MAX - sum(len(inode.data) for inode in inodes)
            if size > free_bytes:
                raise CallError(ENOSPC)
            for inode in inodes:  # Reusing the space of a truncated file makes the truncation durable.
                del inode.synced[len(inode.data) :]
            self.free_bytes = free_bytes
        self.free_bytes -= size


def _check_removable(name: bytes, inode: Inode, is_directory: bool) -> None:
    if (inode.kind == DIRECTORY) != is_directory:
        raise CallError(ENOTDIR if is_directory else EISDIR)
    if name in (b".", b".."):
        raise CallError(EINVAL)
    if inode.entries:
        raise CallError(ENOTEMPTY)
