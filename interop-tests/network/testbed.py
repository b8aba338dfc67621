# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Three nodes on PostgreSQL, and hosts that reach them over a network. Nothing here has a route to the outside."""

import contextlib
import json
import os
import select
import signal
import subprocess
import sys
from pathlib import Path

from database import Database
from machine import PROJECT, SO, Machine, until
from nodes import LIBRARY, Node, at_once

HERE = Path(__file__).resolve().parent
NAME, PORT = "hsm.test", 8445
ADDRESSES = ["10.0.0.1", "10.0.0.2", "10.0.0.3"]
GATEWAY = "10.1.0.254"


def isolate():
    """Starts this program again in network and mount namespaces of its own, so that the machine's stay as they are."""
    if os.getuid() != 0:
        sys.exit("This check makes network namespaces: run it as root.")
    if not os.environ.pop("ISOLATED", None):
        os.execvpe("unshare", ["unshare", "--net", "--mount", sys.executable, "-Bu", *sys.orig_argv[1:]], os.environ | {"ISOLATED": "1"})
    signal.signal(signal.SIGTERM, signal.default_int_handler)


class Server(Node):
    """A node with a relay."""

    def __init__(self, machine, name, url, address, dist):
        self.address, self.relay = address, None
        super().__init__(machine, name, url, PATH=f"{dist}/bin:{machine.env['PATH']}")

    def start(self):
        if not self.relay:
            with (self.log.parent / "relay.log").open("a") as log:
                self.relay = subprocess.Popen(
                    ["ferrohsm", "serve", "--listen", f"https://{self.address}:8443", "--listen-remote", f"{self.address}:{PORT}"],
                    env=self.env,
                    stdout=log,
                    stderr=log,
                )
        super().start()
        until(self.ready, 120)

    def ready(self):
        assert self.relay.poll() is None, (self.log.parent / "relay.log").read_text()
        session = self.machine.http()
        session.verify = str(self.machine.home / "ca.crt")
        return session.get(f"https://{self.address}:8443/health/ready", timeout=60).ok

    def kill_door(self):
        if self.relay:
            self.relay.kill()
            self.relay.wait()
            self.relay = None

    def kill_daemon(self):
        super().kill()

    def kill(self):
        self.kill_door()
        self.kill_daemon()

    def stop(self):
        """As systemd does: first the service, then its daemon."""
        for process in self.relay, self.process:
            process.terminate()
            process.wait(60)
        self.relay = None

    def install(self, dist):
        self.env["PATH"] = f"{dist}/bin:{self.env['PATH']}"


class Host(contextlib.ExitStack):
    """A program's machine: a network namespace, and a folder with nothing but its client's file."""

    def __init__(self, bed, name, address):
        super().__init__()
        self.bed, self.name, self.address = bed, name, address
        self.home = bed.machine.home / "hosts" / name
        self.home.mkdir(parents=True)
        self.file = self.home / "client.remote"
        self.env = {"PATH": os.environ["PATH"], "HOME": str(self.home), "FERROHSM_REMOTE": str(self.file), "FERROHSM_DEBUG": "1"}
        self.log = self.home / "log"
        self.inside = ["ip", "netns", "exec", name]
        bed.sh(f"ip netns add {name}; ip -n {name} link set lo up")
        self.callback(self.kill_orphans)

    def kill_orphans(self):
        """A terminated buildah kills its container's first process, but not that one's children."""
        for pid in self.bed.sh(f"ip netns pids {self.name}").split():
            with contextlib.suppress(ProcessLookupError):
                os.kill(int(pid), signal.SIGKILL)

    def sh(self, command, text="", code=0):
        done = subprocess.run(
            [*self.inside, "sh", "-ec", command], cwd=self.home, env=self.env, input=text, capture_output=True, text=True, timeout=300
        )
        assert done.returncode == code, f"{command} ended with {done.returncode}:\n{done.stdout}{done.stderr}"
        return done.stdout.strip()

    def start(self, *command, **streams):
        with self.log.open("a") as log:
            process = subprocess.Popen(
                [*self.inside, *command],
                cwd=self.home,
                env=self.env,
                **{"stdin": subprocess.DEVNULL, "stdout": log, "stderr": log} | streams,
            )
        self.callback(process.wait, 60)
        self.callback(process.terminate)
        return process

    def connections(self):
        """To the relays, as pairs of this host's port and a node's address."""
        lines = [
            line.split()
            for line in self.sh(f"ss -Htn state established dport = {PORT}").replace("[::ffff:", "").replace("]", "").splitlines()
        ]
        return {(ours.rpartition(":")[2], theirs.rpartition(":")[0]) for *_, ours, theirs in lines}

    def node(self):
        """The node that this host's only program uses."""
        [address] = {address for _, address in self.connections()}
        return self.bed.nodes[ADDRESSES.index(address)]


class Dialogue:
    """A program that answers each line with a line."""

    def __init__(self, host, *command):
        self.host = host
        self.process = host.start(*command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, bufsize=1)

    def __call__(self, line):
        print(line, file=self.process.stdin, flush=True)
        assert select.select([self.process.stdout], [], [], 120)[0], f"{self.host.name} hangs in {line}"
        answer = self.process.stdout.readline().strip()
        assert answer, f"{self.host.name} died in {line}:\n{self.host.log.read_text()}"
        return answer


class Client(Dialogue):
    """client.py, which has logged in."""

    def __init__(self, host):
        super().__init__(host, "env", f"PYTHONPATH={PROJECT}/interop-tests/fairness", sys.executable, "-B", HERE / "client.py", LIBRARY)
        self.expect("login")

    def call(self, *words):
        return json.loads(self(json.dumps(words)))

    def expect(self, *words, error=None):
        answer = self.call(*words)
        assert answer.get("error") == error, f"{words} gave {answer}, not {error or 'CKR_OK'}:\n{self.host.log.read_text()}"
        return answer.get("result")


class Testbed(contextlib.ExitStack):
    def build(self, *settings, dist=PROJECT / "dist"):
        self.hosts = 0
        # Without an address of its own, a bridge changes it as hosts are added, and those before them lose their packets.
        network = f"""mkdir -p /run/netns; mount -t tmpfs none /run/netns; ip link set lo up
            ip link add name switch address 02:00:00:00:00:01 up type bridge; ip address add {GATEWAY}/24 dev switch
            for address in {" ".join(ADDRESSES)}; do ip address add $address/32 dev lo; done"""
        subprocess.run(["sh", "-ec", network], check=True)
        self.database = self.enter_context(Database()).create()
        self.machine = self.enter_context(Machine("serve.folder = {home}/service", *settings))
        (self.machine.home / "etc-hosts").write_text("127.0.0.1 localhost\n" + "".join(f"{address} {NAME}\n" for address in ADDRESSES))
        new_key = "-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes"
        self.sh(f"""mount --bind etc-hosts /etc/hosts; mkdir -m 700 service
            openssl req -x509 {new_key} -subj /CN=nodes -keyout ca.key -out ca.crt
            openssl req -x509 {new_key} -subj /CN={NAME} -CA ca.crt -CAkey ca.key -keyout service/tls.key -out service/tls.crt \
                -addext basicConstraints=CA:FALSE -addext subjectAltName=DNS:{NAME},IP:{",IP:".join(ADDRESSES)}""")
        url = self.database.url("owner")
        self.sh(f"ferrohsm store migrate --store '{url}'")
        self.nodes = at_once(lambda number: Server(self.machine, f"node{number + 1}", url, ADDRESSES[number], dist), range(len(ADDRESSES)))
        self.enter_context(self.nodes[0].shell())
        self.sh(f"ferrohsm token init --label demo {SO} --pin env:PIN")
        return self

    def sh(self, command, code=0):
        """Runs on the first node."""
        return self.machine.sh(command, code)

    def key(self, label, kind="ec:P-256", options=""):
        self.sh(f"ferrohsm key generate --type {kind} --label {label} {options} --pin env:PIN")

    def enrol(self, name, rights, keys=None):
        """The two commands of the operators' page. The file is NAME.remote."""
        self.sh(f"""ferrohsm client add {name} --owner alice --allow remote,{rights} --keys '{keys or name + "*"}' {SO}
            ferrohsm client remote {name} --nodes {NAME}:{PORT} --ca ca.crt --out {name}.remote {SO}""")

    def host(self, client, node=None):
        """A new host with a copy of that client's file, which names all nodes or only `node`."""
        self.hosts += 1
        host = self.enter_context(Host(self, f"{client}{self.hosts}", f"10.1.0.{self.hosts}"))
        text = (self.machine.home / f"{client}.remote").read_text()
        host.file.touch(0o600)
        host.file.write_text(text.replace(f"{NAME}:{PORT}", f"{node.address}:{PORT}") if node else text)
        self.plug_in(host)
        return host

    def plug_in(self, host):
        self.sh(f"ip link add name {host.name} up master switch type veth peer name eth0 netns {host.name}")
        host.sh(f"ip address add {host.address}/24 dev eth0; ip link set eth0 up; ip route add 10.0.0.0/24 via {GATEWAY}")

    @contextlib.contextmanager
    def filtering(self, inbound="", outbound=""):
        """Rules of nftables for what the nodes get and send."""
        self.sh(f"""nft 'table ip wall {{
            chain inbound {{ type filter hook input priority 0; {inbound}
            }}
            chain outbound {{ type filter hook output priority 0; {outbound}
            }}
        }}'""")
        try:
            yield
        finally:
            self.sh("nft delete table ip wall")
