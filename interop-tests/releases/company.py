# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""A company that has followed docs/start/release-signing.md, with one project on GitHub and one on GitLab."""
import json
import re
import shutil
import subprocess

import forge
import yaml
from service import APPROVERS, PROGRAM, SO, WAITS_FOR_APPROVAL, Service


class Company(Service):
    def start(self, signs="files,maven"):
        self.make_certificates()
        for name in APPROVERS:
            self.make_approver_key(name)
        for platform in "github", "gitlab":
            self.run("setup", "--name", "acme", "--url", self.url, "--approvers", ",".join(APPROVERS), "--public-keys", ".",
                     "--ci", f"{platform}:acme/app", "--ci-owner", "dev", "--signs", signs, "--out", platform)
        self.join_the_projects()
        self.env.update(FERROHSM_SOCKET=f"{self.folder}/daemon.sock")
        self.start_servers()
        self.approved("apply", "github/ferrohsm.json", *SO, "--pin", "env:PIN")
        self.run("key", "export", "release", "--out", "release.pem")
        self.approved("key", "export", "release-openpgp", "--format", "openpgp", "--user-id", "Acme <release@example.org>",
                      "--out", "release.asc", "--pin", "env:PIN")
        subprocess.run(["gpg", "--no-options", "--dearmor", "-o", "release.gpg", "release.asc"], cwd=self.folder, env=self.env, check=True)

    def join_the_projects(self):
        """The key sets are files, so that the service asks neither GitHub nor GitLab for them."""
        first, second = (json.loads((self.folder / name / "ferrohsm.json").read_text()) for name in ("github", "gitlab"))
        clients = first["tokens"]["acme"]["clients"]
        clients["gitlab"] = second["tokens"]["acme"]["clients"]["ci"]
        for client in clients.values():
            client["jwt"]["jwks"] = "jwks.json"
        (self.folder / "github/jwks.json").write_text(json.dumps(forge.key_set()))
        (self.folder / "github/ferrohsm.json").write_text(json.dumps(first))

    def start_servers(self):
        self.spawn("daemon", "--socket", "daemon.sock")
        self.wait_until_started(lambda: (self.folder / "daemon.sock").exists())
        self.env.update(FERROHSM_MODE="daemon")
        (self.folder / "app.token").write_text("none")
        self.serve(self.url)

    def approved(self, *words):
        done = self.attempt(*words)
        assert done.returncode == WAITS_FOR_APPROVAL, done
        self.approve(re.findall(r"(?i)request\S{0,2} ?([0-9a-f-]{36})", done.stdout + done.stderr)[-1])
        return self.run(*words)

    def approve_files(self, request, files):
        for person in APPROVERS[:2]:
            self.run("approval", "approve", request, "--key", f"{person}.key", "--passphrase", "env:PHRASE", "--yes", "--file", str(files))

    def open_requests(self):
        return self.run("approval", "list", "--json")

    def step(self, platform):
        return yaml.safe_load((self.folder / platform / "ci-step.yml").read_text())

    def check_out(self, workspace):
        """What `setup` says to commit."""
        shutil.copytree(PROGRAM.parent.parent / "share/doc/ferrohsm/ci", workspace / ".ferrohsm")
        for name in "release.pem", "release.asc", "ca.pem":
            shutil.copy(self.folder / name, workspace)
