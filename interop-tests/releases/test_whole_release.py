# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""A release of every kind of file, whose approvers compare each request with copies of their own."""
import json
import os
import re
import shlex
import shutil
import struct
import subprocess
import tempfile
import unittest
import zipfile
from pathlib import Path

import forge
import registry
from company import Company
from service import APPROVERS, PROGRAM

REQUESTS = r"/requests/([0-9a-f,-]{36,})"
COMPARED = "I compared the data: it matches."
MAVEN = "maven/org/example/app/1.2.0/app-1.2.0"
SUITE = "apt/dists/stable"
PROGRAMS = {"key": "release", "public": "release.pem", "format": "authenticode", "certificate": "chain.pem", "description": "Acme"}
JARS = {"key": "release", "public": "release.pem", "format": "jar", "certificate": "chain.pem"}
OPENPGP = {"key": "release-openpgp", "public": "release.asc", "format": "openpgp"}
COSIGN = "cosign sign --yes --key hashivault://release --use-signing-config=false --tlog-upload=false"
# The time is part of what is signed, so a tag can be compared only if everybody gives it the same time: that of its commit.
TAG = 'GIT_COMMITTER_DATE=$(git -C source log -1 --format=%cI) git -C source -c gpg.program=ferrohsm-gpg tag -m "Release 1.2.0" v1.2.0'
BUILD = """
mkdir -p deb/DEBIAN apt/conf dist
printf '%s\\n' 'Package: app' 'Version: 1.2.0' 'Architecture: all' 'Maintainer: Acme <release@example.org>' 'Section: misc' \\
    'Priority: optional' 'Description: app' >deb/DEBIAN/control
dpkg-deb --build deb app.deb
printf '%s\\n' 'Codename: stable' 'Architectures: amd64' 'Components: main' >apt/conf/distributions
reprepro -b apt --outdir "$PWD/dist/apt" includedeb stable app.deb
printf '%s\\n' 'Name: app' 'Version: 1.2.0' 'Release: 1' 'Summary: app' 'License: MIT' 'BuildArch: noarch' %description %files >app.spec
rpmbuild --quiet -bb --define "_topdir $PWD/rpm" --define "_dbpath $PWD/rpm/db" app.spec
cp rpm/RPMS/noarch/*.rpm dist/app.rpm
git init -q source
git -C source config user.name Acme
git -C source config user.email release@example.org
git -C source commit -q --allow-empty -m Begin
"""


def setUpModule():
    global company, images
    folder = tempfile.TemporaryDirectory(prefix="ferrohsm-release.")
    unittest.addModuleCleanup(folder.cleanup)
    company = Company(Path(folder.name))
    unittest.addModuleCleanup(company.stop)
    company.start(signs="files,windows,apt,rpm,maven,git")
    images = registry.start(company)


class WholeRelease(unittest.TestCase):
    def setUp(self):
        self.workspace, self.copies = (Path(tempfile.mkdtemp(dir=company.folder)) for _ in range(2))
        for folder in self.workspace, self.copies:
            self.addCleanup(shutil.rmtree, folder)
        (self.workspace / "dist").mkdir()
        company.check_out(self.workspace)
        credential = forge.jwt(forge.gitlab_claims(company.url))
        for file in self.workspace / "job.jwt", company.folder / "app.token":
            file.write_text(credential)
        ca = str(company.ca_file)
        # The job has neither the store nor a PIN. TUF_MIRROR keeps cosign from fetching the trust root of the public Sigstore.
        self.env = {
            "PATH": f"{PROGRAM.parent}:{forge.TOOLS}/cosign/bin:{os.environ['PATH']}", "HOME": str(self.workspace), "LC_ALL": "C.UTF-8",
            "FERROHSM_CREDENTIAL_FILE": f"{self.workspace}/job.jwt", "FERROHSM_CA_FILE": ca, "FERROHSM_JAVA_OPTIONS": "-Xmx128m",
            "FERROHSM_GPG_OPTIONS": f"--server {company.url} --public {self.workspace}/release.asc",
            "VAULT_ADDR": company.url, "VAULT_TOKEN": credential, "VAULT_CACERT": ca, "TUF_MIRROR": f"http://{images}",
            "PHRASE": company.env["PHRASE"]}
        self.sh("""
            echo 'extendedKeyUsage = codeSigning' >purpose
            openssl x509 -new -force_pubkey release.pem -subj /CN=Acme -extfile purpose -CA ca.pem -CAkey ../ca.key -out chain.pem
            for name in ca chain; do
                keytool -importcert -noprompt -alias $name -file $name.pem -keystore trust.p12 -storepass public
            done""")

    def attempt(self, script, folder=None):
        return subprocess.run(["bash", "-eo", "pipefail", "-c", script], cwd=folder or self.workspace, env=self.env,
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)

    def sh(self, script, folder=None):
        done = self.attempt(script, folder)
        self.assertEqual(0, done.returncode, f"{script}\n{done.stdout}")
        return done.stdout

    def start(self, script):
        job = forge.Job(self.workspace)
        job.env = self.env
        job.spawn("bash", "-ec", script)
        self.addCleanup(job.close)
        return job

    def sign_all(self, *steps):
        (self.workspace / "signing.json").write_text(json.dumps({"ferrohsm-signing": 1, "sign": steps}))
        return self.start(f"ferrohsm key sign-all signing.json --server {company.url} --wait")

    def requests_of(self, jobs):
        return [each for job in jobs for each in job.until(REQUESTS)[1].split(",")]

    def request_of_git(self, job):
        """git hides what its signing program prints, so the request is looked up in the service."""
        def found():
            return [each["id"] for each in read("requests")["items"] if each["state"] == "pending" and "git tag" in each["description"]]

        company.wait_until_started(found, job.process)
        return found()[0]

    def assert_succeed(self, jobs):
        for job in jobs:
            self.assertEqual(0, job.end(), job.log)

    def refused(self, script):
        """The request of a tool that cannot wait."""
        done = self.attempt(script)
        self.assertNotEqual(0, done.returncode, done.stdout)
        self.assertRegex(done.stdout, REQUESTS)
        return re.search(REQUESTS, done.stdout)[1][:36]

    def vote(self, requests, options, person):
        link = shlex.quote(f"{company.url}/#/requests/{','.join(requests)}")
        return self.attempt(f"ferrohsm approval approve {link} --yes --key ../{person}.key --passphrase env:PHRASE {options}", self.copies)

    def sitting(self, jobs, options):
        """Two approvers each run one command for the requests of all jobs, which must then succeed. Returns those requests."""
        requests = self.requests_of(jobs)
        self.approve(requests, options)
        self.assert_succeed(jobs)
        return requests

    def approve(self, requests, options):
        for person in APPROVERS[:2]:
            done = self.vote(requests, options, person)
            self.assertEqual(0, done.returncode, done.stdout)

    def assert_differs(self, requests, options):
        done = self.vote(requests, options, "ann")
        self.assertEqual(10, done.returncode, done.stdout)
        self.assertIn("does NOT match", done.stdout)

    def assert_program_verifies(self, file):
        self.assertIn("Signature verification: ok", self.sh(f"osslsigncode verify -CAfile ca.pem {file}"))

    def assert_jar_verifies(self, file):
        self.assertIn("jar verified", self.sh(f"jarsigner -verify -strict -keystore trust.p12 -storepass public {file}"))

    def assert_image_verifies(self, image, options=""):
        self.sh(f"cosign verify --key release.pem --insecure-ignore-tlog {options} {image}")

    def build(self):
        self.sh(BUILD)
        write_program(self.workspace / "dist/app.exe")
        (self.workspace / "dist" / MAVEN).parent.mkdir(parents=True)
        (self.workspace / f"dist/{MAVEN}.pom").write_text("<project><artifactId>app</artifactId></project>\n")
        for suffix in "", "-sources", "-javadoc":
            with zipfile.ZipFile(self.workspace / f"dist/{MAVEN}{suffix}.jar", "w") as jar:
                jar.writestr("Main.class", os.urandom(30_000))

    def test_a_whole_release_takes_two_sittings_with_every_file_compared(self):
        self.build()
        image = registry.push(images, "acme/app")
        self.sh(f"cp -r {self.workspace}/dist {self.workspace}/source .; {TAG} -a; git -C source cat-file tag v1.2.0 >tag", self.copies)

        # The first sitting has all that can be signed as it was built. cosign cannot wait, so it is run again after the votes.
        jobs = [
            self.sign_all({**PROGRAMS, "files": "dist/app.exe"}, {**JARS, "files": f"dist/{MAVEN}.jar"},
                          {**OPENPGP, "files": f"dist/{SUITE}/Release", "out": f"dist/{SUITE}/Release.gpg"},
                          {**OPENPGP, "files": f"dist/{SUITE}/Release", "out": f"dist/{SUITE}/InRelease", "format": "openpgp-clear"}),
            self.start("rpmsign --addsign --define \"__gpg $(command -v ferrohsm-gpg)\" --define '_gpg_name release-openpgp' dist/app.rpm")]
        tagging = self.start(f"{TAG} -u release-openpgp")
        first = [*self.requests_of(jobs), self.request_of_git(tagging), self.refused(f"{COSIGN} {image}")]
        self.assert_differs(first, "--file dist --file dist/app.rpm --file tag")
        self.approve(first, f"--file dist --file dist/app.rpm --file tag --image {image}")
        self.assert_succeed([*jobs, tagging])
        self.sh(f"{COSIGN} {image}")

        # The second has what covers signed files. Approvers fetch those, and look in the log whether they are what was approved.
        signed = ["app.exe", f"{MAVEN}.jar"]
        for name in *signed, "app.rpm":
            shutil.copy(self.workspace / "dist" / name, self.copies / "dist" / name)
        for name in signed:
            self.assertIn("approved by ann", company.run("audit", "show", "--signed", str(self.copies / "dist" / name)))
        for folder in self.workspace, self.copies:
            self.sh(f"cd dist; sha256sum app.rpm {' '.join(signed)} >SHA256SUMS", folder)
        second = self.sitting([self.sign_all({**OPENPGP, "files": ["dist/maven/**/*.jar", "dist/maven/**/*.pom"]},
                                             {"key": "release", "public": "release.pem", "files": "dist/SHA256SUMS"})], "--file dist")

        self.assertEqual((7, 2), (len(set(first)), len(set(second))))
        for request in *first, *second:
            self.assertEqual([COMPARED] * 2, [vote["comment"] for vote in read(f"requests/{request}")["votes"]])
        self.assert_program_verifies("dist/app.exe")
        self.assert_jar_verifies(f"dist/{MAVEN}.jar")
        self.assert_image_verifies(image)
        self.sh(f"""
            for file in dist/{MAVEN}{{.pom,.jar,-sources.jar,-javadoc.jar}}; do gpgv --keyring ../release.gpg $file.asc $file; done
            gpgv --keyring ../release.gpg dist/{SUITE}/Release.gpg dist/{SUITE}/Release
            openssl dgst -sha256 -verify release.pem -signature dist/SHA256SUMS.sig dist/SHA256SUMS
            (cd dist; sha256sum --check SHA256SUMS)
            gpg --no-autostart --import release.asc
            git -C source verify-tag v1.2.0
            rpm --dbpath "$PWD/rpm/db" --import release.asc
            rpm --dbpath "$PWD/rpm/db" --checksig dist/app.rpm | grep 'digests signatures OK'
            mkdir -p user/lists/partial user/none
            echo "deb [arch=amd64 signed-by=$PWD/release.asc] file:$PWD/dist/apt stable main" >user/sources.list
            apt-get --error-on=any update -o Dir::Etc::SourceList="$PWD/user/sources.list" -o Dir::Etc::SourceParts="$PWD/user/none" \\
                -o Dir::State::Lists="$PWD/user/lists" -o Dir::Cache="$PWD/user" -o APT::Sandbox::User="$(id -un)" -o Debug::NoLocking=1
            ls user/lists/*InRelease""")

    def test_cosigns_requests_match_the_image_unless_they_have_annotations(self):
        for number, options in enumerate(["--new-bundle-format=false", "--new-bundle-format=true"]):
            image = registry.push(images, f"acme/part{number}")
            self.assert_differs([self.refused(f"{COSIGN} {options} -a stage=production {image}")], f"--image {image}")
            self.approve([self.refused(f"{COSIGN} {options} {image}")], f"--image {image}")
            self.sh(f"{COSIGN} {options} {image}")
            self.assert_image_verifies(image, options)

    def test_jsigns_request_matches_the_program(self):
        write_program(self.workspace / "app.exe")
        shutil.copy(self.workspace / "app.exe", self.copies)
        jsign = (f"java -Djavax.net.ssl.trustStore=trust.p12 -Djavax.net.ssl.trustStorePassword=public -jar '{forge.TOOLS}/jsign.jar'"
                 " --storetype HASHICORPVAULT --keystore $VAULT_ADDR/v1/transit --storepass file:job.jwt --alias release:1"
                 " --certfile chain.pem app.exe")
        self.approve([self.refused(jsign)], "--file app.exe")
        self.sh(jsign)
        self.assert_program_verifies("app.exe")

    def test_200_programs_are_signed_and_compared_in_a_heap_of_128_mib(self):
        for number in range(200):
            write_program(self.workspace / f"dist/part{number}.dll", 1 << 20)
        shutil.copytree(self.workspace / "dist", self.copies / "dist")
        self.assertEqual(1, len(self.sitting([self.sign_all({**PROGRAMS, "files": "dist/*.dll"})], "--file dist")))
        for number in range(200):
            self.assert_program_verifies(f"dist/part{number}.dll")

    def test_a_program_of_2_gib_is_signed_and_compared_in_a_heap_of_128_mib(self):
        write_program(self.workspace / "dist/setup.exe", 2 << 30)
        self.sh(f"cp -r {self.workspace}/dist .", self.copies)
        self.sitting([self.sign_all({**PROGRAMS, "files": "dist/setup.exe"})], "--file dist")
        self.assert_program_verifies("dist/setup.exe")

    def test_a_jar_of_2_gib_is_signed_and_compared_in_a_heap_of_128_mib(self):
        with zipfile.ZipFile(self.workspace / "dist/data.jar", "w") as jar, jar.open("data", "w", force_zip64=True) as entry:
            for _ in range(2048):
                entry.write(os.urandom(32).ljust(1 << 20))
        self.sh(f"cp -r {self.workspace}/dist .", self.copies)
        self.sitting([self.sign_all({**JARS, "files": "dist/data.jar"})], "--file dist")
        self.assert_jar_verifies("dist/data.jar")


def read(path):
    """What the service tells the job."""
    return json.loads(company.call(company.url, "GET", f"/api/v1/{path}")[1])


def write_program(file, size=4096):
    """The headers of a 64-bit executable (PE/COFF specification, sections 3.1 to 3.4), and data after them, as an installer has."""
    headers = bytearray(512)
    struct.pack_into("<2s58xI4sH14xHHH30xII16xII44xI", headers, 0, b"MZ", 64, b"PE", 0x8664, 240, 0x22, 0x20B, 4096, 512, 4096, 512, 16)
    with file.open("wb") as out:
        out.write(headers)
        out.seek(size - 32)
        out.write(os.urandom(32))
