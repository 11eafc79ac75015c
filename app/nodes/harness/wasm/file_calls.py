"""The WASI calls on files and directories. None of them reaches the host's file system."""

from __future__ import annotations

import struct
from collections.abc import Callable, Iterable
from itertools import starmap

from msgspec import Struct

from app.nodes.harness.wasm.filesystem import (
    DIRECTORY,
    EBADF,
    EINVAL,
    EISDIR,
    EMFILE,
    ENOTDIR,
    PATH_MAX,
    REGULAR,
    ROOT,
    CallError,
    FileSystem,
    Inode,
)

SUCCESS = 0
ROOT_FD = 3
DESCRIPTORS_MAX = 10_000
CREATE, ONLY_DIRECTORY, EXCLUSIVE, TRUNCATE = 1, 2, 4, 8
APPEND, SYNCHRONOUS = 1, 2 | 16
READ, WRITE, ALL_RIGHTS = 1 << 1, 1 << 6, (1 << 30) - 1
SET_MODIFIED, SET_MODIFIED_NOW = 4, 8
IOVEC = struct.Struct("<II")
FDSTAT = struct.Struct("<BxH4xQQ")
"""File type, flags, rights, inherited rights."""
FILESTAT = struct.Struct("<8xQB7xQQQQQ")
"""Inode, file type, links, size, and the times of access, modification and change."""
DIRENT = struct.Struct("<QQIB3x")
"""Position, inode, length of the name, file type."""


class Descriptor(Struct):
    """An open file or directory."""

    inode: Inode
    rights: int = ALL_RIGHTS
    flags: int = 0
    offset: int = 0


class FileCalls:
    """The file descriptors of one process. Each public method is a call, and may raise CallError.

    Args:
        memory: Returns the module's bytes at an address and of a length. Raises IndexError.
        clock: Its first item is the time in nanoseconds.
        image: See `FileSystem.mount`.
    """

    def __init__(self, memory: Callable[[int, int], memoryview], clock: memoryview, image: bytes) -> None:
        self._memory, self._clock = memory, clock
        self._files = FileSystem.mount(image, clock[0])
        self._open = {ROOT_FD: Descriptor(self._files.inodes[ROOT])}
        self._last_fd = ROOT_FD

    def _wait_for_disk(self, overwrites: bool = False) -> None:
        """Let time pass before a change becomes durable."""

    def _store(self, address: int, value: int, size: int = 4) -> int:
        self._memory(address, size)[:] = value.to_bytes(size, "little")
        return SUCCESS

    def _store_bytes(self, address: int, data: bytes | bytearray) -> int:
        self._memory(address, len(data))[:] = data
        return SUCCESS

    def _buffers(self, vectors: int, count: int) -> Iterable[memoryview]:
        memory = self._memory
        if count == 1:
            return (memory(*IOVEC.unpack(memory(vectors, IOVEC.size))),)
        return starmap(memory, IOVEC.iter_unpack(memory(vectors, count * IOVEC.size)))

    def _descriptor(self, fd: int, right: int = 0) -> Descriptor:
        descriptor = self._open.get(fd)
        if descriptor is None or descriptor.rights & right != right:
            raise CallError(EBADF)
        if right and descriptor.inode.kind == DIRECTORY:
            raise CallError(EISDIR)
        return descriptor

    def _path(self, fd: int, address: int, size: int) -> tuple[Inode, bytes]:
        return self._descriptor(fd).inode, bytes(self._memory(address, size)[: PATH_MAX + 1])

    def _stat(self, inode: Inode, result: int) -> int:
        times = [inode.modified_ns] * 3
        return self._store_bytes(
            result, FILESTAT.pack(inode.number, inode.kind, inode.links, len(inode.data), *times)
        )

    def _set_times(self, inode: Inode, accessed_ns: int, modified_ns: int, flags: int) -> int:
        if flags & (SET_MODIFIED | SET_MODIFIED_NOW):
            inode.modified_ns = modified_ns if flags & SET_MODIFIED else self._clock[0]
        return SUCCESS

    # Descriptors

    def fd_prestat_get(self, fd: int, result: int) -> int:
        """Report that the root is open, with a name of one byte."""
        return self._store(result, 1 << 32, 8) if fd == ROOT_FD else EBADF

    def fd_prestat_dir_name(self, fd: int, address: int, size: int) -> int:
        return self._store_bytes(address, b"/"[:size]) if fd == ROOT_FD else EBADF

    def path_open(
        self, fd: int, _: int, path: int, size: int, how: int, rights: int, __: int, flags: int, result: int
    ) -> int:
        if len(self._open) > DESCRIPTORS_MAX:
            return EMFILE
        if how & CREATE:
            inode = self._files.create(
                *self._path(fd, path, size), REGULAR, self._clock[0], bool(how & EXCLUSIVE)
            )
        else:
            inode = self._files.find(*self._path(fd, path, size))
        if inode.kind != DIRECTORY and how & ONLY_DIRECTORY:
            return ENOTDIR
        if inode.kind == DIRECTORY and not how & ONLY_DIRECTORY and (how or rights & WRITE):
            return EISDIR
        if how & TRUNCATE:
            self._files.resize(inode, 0, self._clock[0])
        inode.descriptors += 1
        self._last_fd += 1
        self._open[self._last_fd] = Descriptor(inode, rights, flags & 0xFFFF)
        return self._store(result, self._last_fd)

    def fd_close(self, fd: int) -> int:
        if fd > ROOT_FD:
            inode = self._descriptor(fd).inode
            del self._open[fd]
            inode.descriptors -= 1
            self._files.collect(inode)
        return SUCCESS

    def fd_fdstat_get(self, fd: int, result: int) -> int:
        opened = self._descriptor(fd)
        return self._store_bytes(
            result, FDSTAT.pack(opened.inode.kind, opened.flags, opened.rights, ALL_RIGHTS)
        )

    def fd_fdstat_set_flags(self, fd: int, flags: int) -> int:
        self._descriptor(fd).flags = flags & 0xFFFF
        return SUCCESS

    def fd_filestat_get(self, fd: int, result: int) -> int:
        if fd < ROOT_FD:
            return self._store_bytes(result, bytes(FILESTAT.size))
        return self._stat(self._descriptor(fd).inode, result)

    def fd_filestat_set_times(self, fd: int, *times: int) -> int:
        return self._set_times(self._descriptor(fd).inode, *times)

    def fd_seek(self, fd: int, change: int, whence: int, result: int) -> int:
        opened = self._descriptor(fd)
        if whence > 2:
            return EINVAL
        # The change is in two's complement, so a negative sum has the highest bit set.
        offset = ((0, opened.offset, len(opened.inode.data))[whence] + change) % (1 << 64)
        if offset >> 63:
            return EINVAL
        opened.offset = offset
        return self._store(result, offset, 8)

    def fd_tell(self, fd: int, result: int) -> int:
        return self._store(result, self._descriptor(fd).offset, 8)

    # Content

    def fd_read(self, fd: int, vectors: int, count: int, result: int) -> int:
        opened = self._descriptor(fd, READ)
        size = self._read(opened, vectors, count, opened.offset)
        opened.offset += size
        return self._store(result, size)

    def fd_pread(self, fd: int, vectors: int, count: int, offset: int, result: int) -> int:
        return self._store(result, self._read(self._descriptor(fd, READ), vectors, count, offset))

    def _read(self, opened: Descriptor, vectors: int, count: int, offset: int) -> int:
        end = offset
        for buffer in self._buffers(vectors, count):
            data = opened.inode.data[end : end + len(buffer)]
            buffer[: len(data)] = data
            end += len(data)
        return end - offset

    def fd_write(self, fd: int, vectors: int, count: int, result: int) -> int:
        opened = self._descriptor(fd, WRITE)
        offset = len(opened.inode.data) if opened.flags & APPEND else opened.offset
        size = self._write(fd, vectors, count, offset)
        opened.offset = offset + size
        return self._store(result, size)

    def fd_pwrite(self, fd: int, vectors: int, count: int, offset: int, result: int) -> int:
        return self._store(result, self._write(fd, vectors, count, offset))

    def _write(self, fd: int, vectors: int, count: int, offset: int) -> int:
        opened, end = self._descriptor(fd, WRITE), offset
        for buffer in self._buffers(vectors, count):
            try:
                self._files.write(opened.inode, end, buffer, self._clock[0])
            except CallError:
                if end == offset:
                    raise
                break
            end += len(buffer)
        if opened.flags & SYNCHRONOUS:
            self.fd_sync(fd)
        return end - offset

    def fd_filestat_set_size(self, fd: int, size: int) -> int:
        self._files.resize(self._descriptor(fd, WRITE).inode, size, self._clock[0])
        return SUCCESS

    def fd_allocate(self, fd: int, offset: int, size: int) -> int:
        return self.fd_filestat_set_size(fd, max(offset + size, len(self._descriptor(fd).inode.data)))

    def fd_sync(self, fd: int) -> int:
        if fd > ROOT_FD and (inode := self._descriptor(fd).inode).dirty_from is not None:
            self._wait_for_disk(inode.is_overwritten)
            self._files.sync(inode)
        return SUCCESS

    fd_datasync = fd_sync

    # Directories

    def fd_readdir(self, fd: int, address: int, size: int, after: int, result: int) -> int:
        directory, listing = self._descriptor(fd).inode, bytearray()
        if directory.kind != DIRECTORY:
            return ENOTDIR
        for name, (number, position) in directory.entries.items():
            if position > after and len(listing) < size:
                listing += DIRENT.pack(position, number, len(name), self._files.inodes[number].kind) + name
        self._store_bytes(address, listing[:size])
        return self._store(result, min(size, len(listing)))

    def path_create_directory(self, *path: int) -> int:
        self._files.create(*self._path(*path), DIRECTORY, self._clock[0])
        return SUCCESS

    def path_remove_directory(self, *path: int) -> int:
        self._files.remove(*self._path(*path), is_directory=True)
        return SUCCESS

    def path_unlink_file(self, *path: int) -> int:
        self._files.remove(*self._path(*path), is_directory=False)
        return SUCCESS

    def path_rename(self, fd: int, path: int, size: int, *new_path: int) -> int:
        self._wait_for_disk()
        self._files.rename(*self._path(fd, path, size), *self._path(*new_path))
        return SUCCESS

    def path_link(self, fd: int, _: int, path: int, size: int, *new_path: int) -> int:
        self._files.link(*self._path(*new_path), self._files.find(*self._path(fd, path, size)))
        return SUCCESS

    def path_readlink(self, fd: int, path: int, size: int, *_: int) -> int:
        """Report that an existing file is not a symbolic link."""
        self._files.find(*self._path(fd, path, size))
        return EINVAL

    def path_filestat_get(self, fd: int, _: int, path: int, size: int, result: int) -> int:
        return self._stat(self._files.find(*self._path(fd, path, size)), result)

    def path_filestat_set_times(self, fd: int, _: int, path: int, size: int, *times: int) -> int:
        return self._set_times(self._files.find(*self._path(fd, path, size)), *times)
