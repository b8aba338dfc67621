#!/usr/bin/python3
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Measures what policy modules cost through PKCS#11 and a private daemon, and prints Markdown tables."""
import argparse
import hashlib
import json
import multiprocessing
import os
import re
import statistics
import subprocess
import sys
import tempfile
import time
from multiprocessing.synchronize import Event
from pathlib import Path

import PyKCS11
from default_mode import PIN, TIMEOUT_SECONDS, Module, heading, row

LIBRARY = "lib/libferrohsm-pkcs11.so"
TURN_SECONDS = 0.2
# What decide() does. A round of the first loop has five steps.
COUNTING = ("(local $n i32) (local.set $n (i32.const 2000))"
            " (loop (br_if 0 (local.tee $n (i32.sub (local.get $n) (i32.const 1))))) i32.const 1")
FAILING = {
    "loops": "(loop (br 0)) i32.const 1",
    "recurses": "(call $decide (i32.const 0) (i32.const 0))",
    "fills-memory": "(drop (memory.grow (i32.const 63)))"
    " (loop (memory.fill (i32.const 0) (i32.const 1) (i32.const 4194304)) (br 0)) i32.const 1",
    "answers-7": "i32.const 7"}


class Signer:
    def __init__(self, library: Path) -> None:
        self.library = PyKCS11.PyKCS11Lib()
        self.library.load(str(library))
        self.session = self.library.openSession(self.library.getSlotList(tokenPresent=True)[0])
        self.session.login(PIN)

    def seconds(self, label: str, duration: float) -> float:
        """The time of one call. Ends the run if the key signs and should not, or the reverse."""
        key = self.session.findObjects([(PyKCS11.CKA_CLASS, PyKCS11.CKO_PRIVATE_KEY), (PyKCS11.CKA_LABEL, label)])[0]
        mechanism = PyKCS11.Mechanism(PyKCS11.CKM_ECDSA_SHA256)
        expected = PyKCS11.CKR_FUNCTION_REJECTED if label in FAILING else PyKCS11.CKR_OK
        start, calls = time.perf_counter(), 0
        while calls == 0 or time.perf_counter() - start < duration:
            result = PyKCS11.CKR_OK
            try:
                self.session.sign(key, b"a short message", mechanism)
            except PyKCS11.PyKCS11Error as error:
                result = error.value
            if result != expected:
                sys.exit(f"signing with {label} returned {result:#x}, not {expected:#x}")
            calls += 1
        return (time.perf_counter() - start) / calls


def rule_with_module(home: Module, name: str, body: str) -> dict[str, object]:
    (home.home / f"{name}.wat").write_text(
        '(module (memory (export "memory") 1) (func (export "buffer") (param i32) (result i32) i32.const 1024)'
        f' (func $decide (export "decide") (param i32 i32) (result i32) {body}))')
    home.run("wat2wasm", f"{name}.wat")
    digest = hashlib.sha256((home.home / f"{name}.wasm").read_bytes()).hexdigest()
    return {"name": name, "keys": {"tags": [name]}, "operations": ["sign"], "module": {"sha256": digest, "sees-data": 4096}}


def ferrohsm(home: Module, line: str) -> str:
    return home.run(str(home.command), *line.split())


def new_token(dist: Path, folder: Path) -> Module:
    home = Module(dist.name, dist.resolve() / LIBRARY, folder)
    home.environment["PIN"] = PIN
    ferrohsm(home, "token init --label bench --so-pin env:PIN --pin env:PIN")
    return home


def govern(home: Module) -> None:
    bodies = {"counts": COUNTING} | FAILING
    rules = [rule_with_module(home, name, body) for name, body in bodies.items()]
    rules.append({"name": "rate", "keys": {"tags": ["rate"]}, "operations": ["sign"], "rate": {"uses": 1_000_000, "per": "PT1M"}})
    (home.home / "policy.json").write_text(json.dumps({
        "ferrohsm-policy": 2, "version": 1, "default": "allow", "rules": rules,
        "administration": {"approvals": [{"group": "admins", "count": 1}]}}))
    ferrohsm(home, "approver keygen ann.key --passphrase env:PIN")
    ferrohsm(home, "approver enroll ann --group admins --public ann.key.pub --so-pin env:PIN")
    apply = "policy apply policy.json --so-pin env:PIN" + "".join(f" --module {name}.wasm" for name in bodies)
    refusal = subprocess.run([str(home.command), *apply.split()], cwd=home.home, env=home.environment, capture_output=True,
                             text=True, timeout=TIMEOUT_SECONDS, check=False).stderr
    request = re.search(r"[0-9a-f-]{36}", refusal) or sys.exit(refusal)
    ferrohsm(home, f"approval approve {request[0]} --key ann.key --passphrase env:PIN --yes")
    ferrohsm(home, apply)
    for label in [*bodies, "rate"]:
        ferrohsm(home, f"key generate --type ec:P-256 --label {label} --tags {label} --pin env:PIN")
    ferrohsm(home, "key generate --type ec:P-256 --label other --pin env:PIN")


def keep_looping(library: Path, wanted: Event, looping: Event, idle: Event) -> None:
    signer = Signer(library)
    while wanted.wait():
        looping.set()
        while wanted.is_set():
            signer.seconds("loops", 0)
        idle.set()


def beside_a_loop(signer: Signer, library: Path, turns: int) -> list[float]:
    context = multiprocessing.get_context("spawn")
    wanted, looping, idle = context.Event(), context.Event(), context.Event()
    process = context.Process(target=keep_looping, args=(library, wanted, looping, idle), daemon=True)
    process.start()

    def await_state(event: Event) -> None:
        if not event.wait(60):
            sys.exit("the program that calls the endless loop has stopped")
        event.clear()

    ratios = []
    for _ in range(turns):
        wanted.set()
        await_state(looping)
        busy = signer.seconds("other", TURN_SECONDS)
        wanted.clear()
        await_state(idle)
        ratios.append(busy / signer.seconds("other", TURN_SECONDS))
    process.kill()
    return ratios


def measure(home: Module, turns: int) -> None:
    os.environ.clear()
    os.environ.update(home.environment)
    signer = Signer(home.library)
    for label in ("counts", "rate", "other", "loops"):
        signer.seconds(label, turns * TURN_SECONDS)
    heading("time", "ratio")
    ratios = [signer.seconds("counts", TURN_SECONDS) / signer.seconds("rate", TURN_SECONDS) for _ in range(turns)]
    row("a signature with a module of 10,000 steps, to one with `rate`", f"{statistics.median(ratios):.2f}")
    ratios = beside_a_loop(signer, home.library, turns)
    row("another key's signature while a module loops, to one without", f"{statistics.median(ratios):.2f}")
    heading("a module that", "is denied in", "the daemon's memory before", "after")
    for label in FAILING:
        memory = home.memory()
        seconds = signer.seconds(label, turns * TURN_SECONDS)
        signer.seconds("counts", 0)
        row(label.replace("-", " "), f"{seconds * 1000:.1f} ms", memory, home.memory())


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("dist", type=Path)
    parser.add_argument("--turns", type=int, default=15)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as name:
        home = new_token(options.dist, Path(name))
        try:
            govern(home)
            measure(home, options.turns)
        finally:
            home.stop()


if __name__ == "__main__":
    main()
