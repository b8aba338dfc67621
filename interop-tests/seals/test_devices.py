# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Seals in a TPM and in another HSM."""
import re
import unittest
from pathlib import Path

import specification
from machine import MODULE, BareMachine, stop

MANUAL = Path(__file__).resolve().parents[2] / "docs/operate/seals.md"
SOFTHSM = "/usr/lib/softhsm/libsofthsm2.so"
SIGN_PCRS = """tpm2_createpolicy --policy-pcr -l sha256:7,11 -L policy && tpm2_flushcontext -l &&
    openssl dgst -sha256 -sign pcr.key -out "$(od -An -v -tx1 policy | tr -d ' \\n').sig" policy"""


class Tpm(unittest.TestCase):
    def setUp(self):
        self.machine = BareMachine(self)
        self.tcti = self.machine.env["TPM2TOOLS_TCTI"] = f"swtpm:path={self.machine.home}/tpm"
        self.tpm = self.boot()

    def boot(self):
        return self.machine.launch(
            "swtpm socket --tpm2 --tpmstate dir=. --server type=unixio,path=tpm --ctrl type=unixio,path=tpm.ctrl"
            " --flags not-need-init,startup-clear --log file=bus.log,level=20",
            lambda: all((self.machine.home / name).exists() for name in ("tpm", "tpm.ctrl")))

    def assert_key_never_crossed_the_bus(self):
        self.machine.run("ferrohsm backup create backup")
        _, wrapped_key, wrapped_root = specification.seals(specification.entry_in(self.machine.home / "backup"))["chip"]
        bus = bytes.fromhex("".join(re.findall(r"(?m)^ *((?:[0-9A-F]{2} )+)$", self.machine.read("bus.log"))))
        self.assertTrue(wrapped_key[-64:] in bus)
        self.assertFalse(any(specification.is_key_of(wrapped_root, bus[at:at + 32]) for at in range(len(bus))))

    def test_a_tpm_opens_the_store_after_a_reboot_but_not_after_it_is_cleared(self):
        run = self.machine.run
        self.machine.configure("chip", type="tpm", tcti=self.tcti)
        run("ferrohsm seal add chip && ferrohsm seal rotate-root --yes")
        run("ferrohsm seal remove default --yes", 8, "with only a TPM")
        run("rm .config/ferrohsm/seal.key")
        stop(self.tpm)
        self.boot()
        self.assert_key_never_crossed_the_bus()
        run("tpm2_clear && ferrohsm seal status", 13, "has been cleared")

    def test_after_an_update_a_tpm_needs_a_signature_for_the_new_pcr_values(self):
        run = self.machine.run
        run("openssl genrsa -out pcr.key 2048 && openssl rsa -in pcr.key -pubout -out pcr.pem && " + SIGN_PCRS)
        self.machine.configure("chip", type="tpm", tcti=self.tcti, pcrs="sha256:7,11", policy_key_file="pcr.pem", signature_folder=".")
        run("ferrohsm seal add chip", 8, "protect nothing")
        run("openssl genrsa -out pcr.key 2048 && openssl rsa -in pcr.key -pubout -out pcr.pem")
        run(f"tpm2_pcrextend 7:sha256={'1' * 64} && " + SIGN_PCRS)
        run("ferrohsm seal add chip", says="nothing was measured into PCR 11")
        run("ferrohsm seal status && rm .config/ferrohsm/seal.key", says="nothing was measured into PCR 11")
        run(f"tpm2_pcrextend 11:sha256={'1' * 64} && ferrohsm seal status", 13, "are not signed")
        run(SIGN_PCRS)
        self.assert_key_never_crossed_the_bus()
        run("openssl genrsa -out pcr.key 2048 && openssl rsa -in pcr.key -pubout -out pcr.pem && " + SIGN_PCRS)
        run("ferrohsm seal status", 13, "tpm2_unseal failed")
        self.machine.configure("chip", type="tpm", tcti=self.tcti)
        run("ferrohsm seal status", 13, "tpm2_unseal failed")
        self.assertEqual("", run("tpm2_getcap handles-saved-session; tpm2_getcap handles-loaded-session"))

    def follow_the_manual(self, bank, digits):
        run = self.machine.run
        section = MANUAL.read_text().split("### tpm\n")[1].split("\n### ")[0].replace("sha256:", f"{bank}:")
        settings, create_key, sign = re.findall(r"(?s)```\w[^\n]*\n(.*?)```", section)
        for pcr in (0, 2, 4, 7, 8, 9, 14, 15):
            run(f"tpm2_pcrextend {pcr}:{bank}={pcr:0{digits}}")
        run(f"set -e\n{create_key}{sign}")
        self.machine.configure("chip", tcti=self.tcti, **dict(line.split(" = ") for line in settings.splitlines()))
        init, add = re.findall(r"`(ferrohsm seal [^`]+)`", section)
        run(f"{init} && {add.replace('NAME', 'chip')}")
        self.assertNotIn("Warning", run("ferrohsm seal status", says="is unsealed"))
        run(f"tpm2_pcrextend 15:{bank}={1:0{digits}} && ferrohsm seal status", 13, "are not signed")
        run(f"set -e\n{sign}ferrohsm seal status", says="is unsealed")

    def test_the_manuals_pcr_list_opens_the_store_only_with_signed_values(self):
        self.follow_the_manual("sha256", 64)

    def test_the_manuals_pcr_list_also_works_in_the_sha384_bank(self):
        self.follow_the_manual("sha384", 96)

    def test_a_machine_without_the_tpms_settings_is_warned_that_it_will_not_unseal_itself(self):
        run = self.machine.run
        shares = "--secret file:A --secret file:B"
        warning = "stays sealed after a restart"
        run("ferrohsm seal init paper --threshold 2 --share A --share B")
        self.assertNotIn(warning, run(f"ferrohsm seal status {shares}"))
        self.machine.configure("chip", type="tpm", tcti=self.tcti)
        self.assertNotIn(warning, run(f"ferrohsm seal add chip {shares} && ferrohsm seal status"))
        run(f"rm chip.conf && ferrohsm seal status {shares}", says=warning)
        run(f"ferrohsm doctor {shares}", says=warning)


class OtherHsm(unittest.TestCase):
    def test_softhsm_opens_the_store_and_sees_a_wrong_pin_only_once(self):
        machine = BareMachine(self)
        run = machine.run
        machine.write("softhsm", f"directories.tokendir = {machine.home}/tokens\n")
        variable = f"SOFTHSM2_CONF={machine.home}/softhsm"
        tool = f"{variable} pkcs11-tool --module {SOFTHSM} --token-label root"
        run(f"mkdir tokens && {variable} softhsm2-util --init-token --free --label root --pin 1234 --so-pin 4321")
        run(f"{tool} --pin 1234 --keygen --key-type aes:32 --sensitive --label seal && echo 1234 >pin")
        hsm = dict(type="pkcs11", token="root", key="seal", pin_file="pin", environment=variable)
        machine.configure("hsm", **hsm, module="renamed.so")
        run(f"cp '{MODULE}' renamed.so && ferrohsm seal init hsm", 13, "FerroHSM's own library")
        machine.configure("hsm", **hsm, module=SOFTHSM)
        run("ferrohsm seal init hsm")
        self.addCleanup(run, "ferrohsm daemon --stop")
        for mode in ("embedded", "auto"):
            run(f"FERROHSM_MODE={mode} pkcs11-tool --module '{MODULE}' -L", says="uninitialized")
        run("ferrohsm daemon --stop", says="Stopped")

        run("echo 9999 >pin; ferrohsm seal status", 13, "refused the PIN")
        run(f"{tool} -L", says="PIN count low")
        run(f"{tool} --pin 1234 -O && ferrohsm seal status", 13, "refused the PIN")
        self.assertNotIn("PIN count low", run(f"{tool} -L"))
        run("echo 1234 >pin; ferrohsm seal rotate hsm && ferrohsm seal rotate-root --yes")
        run(f"{tool} --pin 1234 --delete-object --type secrkey --label seal && ferrohsm seal status", 13, "no AES key has this label")
