# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Two people approve a release in Chromium, by keyboard and with virtual passkeys. Screenshots go to target/service/pages."""
import hashlib
import itertools
import os
import shutil
import time

from playwright.sync_api import sync_playwright

from machine import EVERYTHING, PROJECT, SO, Machine, b64

OFFLINE = ["--disable-background-networking", "--disable-component-update", "--disable-sync", "--no-proxy-server",
           "--host-resolver-rules=MAP * ~NOTFOUND , EXCLUDE localhost , EXCLUDE 127.0.0.1"]
KEYS = int(os.environ.get("KEYS", 10_000))
REQUESTS = int(os.environ.get("REQUESTS", 1000))
PAGES = PROJECT / "target/service/pages"
MARK = b"MarkedValue0"
errors, shown, photographed = [], [], []
secrets = [MARK.decode(), b64(MARK), MARK.hex()]


def press(page, text):
    page.locator("a, button, summary").filter(has_text=text).first.press("Enter")


def see(page, text):
    page.get_by_text(text).first.wait_for()
    shown.append(page.url + page.content())


def save(page, text, name):
    with page.expect_download() as download:
        press(page, text)
    download.value.save_as(machine.home / name)


def photograph(page, name):
    assert not page.locator("main[aria-busy]").count(), f"{name} is still loading"
    photographed.append(name)
    shown.append(page.url + page.content())
    assert page.evaluate("[...document.querySelectorAll('main a, button, input, select, summary')].every(each => each.tabIndex === 0)")
    for width, scheme in itertools.product((360, 1280), ("light", "dark")):
        page.set_viewport_size({"width": width, "height": 900})
        page.emulate_media(color_scheme=scheme)
        page.evaluate("scrollTo(0, 0)")
        page.screenshot(path=PAGES / f"{name}-{width}-{scheme}.png")
        assert page.evaluate("document.documentElement.scrollWidth") <= width, f"{name} scrolls sideways"


def contact_sheets():
    page = browser.new_page(viewport={"width": 2000, "height": 500})
    for first in range(0, len(photographed), 3):
        images = (PAGES / f"{name}-{width}-{scheme}.png" for name in photographed[first:first + 3] for width in (360, 1280) for scheme in ("light", "dark"))
        page.set_content('<body style="background: gray">' + " ".join(f'<img height=535 src="data:image/png;base64,{b64(image.read_bytes())}">' for image in images))
        page.screenshot(path=PAGES / f"sheet-{first // 3 + 1}.png", full_page=True)


def sign_in(token, link=None):
    secrets.append(token[-64:])
    page = browser.new_context(permissions=["clipboard-read", "clipboard-write"]).new_page()
    page.set_default_timeout(120_000)
    page.on("console", lambda message: message.type == "error" and errors.append(message.text))
    page.on("pageerror", errors.append)
    tools = page.context.new_cdp_session(page)
    tools.send("WebAuthn.enable")
    tools.send("WebAuthn.addVirtualAuthenticator", {"options": {"protocol": "ctap2", "transport": "internal", "hasUserVerification": True, "isUserVerified": True}})
    page.goto(link or url)
    if link:
        see(page, "Sign in to review this request")
        press(page, "I have no API token")
        photograph(page, "sign-in")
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


def newcomer(link):
    """Has only a link and an API token, and does what the pages say."""
    page = sign_in(newcomers_token, link)
    see(page, "you need a passkey")
    photograph(page, "no-passkey")
    press(page, "Set up a passkey")
    press(page, "Create a passkey")
    press(page, "Back to the request")
    see(page, "not enrolled for this group yet")
    page.reload()
    press(page, "Show the steps again")
    save(page, "Download bob", "bob.passkey")
    press(page, "Copy the command")
    see(page, "Copied.")
    photograph(page, "passkey")
    press(page, "Back to the request")
    machine.approved(page.evaluate("navigator.clipboard.readText()") + " " + SO)
    see(page, "Approve with passkey")
    return page


def ask(data, purpose, client=None):
    answer = (client or ci).post(url + "/api/v1/keys/release/sign", json={"digest": b64(hashlib.sha256(data).digest())}, headers={"FerroHSM-Purpose": purpose.encode()})
    assert answer.status_code == 202, answer.text
    return answer.json()


def approve_release():
    (machine.home / "release.tar").write_bytes(b"release")
    waiting = ask(b"release", "publish release 1.4.2")
    olga.goto(waiting["page"])
    see(olga, "You cannot vote on your own request")
    bob = newcomer(waiting["page"])
    ann.goto(waiting["page"])
    for file, verdict in ("policy.json", "does not match"), ("release.tar", "exactly this file"):
        ann.get_by_label("choose the file").set_input_files(machine.home / file)
        see(ann, verdict)
    photograph(ann, "request")
    press(ann, "Approve with passkey")
    see(ann, "Your vote has been recorded")
    photograph(ann, "voted")
    press(ann, "Back to all requests")
    see(ann, "1 of 2 so far · you have approved")
    press(ann, "Sign once")
    assert ci.get(url + waiting["result"]).status_code == 202
    press(bob, "I only have its checksum")
    for data, verdict in (b"other", "of another file"), (b"release", "the file with this checksum"):
        bob.get_by_label("Checksum").fill(hashlib.sha256(data).hexdigest() + "  release.tar")
        bob.keyboard.press("Enter")
        see(bob, verdict)
    press(bob, "Approve with passkey")
    see(bob, "Approved, not used yet")
    photograph(bob, "approved")
    assert ci.get(url + waiting["result"]).json()["signature"]
    see(ann, "Approved and carried out")
    bob.close()
    olga.goto(ask(b"release", "once more")["page"])
    see(olga, "once more")
    photograph(olga, "own-request")
    press(olga, "Withdraw")
    see(olga, "withdrawn by the requester")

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
    press(olga, "Change the label")
    olga.get_by_label("New label").fill("shop")
    olga.keyboard.press("Enter")
    press(olga, "needs approval")
    see(olga, 'the label "shop"')


def send_marked_values():
    api = url + "/api/v1/"
    ciphertext = ci.post(api + "keys/tenant-0/encrypt", json={"plaintext": b64(MARK), "associatedData": b64(MARK)}).json()["ciphertext"]
    ci.post(api + "keys/tenant-0/decrypt", json={"ciphertext": ciphertext, "associatedData": b64(MARK)}).raise_for_status()
    signed = ci.post(api + "issuers/login/tokens", json={"claims": {"note": MARK.decode()}}).json()["token"]
    ci.post(api + "issuers/login/verify", json={"token": signed}).raise_for_status()
    secrets.extend((ciphertext, *signed.split(".")[1:]))
    olga.goto(ci.post(api + "keys/release/sign", json={"data": b64(MARK)}).json()["page"])
    see(olga, "Technical details")


with Machine() as machine, sync_playwright() as playwright:
    browser = playwright.chromium.launch(executable_path=shutil.which("chromium"), args=OFFLINE)
    machine.daemon()
    url = machine.serve("http", "--socket", machine.socket).url
    builders = [machine.http(each) for each in machine.clients(20)]
    newcomers_token = machine.client("bob", "--allow review", owner="bob")
    token = machine.client("ci", EVERYTHING + " --issuers login")
    ci = machine.http(token)
    machine.sh(f"ferrohsm issuer create login --url {url}/issuers/login --audience api {SO}")
    ann, olga = approver("ann"), sign_in(token)
    machine.govern(approvals=[{"group": "release", "count": 2}], passkeys="allow")
    ci.post(url + "/api/v1/keys", json={"label": "release", "type": "ec:P-256", "tags": ["release"]}).raise_for_status()
    approve_release()
    deny_after_a_key_file_vote()
    manage_keys()
    ann.close()

    for number in range(KEYS):
        ci.post(url + "/api/v1/keys", json={"label": f"tenant-{number}", "type": "aes:256"}).raise_for_status()
    for number in range(REQUESTS):
        ask(b"%d" % number, f"nightly build {number}", builders[number % len(builders)])
    send_marked_values()
    for path, text in ("keys", "tenant-0"), ("requests", "Showing 1 to 25"), (f"keys?search=-{KEYS - 1}", f"tenant-{KEYS - 1}"), ("audit", "APPROVAL_REQUEST"), ("status", "✓ objects"):
        began = time.monotonic()
        olga.goto(f"{url}/#/{path}")
        see(olga, text)
        print(f"{path} with {KEYS} keys: {time.monotonic() - began:.2f} s")
        photograph(olga, "search" if "?" in path else path)
    print("the same search again:", ci.get(f"{url}/api/v1/keys?search=-{KEYS - 1}").elapsed)
    assert ci.get(url + "/api/v1/requests").json()["pending"] >= REQUESTS
    press(olga, "Check again")
    press(olga, "Approvals")
    press(olga, "More requests")
    see(olga, "Showing 26 to")
    olga.locator(".cards a").last.press("Enter")
    see(olga, "Technical details")
    olga.go_back()
    see(olga, "Showing 26 to")
    assert olga.evaluate("scrollY > 0 && document.activeElement.matches('li:last-child a')")
    olga.get_by_label("Key, requester").fill(f"build {REQUESTS - 1}")
    olga.keyboard.press("Enter")
    see(olga, "Showing 1 to 1 of 1")
    press(olga, "Audit")
    save(olga, "Download", "proof")
    print(machine.sh("ferrohsm audit checkpoint --keys >log.keys; ferrohsm audit prove --check proof --checkpoint-keys log.keys"))
    press(olga, "Sign out")
    see(olga, "Enter your personal API token")
    contact_sheets()
    assert not any(secret in page for secret in secrets for page in shown)
    print(f"none of {len(secrets)} marked values and credentials is in {len(shown)} views of the pages")
    assert not errors, errors
