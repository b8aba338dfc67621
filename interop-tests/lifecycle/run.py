#!/usr/bin/python3
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""run.py DIST [KEYS [KILLS]]: imports a SoftHSM2 token and rotates its keys, killing both commands part of the way through.

Then it changes states through a daemon, and checks what a PKCS#11 program sees.
"""
import contextlib
import json
import os
import random
import sqlite3
import subprocess
import sys
import tempfile
import time
from pathlib import Path

import PyKCS11 as p11

DIST = Path(sys.argv[1]).resolve()
KEYS = int(sys.argv[2]) if len(sys.argv) > 2 else 1000
KILLS = int(sys.argv[3]) if len(sys.argv) > 3 else 3
OLD = os.environ.get("SOFTHSM_MODULE", "/usr/lib/softhsm/libsofthsm2.so")
BACKEND = os.environ.get("SOFTHSM_BACKEND", "file")
NEW = str(DIST / "lib/libferrohsm-pkcs11.so")
PIN = "24681357"
CBC = "-m AES-CBC-PAD --iv " + "01" * 16
SIGNERS = {"01": ("rsa:2048", "SHA256-RSA-PKCS"), "02": ("EC:prime256v1", "ECDSA"), "03": ("EC:edwards25519", "EDDSA")}


def run(line, codes=(0,)):
    result = subprocess.run(line.split(), capture_output=True, text=True, timeout=900, check=False)
    assert result.returncode in codes, result
    return result


def ferrohsm(line, codes=(0,)):
    return json.loads(run(f"ferrohsm {line} --pin env:PIN --json", codes).stdout)


def tool(module, line, codes=(0,)):
    return run(f"pkcs11-tool --module {module} --token-label work --login --pin {PIN} {line}", codes)


def rows():
    try:
        with contextlib.closing(sqlite3.connect("file:store.db?mode=ro", uri=True)) as store:
            return store.execute("SELECT count(*) FROM object").fetchone()[0]
    except sqlite3.OperationalError:
        return 0


def wait(condition, process):
    deadline = time.monotonic() + 900
    while not condition():
        assert process.poll() is None and time.monotonic() < deadline, f"{process.args} ended early or hangs"
        time.sleep(0.003)


def interrupted(line):
    """Kills the command at random counts of stored objects, then lets it finish."""
    start = rows()
    for target in sorted(random.sample(range(1, KEYS * 3 // 4), KILLS)):
        with subprocess.Popen(f"ferrohsm {line} --pin env:PIN".split(), stdout=subprocess.DEVNULL) as process:
            try:
                wait(lambda: rows() >= start + target, process)
            finally:
                process.kill()
        print(f"killed `{line}` at {rows()} objects")
    return ferrohsm(line)


def fill_softhsm():
    os.mkdir("tokens")
    Path("softhsm.conf").write_text(f"directories.tokendir = {os.getcwd()}/tokens\nobjectstore.backend = {BACKEND}\n")
    Path("data").write_bytes(os.urandom(32))
    run(f"pkcs11-tool --module {OLD} --init-token --label work --so-pin {PIN}")
    run(f"pkcs11-tool --module {OLD} --login --login-type so --so-pin {PIN} --init-pin --pin {PIN}")
    for key, (kind, _) in SIGNERS.items():
        tool(OLD, f"--keypairgen --key-type {kind} --id {key} --label key{key}")
    tool(OLD, "--keygen --key-type AES:32 --id 04 --label key04")
    tool(OLD, f"--encrypt {CBC} --id 04 -i data -o encrypted")
    library = p11.PyKCS11Lib()
    library.load(OLD)
    session = library.openSession(library.getSlotList(tokenPresent=True)[0], p11.CKF_RW_SESSION)
    session.login(PIN)
    for i in range(KEYS):
        session.generateKey([(p11.CKA_TOKEN, True), (p11.CKA_VALUE_LEN, 32), (p11.CKA_LABEL, f"bulk-{i}")])
    session.closeSession()


def decrypts():
    tool(NEW, f"--decrypt {CBC} --id 04 -i encrypted -o plain")
    assert Path("plain").read_bytes() == Path("data").read_bytes()


def use_through_daemon():
    for key, (kind, mechanism) in SIGNERS.items():
        tool(NEW, f"--sign -m {mechanism} --id {key} -i data -o signature")
        assert "Signature is valid" in tool(OLD, f"--verify -m {mechanism} --id {key} -i data --signature-file signature").stdout
        new = ferrohsm(f"key rotate key{key} --yes")
        assert "CKR_KEY_FUNCTION_NOT_PERMITTED" in tool(NEW, f"--sign -m {mechanism} --id {key} -i data -o none", (1,)).stderr
        tool(NEW, f"--sign -m {mechanism} --id {new['id']} -i data -o signature")
        print(f"{kind}: SoftHSM2 verifies its signature; after a rotation only the new version signs")
    decrypts()
    ferrohsm("key rotate key04")
    assert ferrohsm("job start archive --older-than 0s")["changed"] == KEYS + 4
    assert "@1" not in tool(NEW, "--list-objects").stdout
    ferrohsm("key recall key04@1")
    decrypts()
    print("AES: decrypts SoftHSM2's ciphertext, also after rotation, archive and recall")


def main():
    fill_softhsm()
    results = [row["result"] for row in interrupted("import softhsm tokens --so-pin env:PIN")]
    assert rows() == len(results) == KEYS + 7
    print(f"{results.count('present')} objects were present, {results.count('imported')} imported, none twice")
    job = interrupted("job start rotate --labels bulk-* --older-than 0s --yes")
    labels = sorted(key["label"] for key in ferrohsm("key list") if key["label"].startswith("bulk"))
    assert (job["id"], job["changed"]) == (1, KEYS), job
    assert labels == sorted(f"bulk-{i}{version}" for i in range(KEYS) for version in ("", "@1"))
    print(f"{KEYS} keys were rotated, each once")
    os.environ["FERROHSM_MODE"] = "daemon"
    with subprocess.Popen(["ferrohsm", "daemon"]) as daemon:
        try:
            wait(Path("daemon.sock").exists, daemon)
            del os.environ["FERROHSM_STORE"]
            use_through_daemon()
            run("ferrohsm audit verify")
            print("audit verify ended with 0")
        finally:
            daemon.terminate()


with tempfile.TemporaryDirectory() as work:
    os.chdir(work)
    os.environ.update(
        PATH=f"{DIST}/bin:{os.environ['PATH']}", HOME=work, XDG_CONFIG_HOME=work, XDG_DATA_HOME=work, PIN=PIN,
        FERROHSM_CONF="/dev/null", FERROHSM_STORE=f"sqlite:{work}/store.db", FERROHSM_MODE="embedded",
        FERROHSM_SOCKET=f"{work}/daemon.sock", SOFTHSM2_CONF=f"{work}/softhsm.conf")
    main()
