# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Machines with real systemd. Each has this machine's /usr and dist/, read-only, and the network namespace of the caller."""
import glob
import os
import signal
import subprocess
import time
from pathlib import Path

from machine import PROJECT

HOSTS = "127.0.0.1 localhost hsm.example.org git.example.org\n"
PATH = "/opt/ferrohsm/bin:/usr/sbin:/usr/bin"


class Container:
    def __init__(self, root, mounts):
        """Boots a new system in the folder `root`. `mounts` has a folder of this machine for each mount point."""
        self.root = root
        for folder in "usr", "etc/pam.d", "var/lib", "root":
            (root / folder).mkdir(parents=True)
        for folder in "bin", "sbin", "lib", "lib64":
            (root / folder).symlink_to(f"usr/{folder}")
        shared = [each for name in ("alternatives", "java-*", "ssl", "ld.so.cache", "login.defs") for each in glob.glob(f"/etc/{name}")]
        subprocess.run(["cp", "-a", *shared, root / "etc"], check=True)
        files = {
            "os-release": Path("/etc/os-release").read_text(), "hostname": root.name, "machine-id": "",
            "hosts": f"{HOSTS}127.0.0.1 {root.name}\n", "group": "root:x:0:\nnogroup:x:65534:\n",
            "passwd": "root:x:0:0::/root:/bin/bash\nnobody:x:65534:65534::/:/usr/sbin/nologin\n",
            "pam.d/other": "".join(f"{kind} required pam_permit.so\n" for kind in ("auth", "account", "session", "password"))}
        for name, text in files.items():
            (root / "etc" / name).write_text(text)
        with open(root.with_suffix(".log"), "w") as console:
            self.process = subprocess.Popen(
                ["systemd-nspawn", "--quiet", "--boot", "--register=no", "--keep-unit", "--link-journal=no", "--console=read-only",
                 "--resolv-conf=off", "--timezone=off", f"--machine={root.name}-{os.getpid()}", f"--directory={root}", "--bind-ro=/usr",
                 f"--bind-ro={PROJECT / 'dist'}:/opt/ferrohsm", *(f"--bind={folder}:{point}" for point, folder in mounts.items()),
                 "--", "systemd.mask=console-getty.service", "systemd.mask=systemd-logind.service", "systemd.firstboot=off"],
                stdin=subprocess.DEVNULL, stdout=console, stderr=console)
        self.init = None
        deadline = time.monotonic() + 300
        while not self.has_booted():
            assert self.process.poll() is None and time.monotonic() < deadline, root.with_suffix(".log").read_text()
            time.sleep(0.5)

    def has_booted(self):
        children = subprocess.run(["pgrep", "-P", str(self.process.pid), "-x", "systemd"], capture_output=True, text=True)
        self.init = children.stdout.strip() or None
        return self.init and self.start("systemctl", "is-system-running", stdout=subprocess.PIPE, stderr=subprocess.DEVNULL,
                                        text=True).communicate()[0].strip() in ("running", "degraded")

    def start(self, *words, **options):
        """Starts a command as root, in root's folder."""
        return subprocess.Popen(
            ["nsenter", "-t", self.init, "-a", "env", "-i", "-C", "/root", "HOME=/root", "LC_ALL=C.UTF-8", f"PATH={PATH}", *words],
            **options)

    def lose(self):
        """Cuts the power."""
        if self.process.poll() is None:
            os.kill(int(self.init or self.process.pid), signal.SIGKILL)
            self.process.wait()
