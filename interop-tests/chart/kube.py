# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Namespaces, releases and clients in the Kubernetes of cluster.sh."""
import base64
import http.client
import json
import os
import secrets
import socket
import ssl
from concurrent import futures
from pathlib import Path

from charts import CHART, run
from machine import PATIENCE, until

IMAGE = "localhost/ferrohsm:test"
NODE = "10.27.0.1"

SHOP = {
    "keys": {"shop-login": {"type": "ec:P-256"}, "shop-data": {"type": "aes:256"}},
    "clients": {"shop": {"serviceAccount": "NAMESPACE/api", "owners": ["alice"], "allow": ["sign", "verify", "encrypt", "decrypt"],
                         "keys": ["shop-*"]}},
}
# One node with two processors has to hold several releases.
SMALL = {"image": {"tag": "test", "pullPolicy": "Never"},
         "resources": {part: {"requests": {"cpu": "10m"}} for part in ("daemon", "service", "jobs")}}


def load_image(archive, name):
    run("ctr", "-n", "k8s.io", "images", "import", "--base-name", "localhost/imported", "--index-name", name, archive)


def folder():
    """A new one on the node, which is removed with the cluster."""
    path = Path(os.environ["HOME"]) / "volumes" / secrets.token_hex(4)
    path.mkdir(parents=True)
    return path


class Namespace:
    """It enforces Pod Security `restricted`, and has the service accounts api and stranger."""

    def __init__(self, name=None):
        self.name = name or "test-" + secrets.token_hex(3)
        self.volumes = []
        run("kubectl", "create", "namespace", self.name)
        run("kubectl", "label", "namespace", self.name, "pod-security.kubernetes.io/enforce=restricted")
        self.apply(*({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": name}} for name in ("api", "stranger")))

    def kubectl(self, *words, **options):
        return run("kubectl", "-n", self.name, *words, **options)

    def apply(self, *objects):
        self.kubectl("apply", "-f", "-", text=json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))

    def get(self, kind, name):
        return json.loads(self.kubectl("get", kind, name, "--ignore-not-found", "-o", "json") or "null")

    def secret(self, name):
        return {key: base64.b64decode(value).decode() for key, value in self.get("secret", name).get("data", {}).items()}

    def put_secret(self, name, data):
        self.apply({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name}, "stringData": data})

    def volume(self, claim, path=None, storage_class=""):
        """The cluster has no provisioner, so each claim gets a folder of the node beforehand."""
        path = path or folder()
        self.volumes.append(f"{self.name}-{len(self.volumes)}")
        node = {"key": "kubernetes.io/hostname", "operator": "In", "values": ["node"]}
        self.apply({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": self.volumes[-1]}, "spec": {
            "capacity": {"storage": "8Gi"}, "accessModes": ["ReadWriteOnce"], "local": {"path": str(path)},
            "claimRef": {"namespace": self.name, "name": claim}, "storageClassName": storage_class,
            "nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [node]}]}}}})
        return path

    def claim(self, name, path=None):
        path = self.volume(name, path)
        self.apply({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": name},
                    "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}})
        return path

    def finished(self, pod):
        """The exit code and the log of a pod with one container."""
        until(lambda: self.get("pod", pod)["status"]["phase"] in ("Succeeded", "Failed"), what=f"the end of {pod}")
        return self.get("pod", pod)["status"]["containerStatuses"][0]["state"]["terminated"]["exitCode"], self.kubectl("logs", pod)

    def logs(self):
        return "".join(f"--- {pod}\n" + self.kubectl("logs", pod, "--all-containers", "--prefix", "--ignore-errors", check=False).stdout
                       for pod in self.kubectl("get", "pods", "-o", "name").split())

    def close(self):
        if "Terminating" not in run("kubectl", "get", "namespace", self.name, "--ignore-not-found"):
            self.kubectl("delete", "statefulsets,deployments,cronjobs,jobs,pods", "--all", "--wait=false")
        run("kubectl", "delete", "namespace", self.name, "--wait=false", "--ignore-not-found")
        run("kubectl", "delete", "pv", *self.volumes, "none", "--wait=false", "--ignore-not-found")


class Release(Namespace):
    """The release hsm in a namespace of its own. In its values, NAMESPACE stands for that. `prefix` begins its objects' names."""

    def __init__(self, *values, pods=1, name=None, prefix="hsm"):
        super().__init__(name)
        self.values = [SMALL, *values]
        self.chart, self.prefix = CHART, prefix
        self.disks = [self.volume(f"data-{prefix}-{number}") for number in range(pods)]

    def helm(self, *words, **options):
        return run("helm", "-n", self.name, *words, **options)

    def options(self, *values):
        """Those that give Helm these values on top of the release's own."""
        is_parent = (self.chart / "charts").exists()
        files = []
        for each in (*self.values, *values):
            files.append(folder() / "values.json")
            files[-1].write_text(json.dumps({"ferrohsm": each} if is_parent else each).replace("NAMESPACE", self.name))
        return [f"--values={file}" for file in files]

    def deploy(self, *values, wait=True, check=True, options=()):
        """Installs or upgrades."""
        result = self.helm("upgrade", "--install", "hsm", self.chart, f"--timeout={PATIENCE}s", *self.options(*values), *options,
                           *(["--wait"] if wait else []), check=False)
        assert not check or result.returncode == 0, result.stdout + result.stderr + self.logs()
        return result

    def refusal(self, *values):
        """What Helm says about values that must fail."""
        result = self.deploy(*values, check=False)
        assert result.returncode != 0, result.stdout
        return result.stdout + result.stderr

    def successor(self, *values):
        """Ends this release. Returns one in a new namespace, which has its seal and its PINs and is not installed yet."""
        other = Release(*values)
        for name in ("hsm-seal", "hsm-pins"):
            other.put_secret(name, self.secret(name))
        self.close()
        until(lambda: not self.get("pod", "hsm-0"), what="the pod's end")
        return other

    def back_up(self, job):
        self.kubectl("create", "job", job, f"--from=cronjob/{self.prefix}-backup")
        until(lambda: {"succeeded", "failed"} & self.get("job", job)["status"].keys(), what="the backup")
        assert self.get("job", job)["status"].get("succeeded") == 1, self.logs()

    def files_of(self, container):
        """The text of all that a container can read besides its image, with its environment."""
        mounts = r"awk '$2 !~ /^\/(proc|sys|dev|$)/ { print $2 }' /proc/mounts"
        return self.execute(container, "sh", "-c", f"(env; find $({mounts}) -type f -exec cat {{}} +) | strings")

    def execute(self, container, *command, pod="hsm-0", **options):
        return self.kubectl("exec", "-i", pod, "-c", container, "--", *command, **options)

    def kill(self, pod="hsm-0"):
        """SIGKILL for all its containers, as when its machine fails. The next pod has only the volume."""
        for container in self.containers(pod).values():
            run("ctr", "-n", "k8s.io", "tasks", "kill", "--all", "--signal=KILL", container.get("containerID", "").split("/")[-1],
                check=False)
        self.kubectl("delete", "pod", pod, "--grace-period=1")

    def tokens(self):
        return [token["label"] for token in json.loads(self.execute("daemon", "ferrohsm", "token", "list", "--json"))]

    def status(self):
        return (self.get("configmap", "hsm-status") or {}).get("data", {})

    def containers(self, pod="hsm-0"):
        status = (self.get("pod", pod) or {}).get("status", {})
        return {each["name"]: each for each in status.get("initContainerStatuses", []) + status.get("containerStatuses", [])}

    def is_ready(self, pod="hsm-0"):
        found = self.get("pod", pod)
        return bool(found) and "deletionTimestamp" not in found["metadata"] and any(
            each["type"] == "Ready" and each["status"] == "True" for each in found["status"].get("conditions", []))

    def await_ready(self, pod="hsm-0"):
        until(lambda: self.is_ready(pod), what=f"{pod} to be ready", details=self.logs)

    def init_failure(self):
        """What `kubectl describe` shows of the init container's failure."""
        def message():
            init = self.containers().get("init", {})
            ends = [init.get(state, {}).get("terminated", {}) for state in ("state", "lastState")]
            return next((end.get("message") for end in ends if end.get("exitCode")), None)
        return until(message, what="init to fail", details=self.logs)

    def client(self, account="api", pod=None):
        token = self.kubectl("create", "token", account, "--audience=ferrohsm").strip()
        address = self.get("pod", pod)["status"]["podIP"] if pod else self.get("service", self.prefix)["spec"]["clusterIP"]
        ca = self.get("configmap", f"{self.prefix}-ca")["data"]["ca.crt"]
        client = Client(address, f"{self.prefix}.{self.name}.svc", ca, token)
        until(client.is_reachable, what="the service to answer with this CA's certificate")
        return client


class Client:
    """Calls the service from the node, with a new connection each time. It checks the certificate, and repeats nothing."""

    def __init__(self, address, host, ca, token):
        self.address, self.host, self.token = address, host, token
        self.tls = ssl.create_default_context(cadata=ca)
        self.tls.verify_flags |= ssl.VERIFY_X509_STRICT

    def call(self, path, body=None):
        """The status and the body."""
        connection = http.client.HTTPConnection(self.host, 8443)
        connection.sock = self.tls.wrap_socket(socket.create_connection((self.address, 8443), 60), server_hostname=self.host)
        try:
            connection.request("GET" if body is None else "POST", path, body and json.dumps(body),
                               {"Authorization": "Bearer " + self.token, "Content-Type": "application/json"})
            answer = connection.getresponse()
            return answer.status, answer.read().decode()
        finally:
            connection.close()

    def is_reachable(self):
        try:
            return self.call("/health/live")[0] == 200
        except (ConnectionError, ssl.SSLCertVerificationError):
            return False

    def use(self, key, operation, **body):
        status, text = self.call(f"/api/v1/keys/{key}/{operation}", body)
        assert status == 200, f"{status} {text}"
        return json.loads(text)

    def sign(self):
        return self.use("shop-login", "sign", data="aGVsbG8=")["signature"]

    def sign_during(self, work):
        """Returns the number of signatures. None may fail."""
        count = 0
        with futures.ThreadPoolExecutor() as pool:
            job = pool.submit(work)
            while not futures.wait([job], 0.2).done:
                self.sign()
                count += 1
            job.result()
        return count

    def verifies(self, signature):
        return self.use("shop-login", "verify", data="aGVsbG8=", signature=signature)["valid"]
