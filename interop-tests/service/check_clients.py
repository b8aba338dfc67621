# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Unmodified clients over HTTPS: curl, OpenSSL, SOPS, cosign, Spring Vault, hvac, node-vault, Vault itself and PyJWT."""
import base64
import json
import os
import signal
import ssl
import subprocess

import hvac
import jwt
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.serialization import load_pem_public_key

from machine import PROJECT, SO, Machine, b64, daemon_of, free_port, need, until

need("curl", "openssl", "sops", "cosign", "vault", "node", "npm", "mvn")
with Machine() as machine:
    mtls = f"https://127.0.0.1:{free_port()}"
    service = machine.serve("https", "--listen-mtls", mtls)
    token = machine.client("app", "--allow create,rotate,destroy,edit,introspect,audit,sign,verify,encrypt,decrypt,rewrap,unwrap --keys '*' --issuers login")
    machine.env |= {"VAULT_ADDR": service.url, "VAULT_TOKEN": token, "VAULT_CACERT": machine.certificate, "CURL_CA_BUNDLE": machine.certificate,
                    "CHECKPOINT_DISABLE": "1", "SOPS_DISABLE_VERSION_CHECK": "true"}

    print("curl with a client certificate, and OpenSSL:", machine.sh(f"""
        new='openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes'
        $new -subj /CN=ca -keyout ca.key -out ca.crt
        $new -subj /CN=app -CA ca.crt -CAkey ca.key -addext subjectAltName=URI:spiffe://example/app -keyout app.key -out app.crt
        ferrohsm client certificate app --ca ca.crt --san uri:spiffe://example/app {SO} >&2
        ferrohsm key generate --type rsa:2048 --label local --pin env:PIN >&2
        curl='curl -fsS --retry 5 --retry-all-errors --cert app.crt --key app.key'
        $curl {mtls}/api/v1/keys/local/public >local.pem
        $curl {mtls}/api/v1/keys/local/sign --json '{{"data": "aGk="}}' | cut -d '"' -f 10 | base64 -d >hi.sig
        printf hi | openssl dgst -sha256 -verify local.pem -signature hi.sig"""))

    print("a certificate from OpenSSL, and the largest files:", machine.sh("""
        api() { curl -fsS --oauth2-bearer $VAULT_TOKEN "$VAULT_ADDR/api/v1/$@"; }
        upload() { api "$1" -H 'Content-Type: application/octet-stream' --data-binary "@$2"; }
        api keys/local/csr --json '{"subject": "CN=local", "dnsNames": ["local.example"]}' >local.csr
        openssl x509 -req -in local.csr -CA ca.crt -CAkey ca.key -copy_extensions copy | cat - ca.crt >chain.pem
        api keys/local/certificate -T chain.pem
        api keys/local/certificate | openssl verify -CAfile ca.crt -verify_hostname local.example
        head -c 64M /dev/urandom >big
        upload keys/local/sign big >big.sig
        openssl dgst -sha256 -verify local.pem -signature big.sig big
        api keys --json '{"label": "files", "type": "aes:256"}' >&2
        upload keys/files/encrypt big 2>&1 | grep -q 413
        truncate -s 63M big
        upload keys/files/encrypt big >big.enc
        upload keys/files/decrypt big.enc | cmp - big"""))

    vault = hvac.Client(service.url, token, session=machine.http())
    transit = vault.secrets.transit
    assert vault.is_authenticated() and vault.sys.is_initialized() and not vault.sys.is_sealed()
    transit.create_key("data")
    first = transit.encrypt_data("data", b64(b"secret"))["data"]["ciphertext"]
    transit.rotate_key("data")
    second = transit.rewrap_data("data", first)["data"]["ciphertext"]
    assert second.startswith("vault:v2:") and transit.decrypt_data("data", second)["data"]["plaintext"] == b64(b"secret")
    assert len(transit.generate_data_key("data", "plaintext")["data"]["plaintext"]) == 44
    for kind in "ecdsa-p384", "ed25519", "rsa-2048":
        transit.create_key(kind, key_type=kind)
        signature = transit.sign_data(kind, b64(b"hi"))["data"]["signature"]
        assert transit.verify_signed_data(kind, b64(b"hi"), signature=signature)["data"]["valid"]
    for kind, scheme in ("mldsa-65", []), ("ecdsa-secp256k1", [ec.ECDSA(SHA256())]):
        # hvac's create_key takes only Vault's own types.
        vault.write_data("transit/keys/" + kind, data={"type": kind})
        signature = transit.sign_data(kind, b64(b"hi"))["data"]["signature"]
        public = vault.adapter.get("/v1/transit/export/public-key/" + kind, params={"format": "pem"})["data"]["keys"]["1"]
        load_pem_public_key(public.encode()).verify(base64.b64decode(signature.removeprefix("vault:v1:")), b"hi", *scheme)
    transit.update_key_configuration("ed25519", deletion_allowed=True)
    transit.delete_key("ed25519")
    assert len(transit.generate_random_bytes(16, "hex")["data"]["random_bytes"]) == 32
    transit.create_key("tenants", derived=True, convergent_encryption=True, auto_rotate_period="24h", mount_point="team/transit")
    old = transit.encrypt_data("tenants", b64(b"secret"), context=b64(b"acme"))["data"]["ciphertext"]
    transit.rotate_key("tenants")
    new = transit.rewrap_data("tenants", old, context=b64(b"acme"))["data"]["ciphertext"]
    assert new == transit.encrypt_data("tenants", b64(b"secret"), context=b64(b"acme"))["data"]["ciphertext"]
    transit.update_key_configuration("tenants", min_decryption_version=2)
    transit.update_key_configuration("tenants", min_encryption_version=2)
    assert list(transit.trim_key("tenants", 2)["data"]["keys"]) == ["2"]
    assert transit.hash_data(b64(b"abc"))["data"]["sum"].startswith("ba7816bf")
    assert "transit/" in vault.sys.list_mounted_secrets_engines()["data"]
    assert vault.sys.get_capabilities(["transit/encrypt/data"])["data"]["capabilities"] == ["create", "update"]
    session = machine.http()
    session.cert = str(machine.home / "app.crt"), str(machine.home / "app.key")
    by_certificate = hvac.Client(mtls, "", session=session)
    by_certificate.login("/v1/auth/cert/login", json={"name": "app"})
    assert by_certificate.secrets.transit.read_key("data")["data"]["latest_version"] == 2
    print("hvac:", transit.list_keys()["data"]["keys"])

    machine.sh("echo 'password: hunter2' >plain.yaml; sops encrypt --hc-vault-transit $VAULT_ADDR/v1/team/sops/keys/data plain.yaml >secret.yaml")
    transit.rotate_key("data")
    assert machine.sh("sops rotate -i secret.yaml; grep -q vault:v3: secret.yaml; sops decrypt secret.yaml") == "password: hunter2"
    print("SOPS: encrypted, rotated and decrypted")

    assert machine.sh("""
        { vault status; vault token lookup; vault write -f transit/keys/unseal; vault list transit/keys; } >&2
        vault write -field=ciphertext transit/encrypt/unseal plaintext=aGk= | vault write -field=plaintext transit/decrypt/unseal ciphertext=-""") == "aGk="
    assert machine.sh("""
        { vault secrets enable transit; vault secrets list; vault token capabilities transit/keys/unseal; } >&2
        openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out own.pem
        openssl pkcs8 -topk8 -nocrypt -in own.pem -outform DER | base64 -w0 >own.b64
        vault transit import transit/keys/own @own.b64 type=ecdsa-p256 >&2
        vault read -format=json transit/export/public-key/own | grep -qF "$(openssl pkey -in own.pem -pubout | sed -n 2p)"
        vault write -f -field=csr transit/keys/own/csr | openssl req -verify -noout >&2
        vault write -field=auto_rotate_period transit/keys/unseal/config auto_rotate_period=30d""") == "2592000"
    address = f"127.0.0.1:{free_port()}"
    (machine.home / "vault.json").write_text(json.dumps({
        "storage": {"file": {"path": "vault"}}, "listener": {"tcp": {"address": address, "tls_disable": True}}, "api_addr": "http://" + address,
        "disable_mlock": True, "seal": {"transit": {"mount_path": "transit", "key_name": "unseal"}}}))
    for is_new in True, False:
        server = machine.start("vault", "server", "-config=vault.json", stderr=subprocess.DEVNULL)
        if is_new:
            until(lambda: machine.http().post(f"http://{address}/v1/sys/init", json={"recovery_shares": 1, "recovery_threshold": 1}).ok, 60)
        until(lambda: machine.http().get(f"http://{address}/v1/sys/health").ok, 60)
        server.terminate()
        server.wait(60)
    print("Vault: its command encrypted and decrypted, and its server unsealed itself after a restart")

    # Keeps cosign from fetching the trust root of the public Sigstore.
    machine.env["TUF_MIRROR"] = service.url
    print("cosign:", machine.sh("""
        export TRANSIT_SECRET_ENGINE_PATH=team/images
        cosign generate-key-pair --kms hashivault://image
        cosign sign-blob --yes --key hashivault://image --use-signing-config=false --new-bundle-format=false --tlog-upload=false plain.yaml | base64 -d >blob.sig
        openssl dgst -sha256 -verify cosign.pub -signature blob.sig plain.yaml"""))

    spring = PROJECT / "interop-tests/service/spring-vault"
    machine.sh("keytool -importcert -noprompt -file $VAULT_CACERT -keystore trust.p12 -storepass changeit")
    for version in "3.2.0", "4.0.0":
        subprocess.run(["mvn", "-q", "-B", "-f", spring, "dependency:build-classpath", f"-Dvault.version={version}",
                        f"-Dmdep.outputFile={machine.home}/classpath"], check=True)
        print(f"Spring Vault {version}:", machine.sh('java -Djavax.net.ssl.trustStore=trust.p12 -Djavax.net.ssl.trustStorePassword=changeit'
                                                     f" -cp \"$(cat classpath)\" '{spring}/SpringVault.java' spring{version[0]}"))

    issuer = service.url + "/issuers/login"
    machine.sh(f"ferrohsm issuer create login --url {issuer} --audience api --algorithm EdDSA {SO}")
    http = machine.http(token)
    signed = http.post(service.url + "/api/v1/issuers/login/tokens", json={}).json()["token"]
    keys = jwt.PyJWKClient(http.get(issuer + "/.well-known/openid-configuration").json()["jwks_uri"], ssl_context=ssl.create_default_context(cafile=machine.certificate))
    print("PyJWT:", jwt.decode(signed, keys.get_signing_key_from_jwt(signed), ["EdDSA"], audience="api", issuer=issuer))

    print(machine.sh("ferrohsm issuer check login --ca $VAULT_CACERT"))
    machine.sh(f"ferrohsm client jwt app --issuer {issuer} --subject app --audience api --ca $VAULT_CACERT {SO}")
    until(lambda: machine.http(signed).get(service.url + "/api/v1/whoami").ok, 60)
    by_jwt = hvac.Client(service.url, "", session=machine.http())
    by_jwt.auth.jwt.jwt_login("app", signed)
    assert by_jwt.is_authenticated() and 0 < by_jwt.auth.token.renew_self()["auth"]["lease_duration"] <= 360
    assert by_certificate.auth.token.renew_self()["auth"]["lease_duration"] >= 899

    subprocess.run(["npm", "install", "--silent", "--ignore-scripts", "--no-audit", "--prefix", PROJECT / "target/service/node", "node-vault@0.10.5"], check=True)
    print("node-vault:", machine.sh(f"JWT={signed} NODE_EXTRA_CA_CERTS=$VAULT_CACERT NODE_PATH='{PROJECT}/target/service/node/node_modules'"
                                    f" env -u VAULT_TOKEN node '{PROJECT}/interop-tests/service/node-client.js'"))

    secret = os.urandom(16).hex()
    machine.sh(f"printf {secret} >old.secret; ferrohsm issuer import-secret login --secret old.secret --keep-for 1d {SO}")
    assert http.post(service.url + "/api/v1/issuers/login/verify", json={"token": jwt.encode({"exp": 2**32}, secret)}).json()["kid"] == "legacy"
    print(machine.sh("ferrohsm issuer report"))

    assert http.post(service.url + "/api/v1/keys/data/encrypt", json={"plaintext": b64(bytes(700_000))}).ok
    assert machine.sh("head -c 2000000 /dev/zero | curl -s -o /dev/null -w '%{http_code}' --oauth2-bearer $VAULT_TOKEN --json @- $VAULT_ADDR/api/v1/keys") == "413"
    os.kill(daemon_of(service), signal.SIGKILL)
    until(lambda: http.get(service.url + "/api/v1/keys/data").ok)
    service.terminate()
    service.wait(120)
    print(machine.sh("ferrohsm audit verify"))
