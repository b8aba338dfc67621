# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""The application of docs/use/spring.md, with a real store."""
import http.client
import re
import shutil
import socket
import ssl
import subprocess
import sys
import threading
import time
import unittest
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

from projects import COMMAND, HERE, JDKS, PIN, QUICK, Machine, blocks, scratch, words

CLIENTS = 4
ACTUATOR = ("--management.server.port=0", "--management.server.address=127.0.0.1", "--management.endpoints.web.exposure.include=*",
            "--management.endpoint.health.show-details=always", "--management.endpoint.env.show-values=always",
            "--management.endpoint.configprops.show-values=always")


def until(condition: Callable[[], object], explain: Callable[[], object]) -> None:
    deadline = time.monotonic() + 300
    while not condition():
        if time.monotonic() > deadline:
            raise AssertionError(explain())
        time.sleep(0.05)


@contextmanager
def running(machine: Machine, log: Path, *command: str | Path) -> Iterator[subprocess.Popen[bytes]]:
    with log.open("wb") as out, subprocess.Popen(command, env=machine.environment, cwd=machine.home, stdout=out, stderr=out) as process:
        try:
            yield process
        finally:
            process.kill()


class Application:
    """A running jar, and its clients. Every request has a handshake of its own."""

    def __init__(self, stack: ExitStack, machine: Machine, jdk: Path, jar: Path, options: list[str], *arguments: str) -> None:
        self.log = machine.home / "application.log"
        self.process = stack.enter_context(running(machine, self.log, jdk / "bin/java", *QUICK, *options, "-jar", jar,
                                                   "--server.address=127.0.0.1", "--server.port=0", *ACTUATOR, *arguments))
        until(lambda: "Started Shop" in self.said() or self.process.poll() is not None, self.said)
        ports = re.findall(r"started on port (\d+)", self.said())
        if len(ports) != 2:
            raise AssertionError(self.said()[-6000:])
        self.port, self.management = map(int, ports)
        self.tls = ssl.create_default_context(cafile=machine.home / "ca.pem")
        self.served: list[bytes | None] = []
        self.failures: list[str] = []
        self.stopping = threading.Event()
        stack.callback(self.stopping.set)

    def said(self) -> str:
        return self.log.read_text(errors="replace")

    def connect(self, port: int) -> ssl.SSLSocket:
        return self.tls.wrap_socket(socket.create_connection(("127.0.0.1", port), 120), server_hostname="localhost")

    @staticmethod
    def answer(connection: ssl.SSLSocket, request: str) -> tuple[int, bytes]:
        connection.sendall(request.encode())
        with http.client.HTTPResponse(connection) as response:
            response.begin()
            return response.status, response.read()

    def actuator(self, path: str) -> str:
        with self.connect(self.management) as connection:
            return self.answer(connection, f"GET /actuator/{path} HTTP/1.1\r\nHost: localhost\r\n\r\n")[1].decode()

    def begin_request(self) -> ssl.SSLSocket:
        """Returns once the server has taken the request up. It waits for one byte to sign."""
        connection = self.connect(self.port)
        try:
            connection.sendall(b"POST /sign HTTP/1.1\r\nHost: localhost\r\nContent-Length: 1\r\nExpect: 100-continue\r\n\r\n")
            if not connection.recv(100).startswith(b"HTTP/1.1 100"):
                raise ConnectionError("the request was not taken up")
        except OSError:
            connection.close()
            raise
        return connection

    def load(self) -> None:
        """Runs until a server that is stopping takes no more requests."""
        while True:
            begun = False
            try:
                with self.begin_request() as connection:
                    begun = True
                    certificate = connection.getpeercert(binary_form=True)
                    if (status := self.answer(connection, "x")[0]) != 200:
                        raise ConnectionError(f"status {status}")
                    self.served.append(certificate)
            except (OSError, http.client.HTTPException) as failure:
                if self.stopping.is_set() and not begun:
                    return
                self.failures.append(repr(failure))

    def serves_more(self) -> None:
        count = len(self.served)
        until(lambda: len(self.served) > count + 100, lambda: Counter(self.failures))


class SpringTest(unittest.TestCase):
    BOOT = "4.2.1"
    project: Path
    jar: Path

    @classmethod
    def setUpClass(cls) -> None:
        cls.project = scratch() / "shop"
        shutil.copytree(HERE / "spring", cls.project)
        pom = cls.project / "pom.xml"
        assert SpringTest.BOOT in pom.read_text(), "BOOT must be the version in spring/pom.xml"
        pom.write_text(pom.read_text().replace(SpringTest.BOOT, cls.BOOT))
        Machine().maven(cls.project, "-DskipTests", "package")
        cls.jar = cls.project / "target/shop-1.jar"

    def test_the_application_is_that_of_the_page(self) -> None:
        sources = words("".join(file.read_text() for file in (HERE / "spring").rglob("*.*")))
        for block in *blocks("spring.md", "xml"), *blocks("spring.md", "java"), blocks("spring.md", "properties")[0]:
            self.assertIn(words(block), sources)

    def test_its_tests_change_no_byte_of_the_real_store(self) -> None:
        machine = Machine()
        before = {file: file.read_bytes() for file in machine.data.rglob("*") if file.is_file()}
        self.assertIn("store.db", [file.name for file in before])
        for jdk in JDKS:
            said = machine.maven(self.project, "surefire:test", f"-Djvm={jdk}/bin/java", "-Dsurefire.runOrder=alphabetical",
                                 f"-DargLine={' '.join(QUICK)} -Dserver.address=127.0.0.1 {machine.java_security(jdk, 'pin = env:PIN')}")
            self.assertIn("Tests run: 3, Failures: 0, Errors: 0, Skipped: 0", said)
            self.assertEqual(2, said.count("has its key at the start: true"), "one context must come from the cache")
        self.assertEqual(before, {file: file.read_bytes() for file in machine.data.rglob("*") if file.is_file()})

    def test_no_request_fails_through_a_rotation_and_a_sigterm(self) -> None:
        for jdk in JDKS:
            for mode in "embedded", "daemon":
                with self.subTest(jdk=jdk.name, mode=mode):
                    self.assertEqual([], self.failures(jdk, mode, blocks("spring.md", "sh")[0]))

    def test_key_rotate_fails_only_handshakes_that_had_chosen_the_old_key(self) -> None:
        steps = "ferrohsm key rotate api --pin env:PIN\n" + blocks("spring.md", "sh")[0].splitlines()[1]
        for mode in "embedded", "daemon":
            self.assertLessEqual(len(self.failures(JDKS[0], mode, steps)), CLIENTS)

    def failures(self, jdk: Path, mode: str, rotation: str) -> list[str]:
        machine = Machine()
        with ExitStack() as stack:
            if mode == "daemon":
                log = machine.home / "daemon.log"
                stack.enter_context(running(machine, log, COMMAND, "daemon"))
                until(Path(machine.environment["FERROHSM_SOCKET"]).exists, log.read_text)
            application = Application(stack, machine, jdk, self.jar, [], f"--ferrohsm.mode={mode}")
            clients = [threading.Thread(target=application.load) for _ in range(CLIENTS)]
            for client in clients:
                client.start()
            application.serves_more()
            machine.run("sh", "-ec", rotation, FERROHSM_MODE=mode)
            application.serves_more()
            self.assertEqual(2, len(set(application.served)), "the old certificate and the new one")
            self.assertIn('"status":"UP"', application.actuator("health/ferrohsm"))

            waiting = stack.enter_context(application.begin_request())
            application.stopping.set()
            application.process.terminate()
            for client in clients:
                client.join(300)
            self.assertEqual(200, application.answer(waiting, "x")[0])
            application.process.wait(300)
            self.assertIn("has its key at the end: true", application.said())
            print(f"\n  {jdk.name}, {mode}: {len(application.served)} requests served, {len(application.failures)} failed", file=sys.stderr)
            return application.failures

    def test_the_executable_jar_obeys_java_security_and_shows_no_pin(self) -> None:
        machine = Machine()
        machine.ferrohsm("token init --label other --so-pin env:SO_PIN --pin env:PIN")
        (machine.home / "token.conf").write_text("token = shop\n")
        options = [machine.java_security(JDKS[0], str(machine.home / "token.conf"))]
        machine.run(JDKS[0] / "bin/java", "-Djarmode=tools", "-jar", self.jar, "extract", "--destination", "extracted")
        for jar, by_java in (self.jar, "false"), (machine.home / "extracted" / self.jar.name, "true"):
            with ExitStack() as stack:
                application = Application(stack, machine, JDKS[0], jar, options, f"--ferrohsm.pin={PIN}", "--debug")
                self.assertIn(f"java.security has registered it: {by_java}", application.said())
                self.assertIn('"token":"shop"', application.actuator("health"))
                self.assertIn("ferrohsm.pin", application.actuator("env"))
                self.assertNotIn(PIN, application.said() + "".join(map(application.actuator, ("env", "configprops", "health", "beans"))))


class Boot3Test(SpringTest):
    BOOT = "3.5.16"
