# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""signer.py MODULE: waits while the daemon is sealed, then signs and verifies until SIGTERM. Any other error ends it."""
import os
import signal
import sys
import threading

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

session = library.openSession(slot)
session.login(os.environ["PIN"])
private, public = (session.findObjects([(PyKCS11.CKA_CLASS, kind)])[0]
                   for kind in (PyKCS11.CKO_PRIVATE_KEY, PyKCS11.CKO_PUBLIC_KEY))
ecdsa = PyKCS11.Mechanism(PyKCS11.CKM_ECDSA)
print("signing", flush=True)
count = 0
while not stopped.wait(0.002):
    digest = os.urandom(32)
    assert session.verify(public, digest, session.sign(private, digest, ecdsa), ecdsa)
    count += 1
print(count, "signatures without an error")
