# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""client.py LIBRARY SLOT: a PKCS#11 program that runs one command for each line of its input, and answers OK or CKR_*."""
import contextlib
import os
import sys

import PyKCS11 as p11

library = p11.PyKCS11Lib()
library.load(sys.argv[1])
session = None
# Kept, so that later uses go through the node's cache.
handles = {}


def login(pin=os.environ["PIN"]):
    global session
    handles.clear()
    with contextlib.suppress(p11.PyKCS11Error):
        library.closeAllSessions(int(sys.argv[2]))
    session = library.openSession(int(sys.argv[2]), p11.CKF_RW_SESSION)
    session.login(pin)


def key(label):
    if label not in handles:
        found = session.findObjects([(p11.CKA_LABEL, label), (p11.CKA_PRIVATE, True)])
        if not found:
            raise p11.PyKCS11Error(p11.CKR_OBJECT_HANDLE_INVALID)
        [handles[label]] = found
    return handles[label]


def create(label, usage=p11.CKA_SIGN, mechanism=p11.CKM_GENERIC_SECRET_KEY_GEN):
    handles[label] = session.generateKey(
        [(p11.CKA_LABEL, label), (p11.CKA_VALUE_LEN, 32), (p11.CKA_TOKEN, True), (p11.CKA_PRIVATE, True), (usage, True)], p11.Mechanism(mechanism))


def create_aes(label):
    create(label, p11.CKA_ENCRYPT, p11.CKM_AES_KEY_GEN)


def encrypt(label):
    session.encrypt(key(label), bytes(32), p11.AES_GCM_Mechanism(b"the same IV.", b"", 128))


def use(label, mechanism="CKM_SHA256_HMAC"):
    session.sign(key(label), bytes(32), p11.Mechanism(p11.CKM[mechanism]))


def destroy(label):
    session.destroyObject(key(label))


for line in sys.stdin:
    command, *arguments = line.split()
    try:
        {"login": login, "create": create, "create-aes": create_aes, "encrypt": encrypt, "use": use, "destroy": destroy}[command](*arguments)
        print("OK", flush=True)
    except p11.PyKCS11Error as error:
        print(p11.CKR.get(error.value, error.value), flush=True)
