"""Tell whether a folder is on a network file system."""

from pathlib import Path
from typing import Final

lazy import psutil

_NETWORK_TYPES: Final = frozenset({
    "9p", "afpfs", "afs", "beegfs", "ceph", "cifs", "davfs", "gfs2", "glusterfs", "gpfs", "lustre", "nfs",
    "nfs4", "ocfs2", "smb3", "smbfs", "sshfs", "vboxsf", "virtiofs", "webdav",
})  # fmt: skip
"""As Linux and macOS name them.  Folders that a virtual machine shares with its host are among them."""


def is_on_network(folder: Path) -> bool:
    folder = folder.resolve()
    if folder.drive.startswith("\\\\"):  # Windows resolves a mapped drive to its share
        return True
    try:
        mounts = [m for m in psutil.disk_partitions(all=True) if folder.is_relative_to(m.mountpoint)]
    except OSError:
        return False
    # Of two mounts in one place, the later hides the earlier.
    innermost = max(reversed(mounts), key=lambda mount: len(mount.mountpoint), default=None)
    return innermost is not None and innermost.fstype.removeprefix("fuse.") in _NETWORK_TYPES
