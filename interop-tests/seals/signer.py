# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""signer.py MODULE: waits while the daemon is sealed, then signs, searches and writes until SIGTERM. Any other error ends it.

It first stores as many data objects as the variable FILL says.
"""
import os
import signal
import sys
import threading
import time

import PyKCS11

stopped = threading.Event()
signal.signal(signal.SIGTERM, lambda *_: stopped.set())
library = PyKCS11.PyKCS11Lib()
library.load(sys.argv[1])
while not stopped.wait(0.2):
    try:
        slot = library.getSlotList(True)[0]
        break
    except PyKCS11.PyKCS11Error as error:
        assert error.value == PyKCS11.CKR_DEVICE_ERROR, error
        print("sealed", flush=True)

session = library.openSession(slot, PyKCS11.CKF_RW_SESSION)
session.login(os.environ["PIN"])


def store(label):
    return session.createObject([(PyKCS11.CKA_CLASS, PyKCS11.CKO_DATA), (PyKCS11.CKA_TOKEN, True), (PyKCS11.CKA_PRIVATE, True),
                                 (PyKCS11.CKA_LABEL, label), (PyKCS11.CKA_VALUE, label.encode())])


fill = int(os.environ.get("FILL", 0))
for number in range(fill):
    store(f"filler {number}")
private, public = (session.findObjects([(PyKCS11.CKA_CLASS, kind)])[0]
                   for kind in (PyKCS11.CKO_PRIVATE_KEY, PyKCS11.CKO_PUBLIC_KEY))
ecdsa = PyKCS11.Mechanism(PyKCS11.CKM_ECDSA)
print("signing", flush=True)
count = slowest = 0
while not stopped.wait(0.01):
    started = time.monotonic()
    digest = os.urandom(32)
    assert session.verify(public, digest, session.sign(private, digest, ecdsa), ecdsa)
    # The first one also loads the engine.
    slowest = max(slowest, time.monotonic() - started) if count else 0
    count += 1
    if count % 20 == 0:
        session.destroyObject(store("passing"))
    if fill:
        label = f"filler {count * 97 % fill}"
        [found] = session.findObjects([(PyKCS11.CKA_LABEL, label)])
        assert bytes(session.getAttributeValue(found, [PyKCS11.CKA_VALUE])[0]) == label.encode()
print(count, f"signatures without an error, the slowest in {slowest:.2f} s")
