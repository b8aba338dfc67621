#!/usr/bin/python3
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""import.py DIST KEYS: times `ferrohsm import softhsm` against one C_CreateObject for each key, as generic migration tools do it."""
import json
import os
import shutil
import subprocess
import sys
import tempfile
import time
from multiprocessing import Process
from pathlib import Path

import PyKCS11 as p11

DIST, KEYS = Path(sys.argv[1]).resolve(), int(sys.argv[2])
PIN = "24681357"


def run(line):
    return subprocess.run(line.split(), stdout=subprocess.PIPE, timeout=3600, check=True).stdout


def create_keys(module, numbers):
    library = p11.PyKCS11Lib()
    library.load(module)
    session = library.openSession(library.getSlotList(tokenPresent=True)[0], p11.CKF_RW_SESSION)
    session.login(PIN)
    for i in numbers:
        session.createObject([
            (p11.CKA_CLASS, p11.CKO_SECRET_KEY), (p11.CKA_KEY_TYPE, p11.CKK_AES), (p11.CKA_TOKEN, True), (p11.CKA_PRIVATE, True),
            (p11.CKA_LABEL, f"key-{i}"), (p11.CKA_ID, i.to_bytes(4, "big")), (p11.CKA_VALUE, os.urandom(32))])


def one_by_one(module, numbers):
    process = Process(target=create_keys, args=(module, numbers), daemon=True)
    process.start()
    process.join(3600)
    assert process.exitcode == 0


def import_all():
    report = json.loads(run("ferrohsm import softhsm tokens --pin env:PIN --json"))
    assert [row["result"] for row in report] == ["imported"] * KEYS


def new_store(name):
    os.environ["FERROHSM_STORE"] = f"sqlite:{os.getcwd()}/{name}.db"
    run("ferrohsm token init --label work --so-pin env:PIN --pin env:PIN")


def timed(work, *arguments):
    """Elapsed seconds and processor seconds."""
    start, used = time.monotonic(), sum(os.times()[2:4])
    work(*arguments)
    return time.monotonic() - start, sum(os.times()[2:4]) - used


def fill_softhsm():
    """SoftHSM2 rewrites a file for each attribute and slows down as it fills, so it works in memory, on a few keys at a time."""
    with tempfile.TemporaryDirectory(dir="/dev/shm") as memory:
        Path("softhsm.conf").write_text(f"directories.tokendir = {memory}\n")
        run(f"softhsm2-util --init-token --free --label work --so-pin {PIN} --pin {PIN}")
        token = next(Path(memory).iterdir())
        shutil.copytree(token, "tokens")
        for first in range(0, KEYS, 100):
            one_by_one("/usr/lib/softhsm/libsofthsm2.so", range(KEYS)[first:first + 100])
            for file in token.glob("*-*.object"):
                shutil.move(file, "tokens")
                file.with_suffix(".lock").unlink(missing_ok=True)


def main():
    fill_softhsm()
    times = {}
    new_store("single")
    times["C_CreateObject, into FerroHSM"] = timed(one_by_one, str(DIST / "lib/libferrohsm-pkcs11.so"), range(KEYS))
    new_store("import")
    ours = times["`ferrohsm import softhsm`"] = timed(import_all)
    print(f"| {KEYS:,} AES keys | elapsed | the import takes | processor time | the import takes |\n|---|---|---|---|---|")
    for name, (elapsed, used) in times.items():
        print(f"| {name} | {elapsed:.1f} s | {ours[0] / elapsed:.2f} | {used:.1f} s | {ours[1] / used:.2f} |")


with tempfile.TemporaryDirectory() as folder:
    os.chdir(folder)
    os.environ.update(
        PATH=f"{DIST}/bin:{os.environ['PATH']}", HOME=folder, XDG_CONFIG_HOME=folder, XDG_DATA_HOME=folder, PIN=PIN,
        FERROHSM_CONF="/dev/null", FERROHSM_MODE="embedded", SOFTHSM2_CONF=f"{folder}/softhsm.conf")
    main()
