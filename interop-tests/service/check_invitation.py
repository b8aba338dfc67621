# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""An officer at a terminal invites people, who join in Chromium with virtual passkeys. Screenshots go to target/service/pages."""
import json
import re

from playwright.sync_api import sync_playwright

from browser import Browser, press
from machine import NEEDS_APPROVAL, SO, Machine
from terminal import FINGERPRINT, Terminal


def see(page, text, picture=None):
    browser.see(page, text)
    if picture:
        browser.photograph(page, picture)


def await_sign_in(page):
    page.get_by_role("button", name="Sign out").wait_for()


def fingerprint(page):
    return " ".join(page.locator("code.fingerprint").inner_text().split())


def invite_with_both_keys():
    officer = Terminal(machine.start, f"ferrohsm approver invite ann --group release {SO}")
    link = officer.shows(r"http\S+\s")
    ann = browser.open(link)
    see(ann, "Create a passkey", "invitation")
    press(ann, "Create a passkey")
    see(ann, "Read this fingerprint", "invitation-fingerprint")

    latecomer = browser.open(link)
    see(latecomer, "from another browser", "invitation-taken")
    assert not latecomer.locator("code.fingerprint").count()
    latecomer.close()

    officer.answer("fingerprint of ann's passkey", "yes")
    officer.shows("six groups of four")
    laptop = Terminal(machine.start, f"ferrohsm approver join '{link}' --passphrase env:PASSPHRASE")
    spoken = laptop.shows(FINGERPRINT)
    ann.reload()
    officer.answer("fingerprint of ann's passkey", fingerprint(ann))
    officer.answer("fingerprint of ann's key file", spoken)
    officer.shows("ann is enrolled")
    laptop.shows("Your key is enrolled")
    assert (officer.process.wait(), laptop.process.wait()) == (0, 0)
    see(ann, "Your passkey is enrolled", "invitation-enrolled")
    press(ann, "Continue")
    await_sign_in(ann)
    return ann


def invite_under_a_policy(name, options):
    """The person closes the invitation before it is approved, and is signed in when they come back."""
    command = f"ferrohsm approver invite {name} {options} {SO}"
    page = browser.open(json.loads(machine.sh(f"{command} --json || test $? = {NEEDS_APPROVAL}"))["link"])
    press(page, "Create a passkey")
    request = re.search(r"[0-9a-f-]{36}", machine.sh(f"{command} --fingerprint '{fingerprint(page)}'", NEEDS_APPROVAL))[0]
    see(page, "fingerprint is confirmed")
    page.goto(url)
    see(page, "Sign in with passkey")
    print(machine.sh(f"ferrohsm approval approve '{url}/#/requests/{request}' --key officer.key --passphrase env:PASSPHRASE --yes"))
    print(machine.sh(command))
    page.reload()
    await_sign_in(page)
    return page


def approve_a_release(ann, bob):
    ci.post(url + "/api/v1/keys", json={"label": "release", "type": "ec:P-256", "tags": ["release"]}).raise_for_status()
    waiting = ci.post(url + "/api/v1/keys/release/sign", json={"data": "AQID"}).json()
    other_tab = ann.context.new_page()
    other_tab.goto(waiting["page"])
    see(other_tab, "Approve with passkey")
    press(other_tab, "Sign out")
    see(ann, "Sign in with passkey")
    ann.bring_to_front()
    ann.goto(waiting["page"])
    see(ann, "Sign in to review this request", "sign-in-passkey")
    press(ann, "Sign in with passkey")
    see(other_tab, "Approve with passkey")
    assert ci.get(f"{url}/api/v1/requests/{waiting['request']}").json()["votes"] == []
    bob.goto(waiting["page"])
    for page in ann, bob:
        press(page, "Approve with passkey")
        see(page, "Your vote has been recorded")
    assert ci.get(url + waiting["result"]).json()["signature"]
    assert ann.context.cookies() == []


def remove(name, page):
    machine.approved(f"ferrohsm approver remove {name} --person {SO}")
    page.reload()
    press(page, "Sign in with passkey")
    see(page, "has been removed", "sign-in-removed")


def start_a_token_from_a_file():
    """Its first people vote on their own admission, from the commands with which they join."""
    (machine.home / "acme-policy.json").write_text(json.dumps({
        "ferrohsm-policy": 3, "version": 1, "default": "allow", "administration": {"approvals": [{"group": "admins", "count": 2}]}}))
    (machine.home / "acme.json").write_text(json.dumps({"ferrohsm-apply": 1, "tokens": {"acme": {"policy": "acme-policy.json", "people": {
        "cleo": {"groups": ["admins"]}, "dan": {"groups": ["admins"]}, "eva": {"allow": ["audit"]}}}}}))
    officer = Terminal(machine.start, f"ferrohsm apply acme.json --wait {SO} --pin env:PIN")
    links = [officer.shows(r"http\S+/invitation/\S+\s") for _ in range(3)]
    eva = browser.open(links[2])
    press(eva, "Create a passkey")
    officer.answer("fingerprint of eva's passkey", fingerprint(eva))
    laptops = []
    for name, link in zip(("cleo", "dan"), links[:2], strict=True):
        laptops.append(Terminal(machine.start, f"ferrohsm approver join '{link}' --passphrase env:PASSPHRASE"))
        officer.answer(f"fingerprint of {name}'s key file", laptops[-1].shows(FINGERPRINT))
    for laptop in laptops:
        laptop.shows("first change needs your vote")
        laptop.answer("Type yes", "yes")
        laptop.shows(r"Request \S+ is .*\n")
    assert [each.process.wait() for each in (*laptops, officer)] == [0, 0, 0]
    see(eva, "Your passkey is enrolled")
    press(eva, "Continue")
    press(eva, "Audit")
    see(eva, "cleo")
    print(machine.sh(f"ferrohsm apply acme.json {SO}"))


with Machine() as machine, sync_playwright() as playwright:
    browser = Browser(playwright)
    machine.daemon()
    url = machine.serve("http", "--socket", machine.socket).url
    with open(machine.env["FERROHSM_CONF"], "a") as settings:
        settings.write(f"serve.url = {url}\ndaemon.socket = {machine.socket}\n")
    ci = machine.http(machine.client("ci"))
    first = invite_with_both_keys()
    machine.govern(approvals=[{"group": "release", "count": 2}], passkeys="allow")
    approve_a_release(first, invite_under_a_policy("bob", "--group release"))
    auditor = invite_under_a_policy("ida", "--allow audit")
    press(auditor, "Audit")
    see(auditor, "approved", "auditor")
    remove("ann", first)
    first.goto(f"{url}/#/invitation/fhsi_0_ann_{'0' * 64}")
    see(first, "This link does not work", "invitation-unknown")
    print(machine.sh("ferrohsm approver list; ferrohsm audit verify"))
    start_a_token_from_a_file()
    assert all("status of 401" in error for error in browser.errors), browser.errors
