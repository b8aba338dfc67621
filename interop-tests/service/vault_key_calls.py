# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""The calls of check_vault.py that manage mounts and keys."""
import os
from datetime import datetime
from typing import Any

from cryptography import x509
from cryptography.hazmat.primitives import hashes, keywrap, serialization
from cryptography.hazmat.primitives.asymmetric import ec, ed25519, padding, rsa

from machine import b64
from vault_pair import Each, Pair

TEXT = b64(b"the quick brown fox")
MISTAKE = "some of a caller's mistakes"
LENIENT = "empty words, a type in capitals, oaep for an AES key, and min_decryption_version 0 after trim"
STRICT = "a plaintext of null, the version v0, a period in ms, and an unknown signature_algorithm for ECDSA"
PEM = serialization.Encoding.PEM
HASHES: dict[str, Any] = {"SHA1": hashes.SHA1(), "SHA224": hashes.SHA224(), "SHA256": hashes.SHA256(), "SHA512": hashes.SHA512()}
PAIRS: dict[str, Any] = {
    "ecdsa-p256": ec.generate_private_key(ec.SECP256R1()), "ecdsa-p384": ec.generate_private_key(ec.SECP384R1()),
    "ecdsa-p521": ec.generate_private_key(ec.SECP521R1()), "ed25519": ed25519.Ed25519PrivateKey.generate(),
    "rsa-2048": rsa.generate_private_key(65537, 2048)}


def wrapped(pair: Pair, key: Any, hash_name: str = "SHA256") -> Each:
    """A key as Vault's documentation says to send it."""
    if not isinstance(key, bytes):
        key = key.private_bytes(serialization.Encoding.DER, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
    temporary = os.urandom(32)
    oaep = padding.OAEP(padding.MGF1(HASHES[hash_name]), HASHES[hash_name], None)

    def wrap(pem: str) -> str:
        public: Any = serialization.load_pem_public_key(pem.encode())
        return str(b64(public.encrypt(temporary, oaep) + keywrap.aes_key_wrap_with_padding(temporary, key)))

    return pair.get("wrapping_key")["public_key"].map(wrap)


def public_pem(key: Any) -> str:
    return str(key.public_key().public_bytes(PEM, serialization.PublicFormat.SubjectPublicKeyInfo).decode())


def system(pair: Pair) -> None:
    for mount in "transit", "team/a/transit":
        pair.post("/sys/mounts/" + mount, {"type": "transit"})
    pair.send("LIST", "keys")
    server = "fields that describe a Vault server"
    pair.get("/sys/init")
    pair.get("/sys/health", row=server, only="/(version|enterprise|cluster_.*|replication_.*|.*_ms)")
    pair.get("/sys/seal-status", row=server, only="/(type|t|n|progress|nonce|version|build_date|migration|cluster_.*|recovery_seal|"
             "storage_type|standby|performance_standby|server_time_utc)")
    pair.get("/sys/leader", row=server, only="/(is_self|active_time|leader_.*|performance_standby.*)")
    plugin = "(/data)?(/transit/)?/(accessor|uuid|.*plugin_version|running_sha256|deprecation_status)"
    pair.get("/sys/mounts/team/a/transit", row=server, only=plugin)
    pair.get("/sys/mounts", row="sys/mounts", only=plugin + "|(/data)?/(secret|sys|identity|cubbyhole|agent-registry|team)/.*")
    pair.post("/sys/mounts/transit", {"type": "transit"}, row="enabling a mount twice")
    pair.post("/sys/mounts/other", {"type": "kv"}, row="other engines, and settings of a mount")
    pair.post("/sys/mounts/tuned", {"type": "transit", "seal_wrap": True}, row="other engines, and settings of a mount")
    for method in "GET", "POST":
        pair.send(method, "/auth/token/lookup-self", row="a token's fields", only="/data/(?!type$|accessor$).*")
    for body in {"paths": ["transit/keys/a"]}, {"path": "transit/sign/a"}, {"paths": "transit/keys/a,transit/encrypt/a"}:
        pair.post("/sys/capabilities-self", body, row="a token's fields", only=r".*/\d")
    pair.post("/sys/capabilities-self", {})
    pair.get("keys/none", headers={"X-Vault-Token": "wrong"})
    for namespace in "root", "root/", "":
        pair.post("random", headers={"X-Vault-Namespace": namespace})
    pair.post("random", headers={"X-Vault-Namespace": "team"}, row="namespaces other than root")
    pair.post("random", headers={"X-Vault-Wrap-TTL": "5m"}, row="response wrapping")
    pair.get("no-such-route")
    pair.get("encrypt/none")
    pair.get("config/keys")
    pair.post("config/keys", {"disable_upsert": False}, row="changing config/keys")
    pair.get("cache-config", row="cache-config")
    pair.post("/team/a/transit/keys/deep")
    made = pair.post("/team/a/transit/encrypt/deep", {"plaintext": TEXT})
    pair.post("/team/a/transit/decrypt/deep", {"ciphertext": made["ciphertext"]})
    pair.get("keys/deep", row="a key of another mount")
    pair.post("/team/a/transit/keys/deep/config", {"deletion_allowed": True})
    pair.send("DELETE", "/team/a/transit/keys/deep")


def creating(pair: Pair) -> None:
    for kind in "aes128-gcm96", "aes256-gcm96", *PAIRS, "rsa-3072":
        pair.post("keys/" + kind, {"type": kind})
        pair.get("keys/" + kind)
        pair.post(f"keys/{kind}/rotate")
    for size in 32, 40, 128, 512, "64":
        pair.post(f"keys/hmac{size}", {"type": "hmac", "key_size": size})
    for size in 16, 513:
        pair.post("keys/bad", {"type": "hmac", "key_size": size})
    pair.post("keys/bad", {"key_size": 32})
    pair.send("PUT", "keys/plain")
    for body in {}, {"type": "aes256-gcm96"}:
        pair.post("keys/plain", body)
    for body in {"type": "ed25519"}, {"derived": True}, {"auto_rotate_period": "2h"}:
        pair.post("keys/plain", body, row="creating an existing key with other settings", only="/warnings")
    pair.post("keys/ed25519")
    pair.post("keys/misspelt", {"derrived": True})
    pair.post("keys/defaults", {"derived": False, "exportable": "false", "convergent_encryption": 0,
                                "auto_rotate_period": 0, "key_size": 0})
    pair.post("keys/bad", {"type": "unknown"})
    pair.post("keys/bad", {"derived": "perhaps"})
    pair.post("keys/bad", {"convergent_encryption": True})
    for kind in "ecdsa-p256", "rsa-2048":
        pair.post("keys/bad", {"type": kind, "derived": True}, row=MISTAKE)
    pair.get("keys/bad")
    pair.send("LIST", "keys")
    pair.get("keys?list=true")
    pair.post("keys/sizeless", {"type": "hmac"}, row="an hmac key without key_size")
    pair.get("keys", row="GET keys without list=true")
    pair.post("keys/chacha", {"type": "chacha20-poly1305"}, row="the type chacha20-poly1305")
    for flag in "exportable", "allow_plaintext_backup":
        pair.post("keys/" + flag, {flag: True}, row="exportable, allow_plaintext_backup")
        pair.post("keys/defaults/config", {flag: True}, row="exportable, allow_plaintext_backup")
    secret = "backup, byok-export, and export of a secret"
    for path in "export/encryption-key/defaults", "backup/defaults", "byok-export/rsa-2048/defaults":
        pair.get(path, row=secret)
    for path in "keys/none/rotate", "keys/none/config", "keys/none/trim", "keys/none/csr", "decrypt/none", "sign/none", "hmac/none":
        pair.post(path, {"input": TEXT, "ciphertext": "vault:v1:" + TEXT, "min_available_version": 1})
    pair.send("DELETE", "keys/none")
    for name in "_hidden", "n" * 129:
        pair.post("keys/" + name, row="a name that begins with _, or has more than 128 characters")
    pair.post("keys/capitals", {"type": "AES256-GCM96"}, row=LENIENT)
    pair.post("keys/brief", {"auto_rotate_period": "3600000ms"}, row=STRICT)


def upserts(pair: Pair) -> None:
    bodies: list[dict[str, Any]] = [
        {}, {"context": TEXT}, {"context": TEXT, "convergent_encryption": True}, {"convergent_encryption": True}, {"type": "aes128-gcm96"},
        {"type": "ed25519"}, {"type": "unknown"}, {"key_version": 2}, {"batch_input": [{"plaintext": TEXT, "context": TEXT}]}]
    for number, body in enumerate(bodies):
        pair.post(f"encrypt/new{number}", {"plaintext": TEXT} | body)
        pair.get(f"keys/new{number}")
    pair.post("encrypt/new-rsa", {"plaintext": TEXT, "type": "rsa-2048"}, row="encrypt with a missing key")


def periods(pair: Pair) -> None:
    pair.post("keys/timed", {"auto_rotate_period": "24h"})
    for period in 3600, "7200", "90m", "1h30m", "30d", "1.5h", "0", "48h", "0s", 0, "59m", 1, -3600, "soon":
        pair.post("keys/timed/config", {"auto_rotate_period": period})
    pair.post("keys/timed/config", {"auto_rotate_period": "2h"})
    pair.post("keys/timed/rotate")
    pair.post("keys/timed/config", {"deletion_allowed": True})
    pair.post("keys/hasty", {"auto_rotate_period": "10m"})


def minimums(pair: Pair) -> None:
    pair.post("keys/old")
    made = []
    for _ in range(3):
        made.append({"ciphertext": pair.post("encrypt/old", {"plaintext": TEXT})["ciphertext"]})
        pair.post("keys/old/rotate")
    pair.post("keys/old/trim", {"min_available_version": 2})
    for minimum in 3, 5, -1, 2, "4", 0, 1, 2:
        pair.post("keys/old/config", {"min_decryption_version": minimum})
        pair.post("decrypt/old", made[0])
        pair.post("rewrap/old", made[1])
        pair.post("decrypt/old", {"batch_input": made})
    pair.post("encrypt/old", {"plaintext": TEXT, "key_version": 1})
    pair.post("keys/old/trim", {"min_available_version": 2})
    for body in {"min_encryption_version": 1}, {"min_encryption_version": 5}, {"min_encryption_version": -1}, {}:
        pair.post("keys/old/config", body)
    pair.post("keys/old/config", {"min_encryption_version": 3})
    pair.post("keys/old/config", {"min_decryption_version": 4})
    for version in 2, 3, 0, 5, -1:
        pair.post("encrypt/old", {"plaintext": TEXT, "key_version": version})
        pair.post("rewrap/old", made[2] | {"key_version": version})
    for body in {}, *({"min_available_version": version} for version in (3, 4, 5, 0, -1, 2, 2, 1)):
        pair.post("keys/old/trim", body)
    pair.post("keys/old/config", {"min_decryption_version": 1})
    pair.post("decrypt/old", made[0])
    pair.post("keys/old/config", {"min_decryption_version": 4, "min_encryption_version": 4, "deletion_allowed": "true"})
    pair.post("keys/old/config", {"min_decryption_version": 2})
    pair.post("decrypt/old", made[1])
    pair.post("keys/old/config", {"min_encryption_version": 3}, row="lowering min_encryption_version")
    pair.post("keys/timed/config", {"min_encryption_version": 2})
    pair.post("keys/timed/config", {"min_encryption_version": 0}, row="lowering min_encryption_version", only="/warnings|/data/min_enc.*")
    pair.post("keys/plain/config", {"min_encryption_version": 1}, row="min_encryption_version 1", only="/data/min_enc.*")
    pair.post("keys/old/config", {"min_decryption_version": 0}, row=LENIENT)
    pair.send("DELETE", "keys/old")
    pair.get("keys/old")
    pair.send("DELETE", "keys/plain")
    for kind, route, field in ("ed25519", "sign", "signature"), ("hmac32", "hmac", "hmac"):
        body = {"input": TEXT, field: pair.post(f"{route}/{kind}", {"input": TEXT, "key_version": 1})[field]}
        pair.post(f"keys/{kind}/rotate")
        for minimum in 2, 1:
            pair.post(f"keys/{kind}/config", {"min_decryption_version": minimum})
            pair.post("verify/" + kind, body)
            pair.get("export/public-key/ed25519")


def importing(pair: Pair) -> None:
    for kind, key in ({"aes128-gcm96": os.urandom(16), "aes256-gcm96": os.urandom(32), "hmac": os.urandom(48)} | PAIRS).items():
        pair.post(f"keys/same-{kind}/import", {"type": kind, "ciphertext": wrapped(pair, key)})
        pair.get("keys/same-" + kind, exact=True)
    for kind, key in ("aes128-gcm96", os.urandom(16)), ("aes256-gcm96", os.urandom(32)), ("ed25519", PAIRS["ed25519"]):
        pair.post(f"keys/derived-{kind}/import", {"type": kind, "derived": True, "ciphertext": wrapped(pair, key)})
        pair.get("keys/derived-" + kind, exact=True)
    for name in HASHES:
        sent = wrapped(pair, os.urandom(32), name)
        pair.post(f"keys/by-{name}/import", {"hash_function": name, "ciphertext": sent, "allow_rotation": True})
    pair.post("keys/by-SHA1/import_version", {"ciphertext": wrapped(pair, os.urandom(32))})
    pair.post("decrypt/by-SHA1", {"ciphertext": pair.post("encrypt/by-SHA1", {"plaintext": TEXT})["ciphertext"].crossed()})
    pair.post("keys/by-SHA1/config", {"auto_rotate_period": "1h"})
    pair.post("keys/by-SHA1/rotate")
    key = wrapped(pair, os.urandom(32))
    for path, body in (
            ("same-hmac/rotate", {}), ("same-aes256-gcm96/import", {"ciphertext": key}), ("plain/import_version", {"ciphertext": key}),
            ("none/import_version", {"ciphertext": key}), ("bad/import", {"ciphertext": key, "type": "aes128-gcm96"}),
            ("bad/import", {"ciphertext": key, "type": "rsa-2048"}), ("bad/import", {"ciphertext": key, "auto_rotate_period": "1h"}),
            ("bad/import", {"ciphertext": key, "convergent_encryption": True}), ("bad/import", {"ciphertext": key.crossed()}),
            ("bad/import", {"ciphertext": TEXT}), ("bad/import", {"ciphertext": wrapped(pair, PAIRS["ecdsa-p384"]), "type": "ecdsa-p256"}),
            ("bad/import", {"public_key": public_pem(PAIRS["ecdsa-p384"]), "type": "ecdsa-p256"}),
            ("bad/import", {"public_key": "junk", "type": "rsa-2048"}), ("bad/import", {"public_key": public_pem(PAIRS["ed25519"])})):
        pair.post("keys/" + path, body, row=MISTAKE)
    pair.post("keys/bad/import", {}, row=MISTAKE)
    pair.post("keys/bad/import", {"ciphertext": key, "hash_function": "MD5"})
    pair.post("keys/bad/import", {"ciphertext": key, "type": "unknown"})
    pair.get("keys/bad")


def public_keys(pair: Pair) -> None:
    for kind, key in PAIRS.items():
        for version in "", "/1", "/v1", "/latest", "/2", "/x":
            pair.get(f"export/public-key/same-{kind}{version}", exact=True)
        pair.get("export/public-key/" + kind)
        pair.post(f"keys/public-{kind}/import", {"type": kind, "public_key": public_pem(key)})
        pair.get("keys/public-" + kind, exact=True)
        signed = {"input": TEXT, "signature": pair.post("sign/same-" + kind, {"input": TEXT})["signature"].crossed()}
        pair.post("verify/public-" + kind, signed)
        pair.post("sign/public-" + kind, {"input": TEXT}, row=MISTAKE)
    made = pair.post("encrypt/public-rsa-2048", {"plaintext": TEXT})["ciphertext"]
    pair.post("decrypt/same-rsa-2048", {"ciphertext": made.crossed()})
    pair.post("keys/public-ed25519/import_version", {"ciphertext": wrapped(pair, PAIRS["ed25519"]), "version": 1})
    pair.post("sign/public-ed25519", {"input": TEXT}, exact=True)
    another = {"public_key": public_pem(ec.generate_private_key(ec.SECP256R1()))}
    pair.post("keys/public-ecdsa-p256/import_version", another, row="import_version with a public key")
    pair.post("keys/public-ecdsa-p384/config", {"deletion_allowed": True}, exact=True)
    pair.send("DELETE", "keys/public-ecdsa-p384")
    both = {"type": "ed25519", "ciphertext": wrapped(pair, PAIRS["ed25519"]), "public_key": public_pem(PAIRS["ed25519"])}
    pair.post("keys/both/import", both, row="import with both ciphertext and public_key")
    pair.get("export/public-key/derived-ed25519", row="export/public-key of a derived key")
    pair.get("export/certificate-chain/same-ed25519", row=MISTAKE)
    pair.get("export/public-key/none")
    pair.get("export/unknown/ed25519")
    pair.get("export/public-key/plain", row=MISTAKE)
    pair.get("export/public-key/same-ed25519?format=pem", row="format with export/public-key", only="/data/keys/1|/warnings")
    for kind in "mldsa-44", "mldsa-65", "mldsa-87", "ecdsa-secp256k1":
        pair.post("keys/" + kind, {"type": kind}, row="the types mldsa-* and ecdsa-secp256k1")


def certificates(pair: Pair) -> None:
    name = x509.Name.from_rfc4514_string("CN=example.org,O=Example")
    names = x509.SubjectAlternativeName([x509.DNSName("example.org")])
    template = x509.CertificateSigningRequestBuilder(name).add_extension(names, False).sign(PAIRS["ecdsa-p521"], hashes.SHA256())
    for kind, key in PAIRS.items():
        pair.post(f"keys/{kind}/csr", {"version": 1})
        made = pair.post(f"keys/same-{kind}/csr", {"csr": template.public_bytes(PEM).decode()})["csr"]
        vault, ours = (x509.load_pem_x509_csr(text.encode()) for text in (made.vault, made.ours))
        pair.require(ours.is_signature_valid and ours.public_key() == key.public_key() and ours.subject == vault.subject
                     and list(ours.extensions) == list(vault.extensions) and ours.signature_algorithm_oid == vault.signature_algorithm_oid,
                     f"both requests for {kind} say the same")
    pair.post("keys/plain/csr")
    pair.post("keys/ed25519/csr", {"csr": "junk"})
    key = PAIRS["ecdsa-p256"]
    start = datetime(2020, 1, 1)
    certificate = x509.CertificateBuilder(name, name, key.public_key(), 1, start, start.replace(2050)).add_extension(
        x509.BasicConstraints(False, None), True).sign(key, hashes.SHA256())
    chain = {"certificate_chain": certificate.public_bytes(PEM).decode()}
    pair.post("keys/same-ecdsa-p256/set-certificate", chain)
    pair.get("keys/same-ecdsa-p256", exact=True)
    pair.get("export/certificate-chain/same-ecdsa-p256", exact=True)
    pair.post("keys/ecdsa-p256/set-certificate", chain, row=MISTAKE)
    pair.post("keys/ecdsa-p256/set-certificate", {"certificate_chain": "junk"})


ALL = system, creating, upserts, periods, minimums, importing, public_keys, certificates
