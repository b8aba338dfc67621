# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Daemons that share nothing but a store and its seal key, and their clients."""
import contextlib
import os
import select
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from machine import PROJECT, until

LIBRARY = f"{PROJECT}/dist/lib/libferrohsm-pkcs11.so"
ABSENT = ("CKR_OBJECT_HANDLE_INVALID", "CKR_KEY_HANDLE_INVALID")


def at_once(work, things):
    with ThreadPoolExecutor(len(things)) as pool:
        return list(pool.map(work, things))


class Node:
    def __init__(self, machine, name, url, proxy=None, **environment):
        self.machine, self.proxy = machine, proxy
        folder = machine.home / name
        folder.mkdir(mode=0o700)
        self.socket, self.log = folder / "daemon.sock", folder / "log"
        (folder / "conf").write_text((machine.home / "ferrohsm.conf").read_text()
                                     + f"\nstore = {url}\nnode = {name}\nnode.folder = {folder}/data\nmode = daemon\ndaemon.socket = {self.socket}\n")
        self.env = machine.env | {"FERROHSM_CONF": str(folder / "conf"), "FERROHSM_STORE": ""} | environment
        self.process = None
        machine.callback(self.kill)
        self.start()

    def start(self):
        """Starts the daemon, and again if it exits, as systemd would."""
        def serving():
            if not self.process or self.process.poll() is not None:
                self.socket.unlink(missing_ok=True)
                with self.log.open("w") as log:
                    self.process = subprocess.Popen(["ferrohsm", "daemon"], env=self.env, stdout=log, stderr=log)
            return "serving" in self.log.read_text()
        until(serving, 120)

    def kill(self):
        self.process.kill()
        self.process.wait()

    @contextlib.contextmanager
    def shell(self):
        """The machine's commands run on this node meanwhile."""
        before, self.machine.env = self.machine.env, self.env
        try:
            yield self.machine
        finally:
            self.machine.env = before


class Client:
    def __init__(self, node, slot=0, login=True):
        self.process = subprocess.Popen([sys.executable, "-B", Path(__file__).with_name("client.py"), LIBRARY, str(slot)],
                                        env=node.env, stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0)
        node.machine.callback(self.process.wait)
        node.machine.callback(self.process.kill)
        if login:
            self.expect("login")

    def __call__(self, command):
        self.process.stdin.write(command.encode() + b"\n")
        assert select.select([self.process.stdout], [], [], 300)[0], f"{command} hangs"
        answer = os.read(self.process.stdout.fileno(), 100).decode().strip()
        assert answer, f"the client died in {command}"
        return answer

    def expect(self, command, *answers):
        answer = self(command)
        assert answer in (answers or ("OK",)), f"{command}: {answer}"
