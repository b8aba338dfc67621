# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Two people approve a release in Chromium, by keyboard and with virtual passkeys. Screenshots go to target/service/pages."""
import hashlib
import itertools
import os
import shutil
import time

from playwright.sync_api import sync_playwright

from machine import PROJECT, SO, Machine, b64

OFFLINE = ["--disable-background-networking", "--disable-component-update", "--disable-sync", "--no-proxy-server",
           "--host-resolver-rules=MAP * ~NOTFOUND , EXCLUDE localhost , EXCLUDE 127.0.0.1"]
KEYS = int(os.environ.get("KEYS", 10_000))
errors = []


def press(page, text):
    page.locator("a, button, summary").filter(has_text=text).first.press("Enter")


def see(page, text):
    page.get_by_text(text).first.wait_for()


def save(page, text, name):
    with page.expect_download() as download:
        press(page, text)
    download.value.save_as(machine.home / name)


def photograph(page, name):
    for width, scheme in itertools.product((360, 1280), ("light", "dark")):
        page.set_viewport_size({"width": width, "height": 900})
        page.emulate_media(color_scheme=scheme)
        page.screenshot(path=PROJECT / f"target/service/pages/{name}-{width}-{scheme}.png")
        assert page.evaluate("document.documentElement.scrollWidth") <= width, f"{name} scrolls sideways"


def sign_in(token):
    page = browser.new_context().new_page()
    page.on("console", lambda message: message.type == "error" and errors.append(message.text))
    page.on("pageerror", errors.append)
    tools = page.context.new_cdp_session(page)
    tools.send("WebAuthn.enable")
    tools.send("WebAuthn.addVirtualAuthenticator", {"options": {"protocol": "ctap2", "transport": "internal", "hasUserVerification": True, "isUserVerified": True}})
    page.goto(url)
    page.get_by_label("API token").fill(token)
    page.keyboard.press("Enter")
    see(page, "waiting for approval")
    return page


def approver(name):
    page = sign_in(machine.client(name, "--allow review", owner=name))
    press(page, "Passkey")
    press(page, "Create a passkey")
    save(page, "Download", f"{name}.passkey")
    said = machine.sh(page.locator("pre").inner_text().replace("GROUP", f"release {SO} 2>&1"))
    assert page.locator("li code").inner_text() in " ".join(said.split()), said
    return page


def ask(data, purpose):
    answer = ci.post(url + "/api/v1/keys/release/sign", json={"digest": b64(hashlib.sha256(data).digest())}, headers={"FerroHSM-Purpose": purpose.encode()})
    assert answer.status_code == 202, answer.text
    return answer.json()


def approve_release():
    (machine.home / "release.tar").write_bytes(b"release")
    waiting = ask(b"release", "publish release 1.4.2")
    olga.goto(waiting["page"])
    see(olga, "You cannot vote on your own request")
    ann.goto(waiting["page"])
    for file, verdict in ("policy.json", "does not match"), ("release.tar", "exactly this file"):
        ann.get_by_label("Choose or drop").set_input_files(machine.home / file)
        see(ann, verdict)
    photograph(ann, "request")
    press(ann, "Approve with passkey")
    see(ann, "Your vote has been recorded")
    photograph(ann, "voted")
    assert ci.get(url + waiting["result"]).status_code == 202
    bob.goto(waiting["page"])
    press(bob, "Approve with passkey")
    see(bob, "Approved, not used yet")
    assert ci.get(url + waiting["result"]).json()["signature"]
    see(ann, "Approved and carried out")

    request = f"{url}/api/v1/requests/{waiting['request']}"
    (machine.home / "request").write_text(ci.get(request + "/file").text)
    for vote in ci.get(request).json()["votes"]:
        (machine.home / vote["approver"]).write_text(vote["file"])
    print(machine.sh(f"ferrohsm audit export log; python3 -B '{PROJECT}/interop-tests/audit/verify.py' log --request request --vote ann --vote bob"))


def deny_after_a_key_file_vote():
    ann.goto(ask(b"other", '<img src=x> ” \u202eApproved')["page"])
    see(ann, "<img src=x> ' \ufffdApproved")
    press(ann, "Vote with a key file")
    save(ann, "Download the request", "request.txt")
    machine.sh(ann.locator("pre").inner_text().replace("YOUR.key", "officer.key --passphrase env:PASSPHRASE --yes"))
    ann.get_by_label("Upload vote.txt").set_input_files(machine.home / "vote.txt")
    see(ann, "officer approved")
    press(ann, "Deny")
    see(ann, "Denied")


def manage_keys():
    press(olga, "Keys")
    press(olga, "Create a key")
    olga.get_by_label("Label", exact=True).fill("website")
    olga.keyboard.press("Enter")
    press(olga, "Rotate")
    press(olga, "Destroy the oldest")
    photograph(olga, "key")
    olga.get_by_label("Type the label").fill("website")
    olga.keyboard.press("Enter")
    see(olga, "Destroy this key")


with Machine() as machine, sync_playwright() as playwright:
    browser = playwright.chromium.launch(executable_path=shutil.which("chromium"), args=OFFLINE)
    url = machine.serve("http").url
    token = machine.client("ci")
    ci = machine.http(token)
    machine.sh(f"ferrohsm issuer create login --url {url}/issuers/login --audience api {SO}")
    ann, bob, olga = approver("ann"), approver("bob"), sign_in(token)
    photograph(ann, "passkey")
    machine.govern(approvals=[{"group": "release", "count": 2}], passkeys="allow")
    ci.post(url + "/api/v1/keys", json={"label": "release", "type": "ec:P-256", "tags": ["release"]}).raise_for_status()
    approve_release()
    deny_after_a_key_file_vote()
    manage_keys()

    for number in range(KEYS):
        ci.post(url + "/api/v1/keys", json={"label": f"tenant-{number}", "type": "aes:256"}).raise_for_status()
    for number in range(64):
        ask(bytes([number]), "nightly build")
    for path, text in ("keys", "tenant-0"), ("requests", "64 requests"), (f"keys?search=-{KEYS - 1}", f"tenant-{KEYS - 1}"), ("audit", "APPROVAL_REQUEST"), ("status", "Issuer login"):
        began = time.monotonic()
        olga.goto(f"{url}/#/{path}")
        see(olga, text)
        print(f"{path} with {KEYS} keys: {time.monotonic() - began:.2f} s")
        photograph(olga, "search" if "?" in path else path)
    press(olga, "Sign out")
    photograph(olga, "sign-in")
    assert not errors, errors
