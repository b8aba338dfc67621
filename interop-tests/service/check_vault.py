# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""The same calls to a real Vault and to FerroHSM. Each difference must be a row of docs/reference/vault.md, and each row a difference."""
import secrets
import subprocess
import sys

import vault_key_calls
import vault_use_calls
from machine import PROJECT, Machine, free_port, need, until
from vault_pair import Each, Pair, rows_of

need("vault")
with Machine() as machine:
    machine.env |= {"CHECKPOINT_DISABLE": "1"}
    address, root = f"127.0.0.1:{free_port()}", secrets.token_hex()
    machine.start("vault", "server", "-dev", "-dev-no-store-token", f"-dev-listen-address={address}", f"-dev-root-token-id={root}",
                  stderr=subprocess.DEVNULL)
    service = machine.serve("http")
    token = machine.client("app")
    until(lambda: machine.http(root).get(f"http://{address}/v1/sys/mounts/secret", timeout=60).ok, 120)
    pair = Pair(Each("http://" + address, service.url), Each(root, token), machine.http(), rows_of(PROJECT / "docs/reference/vault.md"))
    for calls in *vault_key_calls.ALL, *vault_use_calls.ALL:
        try:
            calls(pair)
        except (KeyError, TypeError) as missing:
            pair.failures.append(f"{calls.__name__} ended early, because an answer lacks a value: {missing!r}")
    version = machine.sh("vault version").split(" (")[0]

print(f"{version}: {pair.calls} calls, of which {pair.differing} differ, in the {len(pair.rows)} ways that the page lists")
sys.exit("\n".join(pair.verdict()) or 0)
