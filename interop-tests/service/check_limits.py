# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""check_limits.py [SECONDS]: no client can end or starve the service, and no call's cost grows faster than the store."""

import contextlib
import os
import resource
import ssl
import sys
import threading
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

import requests

from greedy import MIB, Greedy
from machine import Machine, b64, daemon_of

HEAP_MIB = 128
# An eighth of the heap, of which Java keeps a little to itself.
LARGEST = HEAP_MIB * MIB // 8 - MIB // 4
BINARY = {"Content-Type": "application/octet-stream"}
VERSIONS, LABELS, RECORDS = 20, 200, 3000
# "About ten times", and what noise can make of a cost that does not grow.
LINEAR, CONSTANT = 15, 4


class Client:
    """Makes each call once, and expects it to succeed."""

    def __init__(self, machine: Machine, url: str, token: str) -> None:
        self.url, self.token = url, token
        self.http: requests.Session = machine.enter_context(machine.http(token))
        self.calls, self.slowest = 0, 0.0

    def call(self, method: str, path: str, **options: Any) -> requests.Response:
        began = time.monotonic()
        url = self.url + ("" if path.startswith("/") else "/api/v1/") + path
        answer = self.http.request(method, url, timeout=60, **options)
        if not answer.ok:
            raise requests.HTTPError(f"{method} {path}: {answer.status_code} {answer.text}")
        self.calls, self.slowest = self.calls + 1, max(self.slowest, time.monotonic() - began)
        return answer

    def create(self, label: str, kind: str = "aes:256") -> None:
        self.call("POST", "keys", json={"label": label, "type": kind})

    def round_trip(self, label: str, data: bytes) -> None:
        ciphertext = self.call("POST", f"keys/{label}/encrypt", data=data, headers=BINARY).content
        if self.call("POST", f"keys/{label}/decrypt", data=ciphertext, headers=BINARY).content != data:
            raise requests.HTTPError("the plaintext has changed")


def work(client: Client, stop: threading.Event, failures: list[str]) -> None:
    """What an ordinary client does, on kept and on new connections."""
    while not stop.wait(0.2):
        try:
            client.call("POST", "keys/modest-signer/sign", json={"data": b64(b"hello")})
            client.round_trip("modest", os.urandom(32 * 1024))
            client.round_trip("modest", os.urandom(2 * MIB))
            client.call("GET", "events?seconds=0")
            client.create(f"modest-{client.calls}")
            client.call("GET", "keys?limit=10", headers={"Connection": "close"})
        except requests.RequestException as failure:
            failures.append(str(failure))


def check_overuse(scheme: str, seconds: float) -> None:
    with Machine() as machine:
        tokens = [machine.client(name) for name in ("greedy", "modest")]
        machine.env["FERROHSM_JAVA_OPTIONS"] = os.environ.get("FERROHSM_JAVA_OPTIONS", "") + f" -Xmx{HEAP_MIB}m"
        service = machine.serve(scheme)
        daemon = daemon_of(service)
        owner, modest = (Client(machine, service.url, token) for token in tokens)
        owner.create("greedy")
        modest.create("modest")
        modest.create("modest-signer", "ec:P-256")
        ciphertext = owner.call("POST", "keys/greedy/encrypt", data=bytes(LARGEST), headers=BINARY).content
        tls = ssl.create_default_context(cafile=machine.certificate) if scheme == "https" else None
        greedy = Greedy(service.port, tls, owner.token, LARGEST, ciphertext)
        phases = greedy.ways()
        for name, ways in phases.items():
            stop = threading.Event()
            failures: list[str] = []
            modest.slowest, before = 0, modest.calls
            worker = threading.Thread(target=work, args=(modest, stop, failures))
            worker.start()
            statuses = greedy.run(ways, seconds / len(phases))
            released = is_released(owner)
            stop.set()
            worker.join()
            print(f"{scheme}, {name}: {dict(sorted(statuses.items()))}; the other client made", end=" ")
            print(f"{modest.calls - before} calls, the slowest in {modest.slowest:.1f} s", flush=True)
            if service.poll() is not None or daemon_of(service) != daemon:
                sys.exit("The service or its daemon has ended.")
            if failures or modest.calls == before or "500" in statuses:
                sys.exit("Calls have failed, or none was made:\n" + "\n".join(failures[:10]))
            if not released:
                sys.exit("The greedy client has not got its share back.")


def is_released(client: Client) -> bool:
    """Waits for the calls that are left over. The largest body needs nearly all of a client's share, so it shows whether any is lost."""
    deadline = time.monotonic() + 120
    while time.monotonic() < deadline:
        with contextlib.suppress(requests.RequestException):
            client.round_trip("greedy", bytes(LARGEST))
            return True
        time.sleep(1)
    return False


def processor_seconds(pids: list[int]) -> float:
    stats = (Path(f"/proc/{pid}/stat").read_text().rsplit(")", 1)[1].split() for pid in pids)
    return sum(int(fields[11]) + int(fields[12]) for fields in stats) / os.sysconf("SC_CLK_TCK")


def cost(pids: list[int], call: Callable[[], object]) -> float:
    """Milliseconds of processor time. The least of three rounds, because the compiler and the collector add to some."""
    rounds = []
    for _ in range(3):
        began, count = processor_seconds(pids), 0
        while (used := processor_seconds(pids) - began) < 0.3:
            call()
            count += 1
        rounds.append(1000 * used / count)
    return min(rounds)


class Store:
    """A token that is filled through the service."""

    def __init__(self, client: Client) -> None:
        self.client = client
        self.versions, self.labels = 1, 0
        client.create("rotated")
        client.create("plain")
        self.oldest = client.call("POST", "keys/rotated/encrypt", json={"plaintext": "AQ=="}).json()["ciphertext"]
        self.record = client.call("GET", "audit/records?limit=1").json()["items"][0]["seq"]

    def fill(self, factor: int) -> None:
        while self.versions < VERSIONS * factor:
            self.versions = len(self.client.call("POST", "keys/rotated/rotate").json()["versions"])
        for number in range(self.labels, LABELS * factor):
            self.client.create(f"key-{number}")
        self.labels = LABELS * factor
        while self.client.call("GET", "status").json()["auditRecords"] < RECORDS * factor:
            self.client.call("POST", "/v1/transit/encrypt/plain", json={"batch_input": [{"plaintext": ""}] * 500})

    def list_all(self) -> None:
        cursor = "0"
        while cursor:
            cursor = self.client.call("GET", f"keys?limit=1000&cursor={cursor}").json().get("next")

    def change_and_use(self) -> None:
        """A change ends what the daemon has cached about the key's versions."""
        self.client.create("passing")
        self.client.call("DELETE", "keys/passing?version=1", headers={"If-Match": "*"})
        self.client.call("POST", "keys/rotated/encrypt", json={"plaintext": "AQ=="})

    def calls(self) -> dict[str, tuple[int, Callable[[], object]]]:
        """Each with the factor by which its cost may grow."""
        call = self.client.call
        return {
            "encrypt": (CONSTANT, lambda: call("POST", "keys/plain/encrypt", json={"plaintext": "AQ=="})),
            "decrypt with version 1": (
                LINEAR,
                lambda: call("POST", "keys/rotated/decrypt", json={"ciphertext": self.oldest}),
            ),
            "show all versions": (LINEAR, lambda: call("GET", "keys/rotated")),
            "create, destroy, encrypt": (LINEAR, self.change_and_use),
            "list all keys": (LINEAR, self.list_all),
            "list all labels": (LINEAR, lambda: call("LIST", "/v1/transit/keys")),
            "search keys": (LINEAR, lambda: call("GET", "keys?search=rotated")),
            "search records": (CONSTANT, lambda: call("GET", "audit/records?search=nothing")),
            "prove a record": (CONSTANT, lambda: call("GET", f"audit/records/{self.record}/proof")),
            "export the log": (LINEAR, lambda: call("GET", "audit/export")),
        }


def check_costs() -> None:
    with Machine("audit.mode = per-use") as machine:
        token = machine.client("app")
        service = machine.serve("http")
        pids = [service.pid, daemon_of(service)]
        store = Store(Client(machine, service.url, token))
        costs = []
        for factor in (1, 10):
            store.fill(factor)
            # The calls that add records come last, so that the log has its intended length for the others.
            costs.append({name: cost(pids, call) for name, (_, call) in reversed(store.calls().items())})
    print(f"processor time with {VERSIONS} versions, {LABELS} labels and {RECORDS} records, and with ten times as many:")
    usual, tenfold = costs
    for name in store.calls():
        print(f"  {name:26} {usual[name]:7.1f} ms {tenfold[name]:7.1f} ms {tenfold[name] / usual[name]:5.1f} times")
    if steep := [name for name, (most, _) in store.calls().items() if tenfold[name] > most * usual[name]]:
        sys.exit("These costs grow too fast: " + ", ".join(steep))


def main() -> None:
    seconds = float(sys.argv[1]) if len(sys.argv) > 1 else 600
    most_files = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (most_files, most_files))
    check_overuse("https", seconds)
    check_costs()


if __name__ == "__main__":
    main()
