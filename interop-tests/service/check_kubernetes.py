# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""A real API server keeps secrets in etcd through the KMS plugin, across a rotation and a restart."""
import json
import subprocess

from machine import Machine, b64, free_port, need, until

need("etcd", "etcdctl", "kube-apiserver")
with Machine() as machine:
    token = machine.client("kubernetes", "--allow create,rotate,encrypt,decrypt --keys kubernetes")
    machine.sh(f"""
        mkdir -p .config/ferrohsm/service; echo {token} >.config/ferrohsm/service/kms.token
        echo "serve.kms.socket = $PWD/kms.sock" >>ferrohsm.conf
        openssl genrsa -out accounts.key; echo admin,admin,1,system:masters >users.csv""")
    (machine.home / "encryption.json").write_text(json.dumps({
        "apiVersion": "apiserver.config.k8s.io/v1", "kind": "EncryptionConfiguration", "resources": [{
            "resources": ["secrets"], "providers": [{"kms": {"apiVersion": "v2", "name": "ferrohsm", "endpoint": f"unix://{machine.home}/kms.sock"}}]}]}))
    etcd, port = f"http://127.0.0.1:{free_port()}", free_port()
    machine.start("etcd", "--listen-client-urls", etcd, "--advertise-client-urls", etcd, "--listen-peer-urls", f"http://127.0.0.1:{free_port()}", stderr=subprocess.DEVNULL)
    kubernetes = machine.http("admin")
    kubernetes.verify = str(machine.home / "apiserver.crt")
    secrets = f"https://127.0.0.1:{port}/api/v1/namespaces/default/secrets"

    for name, path in ("first", "keys"), ("second", "keys/kubernetes/rotate"):
        service = machine.serve("http")
        key = machine.http(token).post(f"{service.url}/api/v1/{path}", json={"label": "kubernetes", "type": "aes:256"}).json()
        server = machine.start(*f"""kube-apiserver --etcd-servers={etcd} --bind-address=127.0.0.1 --advertise-address=127.0.0.1 --secure-port={port}
            --endpoint-reconciler-type=none --cert-dir=. --token-auth-file=users.csv --encryption-provider-config=encryption.json
            --service-account-issuer=test --service-account-key-file=accounts.key --service-account-signing-key-file=accounts.key""".split(), stderr=subprocess.DEVNULL)
        until((machine.home / "apiserver.key").exists)
        until(lambda: kubernetes.post(secrets, json={"metadata": {"name": name}, "stringData": {"password": "hunter2"}}).ok)
        assert kubernetes.get(secrets + "/first").json()["data"]["password"] == b64(b"hunter2")
        stored = machine.sh(f"etcdctl --endpoints {etcd} get /registry/secrets/default/{name} | cat -v")
        assert "k8s:enc:kms:v2:ferrohsm:" in stored and key["versions"][-1]["id"] in stored and "hunter2" not in stored
        print(f"The {name} secret is encrypted under version {len(key['versions'])}. The socket has the mode", machine.sh("stat -c %a kms.sock"))
        for process in server, service:
            process.kill()
            process.wait()
