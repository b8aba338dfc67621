# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Clients create, use and destroy keys while nodes and connections fail. Porcupine then checks their history."""
import collections
import itertools
import json
import random
import signal
import subprocess
import threading
import time
from concurrent.futures import ThreadPoolExecutor

from machine import PROJECT, until
from nodes import ABSENT, Client

UNAVAILABLE = ("CKR_DEVICE_ERROR", "CKR_DEVICE_REMOVED", "CKR_SESSION_HANDLE_INVALID")


def cut(node):
    for _ in range(5):
        node.proxy.cut()
        time.sleep(random.uniform(0, 0.6))


def kill(node):
    node.kill()
    node.start()


def hang(node):
    node.proxy.flowing.clear()
    time.sleep(random.uniform(1, 7))
    node.proxy.flowing.set()


def pause(node):
    node.process.send_signal(signal.SIGSTOP)
    time.sleep(random.uniform(1, 7))
    node.process.send_signal(signal.SIGCONT)


def random_faults(nodes, seconds):
    end = time.monotonic() + seconds
    faults = collections.Counter()
    while time.monotonic() < end:
        for fault in random.sample((cut, kill, hang, pause), 4):
            fault(random.choice(nodes))
            faults[fault.__name__] += 1
    return ", ".join(f"{count} x {name}" for name, count in faults.items())


class Load:
    numbers = itertools.count()

    def __init__(self, nodes):
        self.clients = [Client(node) for node in nodes * 2]
        self.labels, self.history = [], []
        self.over = threading.Event()

    def during(self, trouble):
        with ThreadPoolExecutor(len(self.clients)) as pool:
            workers = pool.map(self.work, self.clients)
            try:
                until(lambda: len(self.history) > 100)
                what = trouble()
                so_far = len(self.history)
                until(lambda: sum(each["Result"] == "ok" for each in self.history[so_far:]) > 100)
            finally:
                self.over.set()
                list(workers)
        # Shows an acknowledged key that is missing, or a destroyed one that is back.
        for label in self.labels:
            until(lambda: self.call(random.choice(self.clients), "use", label) != "unknown")
        file = PROJECT / "target/cluster/history.json"
        file.write_text(json.dumps(self.history))
        subprocess.run([file.with_name("linearizable"), file], check=True)
        return f"{what}; linearizable: {dict(collections.Counter(each['Result'] for each in self.history))}"

    def work(self, client):
        while not self.over.wait(random.uniform(0, 0.5)):
            [operation] = random.choices(("create", "use", "destroy"), (3, 15, 2)) if self.labels else ["create"]
            if operation == "create":
                self.labels.append(label := f"key{next(self.numbers)}")
            else:
                label = random.choice(self.labels[-5:])
            # A node defers an Init that is repeated at once.
            for _ in range(random.randint(1, 3) if operation == "use" else 1):
                self.call(client, operation, label)

    def call(self, client, operation, label):
        began = time.monotonic_ns()
        answer = client(f"{operation} {label}")
        assert answer in ("OK", *ABSENT, *UNAVAILABLE), f"{operation} {label}: {answer}"
        result = "ok" if answer == "OK" else "absent" if answer in ABSENT else "unknown"
        self.history.append({"Operation": operation, "Key": label, "Result": result, "Call": began, "Return": time.monotonic_ns()})
        if answer == "CKR_DEVICE_ERROR":
            time.sleep(0.5)
        elif result == "unknown":
            until(lambda: client("login") == "OK", 120)
        return result
