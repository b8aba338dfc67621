# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""PostgreSQL servers on 127.0.0.1 with TLS and SCRAM, and a proxy that disturbs connections to them."""
import contextlib
import os
import secrets
import socket
import subprocess
import tempfile
import threading
import urllib.parse
from pathlib import Path

from machine import free_port, until

PROGRAMS = os.environ.get("POSTGRES_BIN") or max(Path("/usr/lib/postgresql").glob("*/bin/initdb")).parent
# PostgreSQL refuses to run as root.
ACCOUNT = {"user": 65534, "group": 65534, "extra_groups": []} if os.getuid() == 0 else {}


class Database(contextlib.ExitStack):
    """A primary and its standby, with the roles "owner" and "node"."""

    def __init__(self, synchronous=True):
        super().__init__()
        self.synchronous = synchronous
        self.folder = Path(self.enter_context(tempfile.TemporaryDirectory(dir="/tmp")))
        self.password = secrets.token_hex(16)
        # The ports also name the folders, and Linux can give the same free port twice.
        first = free_port()
        self.ports = [first, *until(lambda: {free_port()} - {first})]
        self.primary, self.standby = self.ports
        for port in self.ports:
            self.callback(self.stop, port)

    def create(self, settings=""):
        """`settings` are lines for postgresql.conf."""
        if ACCOUNT:
            os.chown(self.folder, ACCOUNT["user"], ACCOUNT["group"])
        self.sh(f"""echo "$PGPASSWORD" >password
            initdb -N -U owner -A scram-sha-256 --pwfile password --no-locale -E UTF8 {self.primary}
            openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=database -addext subjectAltName=IP:127.0.0.1 \
                -keyout {self.primary}/server.key -out server.crt
            cat >>{self.primary}/postgresql.conf
            cp server.crt {self.primary}""", f"synchronous_standby_names = '{'*' if self.synchronous else ''}'\n{settings}\n")
        self.start(self.primary)
        self.rebuild_standby()
        self.sql(f"CREATE ROLE node LOGIN PASSWORD '{self.password}'")
        return self

    def sh(self, script, text=""):
        env = {"PATH": f"{PROGRAMS}:/usr/bin:/bin:/usr/sbin", "PGHOST": "127.0.0.1", "PGUSER": "owner", "PGPASSWORD": self.password}
        done = subprocess.run(["sh", "-ec", script], cwd=self.folder, env=env, input=text, capture_output=True, text=True, timeout=600, **ACCOUNT)
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout.strip()

    def sql(self, statement):
        return self.sh(f"psql -XAt -v ON_ERROR_STOP=1 -p {self.primary} postgres", statement)

    def start(self, port):
        self.sh(f"""pg_ctl start -D {port} -l {port}.log -o "-h 127.0.0.1 -p {port} -k {self.folder} -c ssl=on" """)

    def stop(self, port):
        self.sh(f"[ ! -e {port}/postmaster.pid ] || pg_ctl stop -D {port} -m immediate")

    def rebuild_standby(self):
        self.sh(f"rm -rf {self.standby}; pg_basebackup -N -R -c fast -p {self.primary} -D {self.standby}")
        self.start(self.standby)
        until(lambda: self.sql("SELECT sync_state FROM pg_stat_replication") == ("sync" if self.synchronous else "async"))

    def detach_standby(self):
        """The standby gets all commits until now, and no later ones."""
        position = self.sql("SELECT pg_current_wal_flush_lsn()")
        until(lambda: self.sql(f"SELECT flush_lsn >= '{position}' FROM pg_stat_replication") == "t")
        self.sh(f"psql -X -v ON_ERROR_STOP=1 -p {self.standby} postgres", "ALTER SYSTEM SET primary_conninfo = ''; SELECT pg_reload_conf()")
        until(lambda: self.sql("SELECT count(*) FROM pg_stat_replication") == "0")

    def promote_standby(self):
        self.stop(self.primary)
        self.primary, self.standby = self.standby, self.primary
        self.sh(f"pg_ctl promote -D {self.primary}")

    def change_password(self):
        """Of both roles, in the servers and in the nodes' file."""
        password = secrets.token_hex(16)
        self.sql(f"ALTER ROLE node PASSWORD '{password}'; ALTER ROLE owner PASSWORD '{password}'")
        self.password = password
        self.sh('echo "$PGPASSWORD" >password')
        self.stop(self.standby)
        self.rebuild_standby()

    def server(self, port):
        return int((self.folder / f"{port}/postmaster.pid").read_text().split()[0])

    def processes(self):
        return [child for server in map(self.server, self.ports) for child in Path(f"/proc/{server}/task/{server}/children").read_text().split()]

    def url(self, user="node", ports=None, schema="ferrohsm"):
        hosts = ",".join(f"127.0.0.1:{port}" for port in ports or self.ports)
        # Nodes accept an asynchronous standby only if they are told that the storage is replicated.
        standby = "" if self.synchronous else "&standby=storage"
        return f"postgres://{user}@{hosts}/postgres?password-file={self.folder}/password&sslrootcert={self.folder}/server.crt&schema={schema}{standby}"

    def socket_url(self, user, schema):
        """The same over the servers' Unix sockets."""
        return self.url(user, schema=schema).replace("127.0.0.1", urllib.parse.quote(str(self.folder), safe=""))

    @contextlib.contextmanager
    def pooler(self):
        """The port of a PgBouncer in transaction mode."""
        port = free_port()
        self.sh("cat >users", f'"node" "{self.password}"\n')
        self.sh("cat >pooler.ini", f"[databases]\npostgres = host=127.0.0.1 port={self.primary}\n[pgbouncer]\nlisten_addr = 127.0.0.1\n"
                f"listen_port = {port}\nunix_socket_dir =\nauth_file = users\npool_mode = transaction\npidfile = pooler.pid\nlogfile = pooler.log\n")
        self.sh("pgbouncer -d pooler.ini")
        try:
            until(lambda: "listening" in self.sh("cat pooler.log || true"))
            yield port
        finally:
            self.sh('kill "$(cat pooler.pid)"')


class Proxy:
    """The network between one node and the servers. Its connections hang while `flowing` is clear."""

    def __init__(self, targets):
        self.flowing = threading.Event()
        self.flowing.set()
        self.sockets = set()
        self.ports = []
        for target in targets:
            listener = socket.create_server(("127.0.0.1", 0))
            self.ports.append(listener.getsockname()[1])
            threading.Thread(target=self.accept, args=(listener, target), daemon=True).start()

    def accept(self, listener, target):
        while True:
            client, _ = listener.accept()
            try:
                server = socket.create_connection(("127.0.0.1", target))
            except OSError:
                client.close()
                continue
            self.sockets |= {client, server}
            for ends in (client, server), (server, client):
                threading.Thread(target=self.forward, args=ends, daemon=True).start()

    def forward(self, source, sink):
        with contextlib.suppress(OSError):
            sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while data := source.recv(65536):
                self.flowing.wait()
                self.passes(source, sink)
                sink.sendall(data)
        self.flowing.wait()
        self.cut([source, sink])

    def passes(self, source, sink):
        """A subclass can watch the traffic here."""

    def cut(self, sockets=None):
        for each in sockets or list(self.sockets):
            self.sockets.discard(each)
            with contextlib.suppress(OSError):
                each.shutdown(socket.SHUT_RDWR)
