"""The links that a class server prints: the lecturer's, and the students' with its QR code."""

from __future__ import annotations

import io
import ipaddress
import socket
import sys
from contextlib import suppress

import segno

from app.environment.config import Settings
from app.i18n import translate
from app.server.classes.classroom import Classroom

JOIN_PATH = "/class"
VIRTUAL_INTERFACES = (
    "br-", "bridge", "docker", "tailscale", "tap", "tun", "utun", "vbox", "veth", "virbr", "virtualbox", "vmnet",
    "vmware", "wg", "zt",
)  # fmt: skip
"""Name prefixes of the interfaces of containers, virtual machines and VPNs, which students can rarely reach."""


def network_addresses() -> list[str]:
    """Return this machine's IPv4 addresses, the one that students most likely reach first."""
    import psutil  # Only a class needs this platform-specific module.

    states, found = psutil.net_if_stats(), []
    for interface, addresses in psutil.net_if_addrs().items():
        for address in addresses:
            if address.family != socket.AF_INET or (interface in states and not states[interface].isup):
                continue
            parsed = ipaddress.ip_address(address.address)
            if not parsed.is_loopback and not parsed.is_link_local:
                found.append((interface.lower().startswith(VIRTUAL_INTERFACES), address.address))
    return [address for _, address in sorted(found, key=lambda item: item[0])]


def print_links(settings: Settings, classroom: Classroom, lecturer_url: str, students_url: str) -> str:
    """Print both links and the QR code. Return the lecturer's link. Without URLs, only the paths are printed."""
    lecturer = f"{lecturer_url}/?token={settings.token_drive}"
    join = f"{students_url}{JOIN_PATH}/{classroom.current.join_code}"
    print(translate("class-lecturer-link", link=lecturer))
    print(translate("class-join-link", link=join))
    if students_url:
        code = io.StringIO()
        segno.make_qr(join).terminal(out=code, border=2, compact=True)
        # An output encoding without block characters gets only the link.
        with suppress(UnicodeEncodeError):
            print(code.getvalue(), end="")
    sys.stdout.flush()
    return lecturer
