# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""The step that `setup` writes, from the job's start to signatures that other programs accept."""
import os
import select
import shutil
import signal
import socket
import socketserver
import subprocess
import tempfile
import threading
import unittest
import zipfile
from pathlib import Path

import forge
from company import Company

OPENPGP = {"key": "release-openpgp", "public-key": "release.asc"}
MAVEN = {**OPENPGP, "format": "openpgp", "directory": "staging", "files": "**/*.jar\n**/*.pom\n"}


def setUpModule():
    global company
    folder = tempfile.TemporaryDirectory(prefix="ferrohsm-releases.")
    unittest.addModuleCleanup(folder.cleanup)
    company = Company(Path(folder.name))
    unittest.addModuleCleanup(company.stop)
    company.start()


class Release(unittest.TestCase):
    def setUp(self):
        self.workspace = Path(tempfile.mkdtemp(dir=company.folder))
        company.check_out(self.workspace)
        (self.workspace / "SHA256SUMS").write_text(f"{os.urandom(32).hex()}  app.tar\n")
        self.staging = self.workspace / "staging"
        for number in range(10):
            stem = self.staging / f"org/example/part{number}/1.2.0/part{number}-1.2.0"
            stem.parent.mkdir(parents=True)
            Path(f"{stem}.pom").write_text(f"<project><artifactId>part{number}</artifactId></project>\n")
            with zipfile.ZipFile(f"{stem}.jar", "w") as jar:
                jar.writestr("Main.class", os.urandom(30_011 * number))
        self.artifacts = sorted([*self.staging.rglob("*.jar"), *self.staging.rglob("*.pom")])

    def github(self, inputs=None, **options):
        step = company.step("github")["steps"][-1]
        step["with"].update(inputs or {}, **{"ca-file": "ca.pem"})
        return self.closed(forge.GitHubJob(self.workspace, step, **options))

    def gitlab(self, inputs=None, component=None, **options):
        [include] = company.step("gitlab")["include"]
        inputs = {**include["inputs"], "ca-file": "ca.pem", **(inputs or {})}
        return self.closed(forge.GitLabJob(self.workspace, component or self.workspace / include["local"], inputs, **options))

    def closed(self, job):
        self.addCleanup(job.close)
        return job

    def tool(self, *words):
        done = subprocess.run(words, cwd=self.workspace, env=company.env, capture_output=True, text=True, check=False)
        self.assertEqual(0, done.returncode, done)
        return done.stdout

    def signatures(self):
        return sorted([*self.staging.rglob("*.asc"), *self.workspace.glob("*.sig")])

    def assert_fails(self, job, words):
        self.assertEqual(1, job.end(), job.log)
        self.assertIn(words, job.log)
        self.assertEqual([], self.signatures())

    def assert_signs_the_artifacts(self, job):
        company.approve_files(job.request(), self.staging)
        self.assertEqual(0, job.end(), job.log)
        self.assertEqual(20, len(self.signatures()))
        for file in self.artifacts:
            self.tool("gpg", "--no-autostart", "--no-default-keyring", "--keyring", company.folder / "release.gpg",
                      "--verify", f"{file}.asc", file)

    def assert_notices_a_change(self, job):
        request = job.request()
        os.killpg(job.process.pid, signal.SIGSTOP)
        company.approve_files(request, self.staging)
        self.artifacts[-1].write_text("<project/>")
        os.killpg(job.process.pid, signal.SIGCONT)
        self.assert_fails(job, f"{self.artifacts[-1].name} has changed")

    def test_the_action_signs_20_maven_artifacts_after_one_round_of_votes(self):
        job = self.github(MAVEN)
        self.assert_signs_the_artifacts(job)
        self.assertEqual([str(file) for file in self.signatures()], job.values("GITHUB_OUTPUT")["signatures"].split("\n"))

    def test_the_component_signs_20_maven_artifacts_for_a_tag(self):
        job = self.gitlab(MAVEN)
        self.assert_signs_the_artifacts(job)
        self.assertEqual(0, job.clean_up(), job.log)
        self.assertEqual([], list(self.workspace.glob(".ferrohsm-*")))

    def test_the_action_leaves_no_signature_if_a_file_has_changed_after_the_votes(self):
        self.assert_notices_a_change(self.github(MAVEN))

    def test_the_component_leaves_no_signature_if_a_file_has_changed_after_the_votes(self):
        self.assert_notices_a_change(self.gitlab(MAVEN))

    def test_the_action_renews_its_jwt_and_sits_out_a_restart_for_a_subject_with_ids(self):
        job = self.github(claims={"sub": "repo:acme@123/app@456:environment:release"}, lifetime=8)
        request = job.request()
        company.stop()
        while job.issued.acquire(blocking=False):
            pass
        self.assertTrue(job.issued.acquire(timeout=300))
        company.start_servers()
        company.approve_files(request, self.workspace / "SHA256SUMS")
        self.assertEqual(0, job.end(), job.log)
        self.tool("openssl", "dgst", "-sha256", "-verify", "release.pem", "-signature", "SHA256SUMS.sig", "SHA256SUMS")

    def test_a_job_that_is_cancelled_or_killed_withdraws_its_request(self):
        for start, how in (self.github, signal.SIGINT), (self.github, signal.SIGKILL), (self.gitlab, signal.SIGKILL):
            job = start()
            request = job.request()
            os.killpg(job.process.pid, how)
            self.assertNotEqual(0, job.end())
            self.assertEqual(how == signal.SIGKILL, request in company.open_requests())
            self.assertEqual(0, job.clean_up(), job.log)
            self.assertEqual(1, job.log.count(f"Withdrew the request {request}"), job.log)

    def test_the_component_withdraws_its_request_before_its_jwt_expires(self):
        job = self.gitlab(lifetime=30)
        request = job.request()
        self.assert_fails(job, "longer timeout")
        self.assertNotIn(request, company.open_requests())

    def test_a_denial_ends_the_job(self):
        job = self.github()
        company.vote("deny", job.request(), "ann")
        self.assert_fails(job, "denied")

    def test_another_repository_or_branch_is_refused_with_the_claim(self):
        job = self.github(claims={"sub": "repo:acme/app2:environment:release", "repository": "acme/app2"})
        self.assert_fails(job, "claim repository does not match")
        self.assertIn('"repository":"acme/app2"', job.log)
        job = self.gitlab(ref="v2", ref_type="branch")
        self.assert_fails(job, "claim sub")
        self.assertIn("ref_type:branch:ref:v2", job.log)

    def test_the_component_fetches_its_code_from_a_mirror(self):
        mirror = shutil.move(self.workspace / ".ferrohsm", f"{self.workspace}.mirror")
        script = "cd $0; git init -q; git add .; git -c user.name=a -c user.email=a@example.org commit -qm a; git rev-parse @"
        commit = self.tool("sh", "-ec", script, mirror)
        inputs = {**OPENPGP, "repository": f"file://{mirror}", "commit": commit.strip(), "format": "openpgp-clear", "output": "signed"}
        job = self.gitlab(inputs, Path(mirror, "templates/sign.yml"))
        company.approve_files(job.request(), self.workspace / "SHA256SUMS")
        self.assertEqual(0, job.end(), job.log)
        text = self.tool("gpgv", "--keyring", company.folder / "release.gpg", "--output", "-", "signed")
        self.assertEqual((self.workspace / "SHA256SUMS").read_text(), text)

    def test_the_action_goes_through_the_runners_proxy(self):
        tunnels, port = [], int(company.url.rsplit(":", 1)[1])

        class Tunnel(socketserver.BaseRequestHandler):
            def handle(self):
                tunnels.append(self.request.recv(4096).split()[:2])
                with socket.create_connection(("127.0.0.1", port)) as service:
                    self.request.sendall(b"HTTP/1.1 200 OK\r\n\r\n")
                    other = {self.request: service, service: self.request}
                    while data := (ready := select.select(other, [], [])[0][0]).recv(65536):
                        other[ready].sendall(data)

        with socketserver.ThreadingTCPServer(("127.0.0.1", 0), Tunnel) as proxy:
            threading.Thread(target=proxy.serve_forever, daemon=True).start()
            job = self.github(env={"https_proxy": f"http://127.0.0.1:{proxy.server_address[1]}"})
            company.approve(job.request())
            self.assertEqual(0, job.end(), job.log)
            proxy.shutdown()
        self.assertEqual([b"CONNECT", f"localhost:{port}".encode()], tunnels[0])
