# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""FerroHSM and Vault as they run in production, each in a temporary folder and on 127.0.0.1."""

import json
import re
from collections.abc import Callable
from dataclasses import dataclass
from itertools import count, cycle, product
from pathlib import Path

from http_load import Caller, post
from machine import NEEDS_APPROVAL, SO, Home, b64, free_port, listens, until
from nodes import Node

SIGN, ENCRYPT, CREATE = "signatures", "encryptions", "new keys"
KEYS, CLIENTS = 100, 10
DATA = b64(bytes(48))
POLICY = {
    "ferrohsm-policy": 2,
    "version": 1,
    "default": "allow",
    "administration": {"approvals": [{"group": "admins", "count": 2}]},
    "rules": [
        {"name": "keep", "keys": {"labels": ["ec*", "aes*"]}, "operations": ["destroy", "export"], "effect": "deny"},
        # A rule for a tag makes the token check each new key's name.
        {"name": "release", "keys": {"tags": ["release"]}, "operations": ["sign"], "approvals": [{"group": "admins", "count": 2}]},
    ],
}
ADMINS = "ann", "bob"
numbers = count()

# An operation's path, its body and a text in its answer. The path and the body can have a {label}.
Api = dict[str, tuple[str, dict[str, str], bytes]]
OUR_API: Api = {
    SIGN: ("/api/v1/keys/{label}/sign", {"data": DATA}, b'"signature"'),
    ENCRYPT: ("/api/v1/keys/{label}/encrypt", {"plaintext": DATA}, b'"ciphertext"'),
    CREATE: ("/api/v1/keys", {"label": "{label}", "type": "aes:256"}, b'"label"'),
}
VAULT_API: Api = {
    SIGN: ("/v1/transit/sign/{label}", {"input": DATA}, b'"signature"'),
    ENCRYPT: ("/v1/transit/encrypt/{label}", {"plaintext": DATA}, b'"ciphertext"'),
    CREATE: ("/v1/transit/keys/{label}", {"type": "aes256-gcm96"}, b'"name"'),
}


def labels(kind: str, keys: int) -> list[str]:
    """Half of all keys are of the kind "ec", and half of the kind "aes"."""
    return [f"{kind}{number}" for number in range(keys // 2)]


@dataclass
class Clients:
    """They are spread over the ports, and each uses its own share of the keys in turn."""

    api: Api
    ports: list[int]
    tokens: list[str]
    keys: int = KEYS

    def callers(self, operation: str) -> list[Caller]:
        return [self.caller(operation, number) for number in range(len(self.tokens))]

    def caller(self, operation: str, number: int = 0) -> Caller:
        path, body, expected = self.api[operation]

        def request(label: str) -> bytes:
            return post(path.format(label=label), self.tokens[number], {name: text.format(label=label) for name, text in body.items()})

        own = labels("ec" if operation == SIGN else "aes", self.keys)[number :: len(self.tokens)]
        requests = (request(f"new{each}") for each in numbers) if operation == CREATE else cycle(map(request, own))
        return Caller(self.ports[number % len(self.ports)], requests, expected)

    def newcomer(self) -> Caller:
        """Signs on the last node, each time with another pair of client and key, so that it needs a new lease."""
        path, body, expected = self.api[SIGN]
        pairs = product(self.tokens[1:], labels("ec", self.keys))
        return Caller(self.ports[-1], cycle(post(path.format(label=label), token, body) for token, label in pairs), expected)


class Production(Home):
    """A daemon and a service for each store's URL, or for one SQLite file. Commands run on the first node."""

    def __init__(self, dist: Path) -> None:
        super().__init__("")
        self.env["PATH"] = f"{dist}/bin:{self.env['PATH']}"
        self.shared_settings = self.read("ferrohsm.conf")
        self.nodes: list[Node] = []
        self.ports: list[int] = []
        self.relays: list[int] = []

    def build(self, *stores: str) -> "Production":
        self.sh("mkdir -m 700 place; git init -q --bare anchor.git")
        for store in stores or [f"sqlite:{self.home}/store.db"]:
            self.add_node(store)
        self.env = self.nodes[0].env
        self.write("policy.json", json.dumps(POLICY))
        self.batch([f"approver keygen {name}.key --passphrase env:PASSPHRASE" for name in ADMINS])
        return self

    def add_node(self, store: str) -> None:
        """Has the settings of `server init`, without its accounts. A client's rate is not limited, as in Vault."""
        name, port, relay = f"node{len(self.nodes)}", free_port(), free_port()
        self.sh(f"git init -q {name}-anchor")
        settings = {
            "backup.to": self.home / "place",
            "audit.anchors": f"git:{self.home}/{name}-anchor",
            "audit.anchor.git.remote": self.home / "anchor.git",
            "audit.anchor.folder": self.home / f"{name}-receipts",
            "daemon.officers.first-policy": "false",
            "serve.folder": self.home / f"{name}-service",
            "serve.listen": f"http://127.0.0.1:{port}",
            "serve.listen-remote": f"127.0.0.1:{relay}",
            "serve.rate": 999999,
        }
        self.write("ferrohsm.conf", self.shared_settings + "".join(f"{key} = {value}\n" for key, value in settings.items()))
        node = Node(self, name, store)
        with node.shell():
            self.launch(f"ferrohsm serve --socket {node.socket}", lambda: listens(port), f"{name}-service.log")
        self.nodes.append(node)
        self.ports.append(port)
        self.relays.append(relay)

    def batch(self, commands: list[str]) -> str:
        """Runs them in one process."""
        self.write("commands", "\n".join(commands) + "\n")
        return str(self.sh("ferrohsm shell - <commands"))

    def apply_command(self, token: str, keys: int, governed: bool = True) -> str:
        """Writes the file of a token that has so many keys, and returns the command that applies it."""
        declared: dict[str, object] = {
            "keys": {label: {"type": type_} for kind, type_ in (("ec", "ec:P-256"), ("aes", "aes:256")) for label in labels(kind, keys)}
        }
        if governed:
            people = {name: {"groups": ["admins"], "keys": {name: f"{name}.key.pub"}} for name in ADMINS}
            declared |= {"policy": "policy.json", "people": people}
        self.write(f"{token}.json", json.dumps({"ferrohsm-apply": 1, "tokens": {token: declared}}))
        return f"ferrohsm apply {token}.json {SO} --pin env:PIN"

    def ask(self, token: str, command: str) -> Callable[[], str]:
        """Runs a command that needs votes, and returns what casts them."""
        request = re.findall(r"approval approve (\S+)", self.run(command, NEEDS_APPROVAL))[0]
        vote = f"approval approve {request} --token {token} --passphrase env:PASSPHRASE --yes"
        return lambda: self.batch([f"{vote} --key {name}.key" for name in ADMINS])

    def token(self, label: str, clients: int = CLIENTS) -> Clients:
        """A token under the policy, with KEYS keys and the file LABEL.remote. The policy comes last, or credentials would need votes."""
        officer = f"--token {label} {SO}"
        commands = [self.apply_command(label, KEYS, governed=False).removeprefix("ferrohsm ")]
        for number in range(clients):
            commands.append(f"client add c{number} --owner dev --allow sign,encrypt,create --keys '*' {officer}")
            commands.append(f"client token c{number} {officer}")
        commands += [
            f"client add far --owner dev --allow remote,sign,create --keys '*' {officer}",
            f"client remote far --nodes 127.0.0.1:{self.relays[0]} --ca node0-service/tls.crt --out {label}.remote {officer}",
        ]
        tokens = re.findall(r"(?m)^[\w.-]{40,}$", self.batch(commands))
        assert len(tokens) == clients
        command = self.apply_command(label, KEYS)
        self.ask(label, command)()
        self.sh(command)
        return Clients(OUR_API, self.ports, tokens)


def vault(home: Home) -> Clients:
    """Starts one server with integrated storage and an audit file. It makes no calls to its makers or to a cloud."""
    port, cluster = free_port(), f"127.0.0.1:{free_port()}"
    home.env |= {"VAULT_ADDR": f"http://127.0.0.1:{port}", "OPTOUT_LICENSE_REPORTING": "true", "OPTOUT_PRODUCT_USAGE_REPORTING": "true"}
    settings = {
        "storage": {"raft": {"path": str(home.home), "node_id": "one", "performance_multiplier": "1"}},
        "listener": {"tcp": {"address": f"127.0.0.1:{port}", "cluster_address": cluster, "tls_disable": True}},
        "api_addr": home.env["VAULT_ADDR"],
        "cluster_addr": f"https://{cluster}",
        "disable_mlock": True,
        "reporting": {"disable_product_usage_reporting": True, "license": {"enabled": False}},
    }
    home.write("vault.json", json.dumps(settings))
    home.launch("vault server -config vault.json", lambda: listens(port))
    secrets = json.loads(home.sh("vault operator init -key-shares 1 -key-threshold 1 -format json"))
    home.env["VAULT_TOKEN"] = secrets["root_token"]
    home.sh(f"vault operator unseal {secrets['unseal_keys_hex'][0]}")
    until(lambda: home.sh("vault secrets enable transit || true"), 60, "Vault's leader")
    home.sh("""vault audit enable file file_path="$PWD/audit.log"
        echo 'path "transit/*" { capabilities = ["create", "update"] }' | vault policy write client -""")
    tokens = [home.sh("vault token create -policy client -field token") for _ in range(CLIENTS)]
    kinds = ("ec", "ecdsa-p256"), ("aes", "aes256-gcm96")
    keys = [post(f"/v1/transit/keys/{label}", tokens[0], {"type": type_}) for kind, type_ in kinds for label in labels(kind, KEYS)]
    maker = Caller(port, iter(keys), b'"name"')
    with maker.connect() as link:
        assert all(maker.call(link) for _ in keys)
    return Clients(VAULT_API, [port], tokens)
