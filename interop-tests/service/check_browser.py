# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Approvers, an operator and an auditor use every page in Chromium. Screenshots go to target/service/pages."""
import concurrent.futures
import datetime
import hashlib
import json
import os
import re

from playwright.sync_api import expect, sync_playwright

from browser import Browser, enter, press, tab_to
from chat import chat_server
from machine import EVERYTHING, NEEDS_APPROVAL, PROJECT, SO, Machine, b64, until

KEYS = int(os.environ.get("KEYS", 10_000))
REQUESTS = int(os.environ.get("REQUESTS", 1000))
UUID = r"[0-9a-f-]{36}"
MARK = b"MarkedValue0"
HOSTILE = '<img src=x> ” \u202eApproved'
HARMLESS = "<img src=x> ' \ufffdApproved"
secrets = [MARK.decode(), b64(MARK), MARK.hex()]


def sign_in(token, link=None):
    secrets.append(token[-64:])
    page = browser.open(link or url)
    if link:
        see(page, "Sign in to review this request")
        photograph(page, "sign-in")
    enter(page, "API token", token)
    page.get_by_role("button", name="Sign out").wait_for()
    return page


def ask(data, purpose, client=None):
    answer = (client or ci).post(url + "/api/v1/keys/release/sign", json={"digest": b64(hashlib.sha256(data).digest())}, headers={"FerroHSM-Purpose": purpose.encode()})
    assert answer.status_code == 202, answer.text
    return answer.json()


def create(label, kind, *tags):
    ci.post(url + "/api/v1/keys", json={"label": label, "type": kind, "tags": tags}).raise_for_status()


def empty_pages():
    visit(olga, "requests", "Nothing has needed approval yet", "approvals-empty")
    visit(olga, "policy", "No policy is in force")
    visit(olga, "people", "There are no approvers")
    visit(olga, "keys?search=nothing", "No keys found")


def invited(name):
    invite = f"ferrohsm approver invite {name} --group release --allow audit,monitor {SO}"
    link = json.loads(machine.sh(f"{invite} --json || test $? = {NEEDS_APPROVAL}"))["link"]
    page = browser.open(link)
    see(page, "Create a passkey")
    photograph(page, "invitation")
    press(page, "Create a passkey")
    see(page, "Read this fingerprint")
    photograph(page, "invitation-fingerprint")
    machine.sh(f"{invite} --fingerprint '{' '.join(page.locator('code.fingerprint').inner_text().split())}'")
    press(page, "Continue")
    return page


def newcomer(link):
    """Has only a link and an API token, and does what the pages say."""
    page = sign_in(newcomers_token, link)
    see(page, "you need a passkey")
    press(page, "Set up a passkey")
    press(page, "Create a passkey")
    press(page, "Back to the request")
    see(page, "not enrolled for this group yet")
    page.reload()
    press(page, "Show the steps again")
    save(page, "Download bob", "bob.passkey")
    page.get_by_role("button", name="Copy the command").press("Enter")
    see(page, "Copied")
    photograph(page, "passkey")
    fingerprint = " ".join(page.locator("code.fingerprint").inner_text().split())
    press(page, "Back to the request")
    machine.approved(page.evaluate("navigator.clipboard.readText()") + " " + SO)
    see(page, "Approve with passkey")
    visit(olga, "people", fingerprint)
    return page


def approve_release():
    (machine.home / "release-1.4.2.tar.gz").write_bytes(b"release")
    press(ann, "Approvals")
    see(ann, "No requests wait for you")
    waiting = ask(b"release", "Publish release 1.4.2")
    see(ann, "1 request waits for you")
    olga.goto(waiting["page"])
    see(olga, "You cannot vote on your own request")
    bob = newcomer(waiting["page"])
    assert "".join(bob.locator("code.checksum").inner_text().split()) == hashlib.sha256(b"release").hexdigest()
    press(bob, "I only have its checksum")
    for data, verdict in (b"other", "does not match this checksum"), (b"release", "matches this checksum"):
        enter(bob, "Checksum", hashlib.sha256(data).hexdigest() + "  release.tar")
        see(bob, verdict)
    press(bob, "Approve with passkey")
    see(bob, "Your vote has been recorded. One more of")
    photograph(bob, "request-voted")
    press(bob, "Back to all requests")
    see(bob, "You approved; one more of")
    press(bob, "Sign once")
    assert ci.get(url + waiting["result"]).status_code == 202

    tab_to(ann, "Sign once")
    ann.keyboard.press("Enter")
    approve = ann.get_by_role("button", name="Approve with passkey")
    ann.get_by_label("choose the file").set_input_files(machine.home / "policy.json")
    see(ann, "does not match")
    expect(approve).to_be_disabled()
    ann.reload()
    see(ann, "does not match what you compared earlier")
    expect(approve).to_be_disabled()
    photograph(ann, "request-wrong-file")
    press(ann, "such as gpg")
    press(ann, "Decide without comparing")
    expect(approve).to_be_enabled()
    expect(ann.get_by_label("Comment")).to_have_value("My comparison did not match, and I decided without it. ")
    ann.get_by_label("choose the file").set_input_files(machine.home / "release-1.4.2.tar.gz")
    see(ann, "The data matches")
    photograph(ann, "request")
    tab_to(ann, "Approve with passkey")
    ann.keyboard.press("Enter")
    see(ann, "Approved, not used yet")
    expect(ann.locator(".vote .said")).to_have_text(["I compared the file: it matches.", "I compared by checksum: it matches."])
    assert ci.get(url + waiting["result"]).json()["signature"]
    see(bob, "Carried out")
    expect(bob.get_by_text("One more of")).to_have_count(0)
    bob.context.close()

    olga.goto(ask(b"release", "once more")["page"])
    see(olga, "once more")
    press(olga, "Withdraw")
    see(olga, "Withdrawn by the requester")

    request = f"{url}/api/v1/requests/{waiting['request']}"
    (machine.home / "request").write_text(ci.get(request + "/file").text)
    for vote in ci.get(request).json()["votes"]:
        (machine.home / vote["approver"]).write_text(vote["file"])
    print(machine.sh(f"ferrohsm audit export log; python3 -B '{PROJECT}/interop-tests/audit/verify.py' log --request request --vote ann --vote bob"))


def deny_after_a_key_file_vote():
    link = ask(b"other", HOSTILE + " W" * 20 + "W" * 100 + " the end")["page"]
    ann.goto(link)
    see(ann, HARMLESS)
    expect(ann.get_by_text("the end")).to_have_count(0)
    press(ann, "More")
    see(ann, "the end")
    press(ann, "Vote with a key file")
    press(ann, "without a network")
    photograph(ann, "request-hostile")
    save(ann, "Download the request", "request.txt")
    machine.sh(ann.locator("pre").last.inner_text().replace("YOUR.key", "officer.key --passphrase env:PASSPHRASE --yes"))
    ann.get_by_label("Upload vote.txt").set_input_files(machine.home / "vote.txt")
    see(ann, "officer approved")
    see(ann, "I did not compare the data.")

    old = ann.context.new_page()
    old.add_init_script("delete window.PublicKeyCredential")
    old.goto(link)
    see(old, "This browser cannot use passkeys")
    old.close()
    press(ann, "Deny")
    see(ann, "ann denied")


def vote_too_late():
    waiting = ask(b"late", "Publish release 1.4.3")

    def withdraw_first(vote):
        ci.delete(f"{url}/api/v1/requests/{waiting['request']}").raise_for_status()
        vote.continue_()

    ann.goto(waiting["page"])
    see(ann, "1.4.3")
    ann.route("**/votes", withdraw_first, times=1)
    press(ann, "Approve with passkey")
    see(ann, "decided in the meantime")
    browser.errors[:] = [error for error in browser.errors if not error.endswith("/votes")]


def change_the_policy():
    policy = json.loads((machine.home / "policy.json").read_text())
    policy["version"] = 2
    policy["administration"]["except"] = ["rotate"]
    policy["rules"][0]["use-within"] = "PT15M"
    policy["rules"] += [
        {"name": "keep", "keys": {"tags": ["release"]}, "operations": ["destroy", "export"], "effect": "deny"},
        {"name": "payroll", "keys": {"labels": ["payroll*", HOSTILE[:11]]}, "operations": ["decrypt"], "accounts": ["client:shop"], "rate": {"uses": 100, "per": "PT1H"}}]
    (machine.home / "policy.json").write_text(json.dumps(policy, indent=2))
    apply = f"ferrohsm policy apply policy.json {SO}"
    request = re.search(UUID, machine.sh(apply, NEEDS_APPROVAL))[0]
    visit(ann, f"requests/{request}", "rule keep")
    see(ann, "You are not in a group that decides")
    visit(olga, f"requests/{request}", "Passkeys do not count")
    machine.sh(olga.locator("pre").first.inner_text().replace("YOUR.key", "officer.key --passphrase env:PASSPHRASE --yes"))
    machine.sh(apply)
    see(ann, "Carried out")
    visit(ann, "policy", "Keys tagged release cannot be exported or destroyed", "policy")
    see(ann, HOSTILE[:11])
    press(ann, "Text")
    save(ann, "Download policy.json", "shown.json")
    assert (machine.home / "shown.json").read_bytes() == (machine.home / "policy.json").read_bytes()
    photograph(ann, "policy-text")
    press(ann, "Past changes")
    see(ann, "rule keep")


def apply_a_change():
    chat = machine.enter_context(chat_server("/team"))
    for name in "team", "gone":
        (machine.home / f"{name}.url").write_text(f"http://127.0.0.1:{chat.server_port}/{name}")
    (machine.home / "ferrohsm.json").write_text(json.dumps({"ferrohsm-apply": 1, "tokens": {"demo": {
        "policy": "policy.json",
        "keys": {"containers": {"type": "ec:P-256", "tags": ["release"]}},
        "people": {"bob": {"groups": ["release"], "allow": ["audit"]}},
        "clients": {"app-deploy": {"owners": ["dev"], "allow": ["sign"], "keys": ["containers"],
                                   "jwt": {"issuer": f"{url}/issuers/login", "subject": "repo:acme/app:environment:release", "audience": "api"}}},
        "webhooks": {"team": {"format": "slack", "url": "file:team.url"}, "gone": {"format": "json", "url": "file:gone.url"}}}}}))
    apply = f"ferrohsm apply ferrohsm.json {SO}"
    request = json.loads(machine.sh(f"{apply} --json || test $? = {NEEDS_APPROVAL}"))
    visit(ann, "requests", "Other open requests")
    visit(olga, f"requests/{re.search(UUID, json.dumps(request))[0]}", "repo:acme/app:environment:release", "request-change")
    machine.sh(olga.locator("pre").first.inner_text().replace("YOUR.key", "officer.key --passphrase env:PASSPHRASE --yes"))
    machine.sh(apply)
    until(lambda: "repo:acme/app" in ci.get(url + "/api/v1/clients").text, what="the service to read the client's file")
    visit(ann, "policy?tab=changes", "client app-deploy", "policy-changes")


def read_people():
    visit(olga, "people", "1 spare", "people")
    visit(olga, "people?tab=history", "3 people in a group")
    expect(olga.get_by_role("row").filter(has_text="bob")).to_have_count(2)
    press(olga, "Clients")
    enter(olga, "Name, owner", "ci")
    see(olga, "Gets JWTs from login")
    visit(olga, "people?tab=clients", "JWT of repo:acme/app", "clients")
    press(olga, "On a date")
    olga.get_by_label("Group").select_option("release")
    enter(olga, "Date", "2020-03-01")
    see(olga, "0 people in release on 1 March 2020")
    visit(olga, f"people?tab=history&group=release&date={datetime.date.today() + datetime.timedelta(days=2)}", "3 people in release", "people-history")


def manage_keys():
    visit(olga, "keys/release", "only with the approval of 2 people from release", "key")
    expect(olga.locator("dt:text('Last successful use') + dd")).to_contain_text(re.compile("Sign, .*, by ci"))
    press(olga, "Keys")
    press(olga, "Create a key")
    olga.keyboard.type("website\n")
    press(olga, "Rotate")
    see(olga, "Destroy the oldest")
    enter(olga, "Type the label", "website")
    see(olga, "Destroy this key")
    enter(olga, "New label", "shop")
    press(olga, "needs approval")
    see(olga, "the label shop")
    visit(olga, "keys/legacy-api", "is active")
    enter(olga, "Reason", "The laptop was stolen")
    see(olga, "ferrohsm key resume legacy-api")
    photograph(olga, "key-suspended")
    assert "suspended" in ci.post(url + "/api/v1/keys/legacy-api/sign", json={"data": "AAAA"}).text
    visit(olga, "keys", "Suspended")
    press(olga, HOSTILE[:11])
    see(olga, "is active")
    expect(olga.locator("dt:text('Created') + dd time")).to_have_count(1)
    photograph(olga, "key-hostile")
    for path, body in (("", {"type": "ed25519", "derived": True, "auto_rotate_period": "30d"}), ("/rotate", {}),
                       ("/config", {"min_decryption_version": 2})):
        ci.post(url + "/v1/transit/keys/tenants" + path, json=body).raise_for_status()
    visit(olga, "keys/tenants", "A key for each context", "key-derived")
    see(olga, "After 30 days")
    see(olga, "Disabled: it is below")


def send_marked_values():
    api = url + "/api/v1/"
    ciphertext = ci.post(api + "keys/payroll/encrypt", json={"plaintext": b64(MARK), "associatedData": b64(MARK)}).json()["ciphertext"]
    sealed = ci.post(api + "keys/orders/encrypt", json={"plaintext": b64(MARK), "associatedData": b64(MARK)}).json()["ciphertext"]
    ci.post(api + "keys/orders/decrypt", json={"ciphertext": sealed, "associatedData": b64(MARK)}).raise_for_status()
    signed = ci.post(api + "issuers/login/tokens", json={"claims": {"note": MARK.decode()}}).json()["token"]
    ci.post(api + "issuers/login/verify", json={"token": signed}).raise_for_status()
    secrets.extend((ciphertext, sealed, *signed.split(".")[1:]))
    olga.goto(ci.post(api + "keys/release/sign", json={"data": b64(MARK)}).json()["page"])
    see(olga, "Technical details")


def fill():
    def create_share(builder):
        for number in range(builder, KEYS, 2):
            builders[builder].post(url + "/api/v1/keys", json={"label": f"tenant-{number}", "type": "aes:256"}).raise_for_status()
    with concurrent.futures.ThreadPoolExecutor() as pool:
        list(pool.map(create_share, range(2)))
    for number in range(REQUESTS):
        ask(b"%d" % number, f"nightly build {number}", builders[number % len(builders)])
    assert ci.get(url + "/api/v1/requests").json()["pending"] >= REQUESTS


def long_lists():
    visit(olga, "keys", "tenant-0", "keys")
    visit(olga, f"keys?search=-{KEYS - 1}", f"tenant-{KEYS - 1}")
    print("the same search again:", ci.get(f"{url}/api/v1/keys?search=-{KEYS - 1}").elapsed)
    visit(olga, "keys?search=tenant&type=ec:*", "No keys found")
    visit(olga, "keys/release", "Last successful use")
    visit(ann, "requests", "Past requests", "approvals-many")
    press(ann, "Show all")
    press(ann, "More requests")
    see(ann, "First page")
    ann.locator("li.request a").last.press("Enter")
    see(ann, "Technical details")
    ann.go_back()
    see(ann, "First page")
    assert ann.evaluate("scrollY > 0 && document.activeElement.matches('li:last-child a')")
    enter(ann, "Key, requester", f"build {REQUESTS - 1}")
    expect(ann.locator("li.request")).to_have_count(1)


def read_status():
    visit(olga, "status", "never been backed up")
    see(olga, "The webhook gone is failing")
    see(olga, "Checked")
    photograph(olga, "status")
    machine.sh("ferrohsm backup create day1")
    press(olga, "Check again")
    expect(olga.get_by_text("never been backed up")).to_have_count(0)


def lose_the_daemon():
    """An open page says since when it is old, a new one says what to type, and both mend themselves."""
    assert not browser.errors, browser.errors
    visit(ann, "requests", "Past requests")
    daemon.terminate()
    daemon.wait()
    ann.get_by_text("Not updated since").wait_for()
    visit(olga, "policy", "The service is not ready", "not-ready")
    machine.daemon()
    see(olga, "of the policy is in force")
    expect(ann.get_by_text("Not updated since")).to_have_count(0)
    browser.errors[:] = [error for error in browser.errors if "503" not in error and not error.endswith("/events")]


def read_the_log():
    visit(olga, "audit?key=release&outcome=done", "approved by", "audit-key")
    olga.locator(".events summary").first.press("Enter")
    save(olga, "Proof", "proof")
    print(machine.sh("ferrohsm audit checkpoint --keys >log.keys; ferrohsm audit prove --check proof --checkpoint-keys log.keys"))
    photograph(olga, "audit-records")
    save(olga, "Export CSV", "report.csv")
    assert "release" in (machine.home / "report.csv").read_text()
    visit(ann, "audit?person=bob", "approved by")
    visit(ann, "audit?outcome=denied", "denied")
    visit(ann, "audit?kind=all", "Older events", "audit")


def prepare():
    machine.sh(f"ferrohsm issuer create login --url {url}/issuers/login --audience api {SO}")
    for label, kind in ("orders", "aes:256"), ("payroll", "aes:256"), ("legacy-api", "ed25519"), ("session-cookies", "hmac:256"):
        create(label, kind)
    machine.env["LABEL"] = HOSTILE + "W" * 80
    machine.sh('ferrohsm key generate --type ec:P-256 --label "$LABEL" --pin env:PIN')
    machine.govern(approvals=[{"group": "release", "count": 2}], passkeys="allow")
    create("release", "ec:P-256", "release")


with Machine() as machine, sync_playwright() as playwright:
    expect.set_options(timeout=120_000)
    daemon = machine.daemon()
    url = machine.serve("http", "--socket", machine.socket).url
    browser = Browser(playwright, url, machine.home)
    see, visit, save, photograph = browser.see, browser.visit, browser.save, browser.photograph
    with open(machine.env["FERROHSM_CONF"], "a") as settings:
        settings.write(f"\nserve.url = {url}\ndaemon.socket = {machine.socket}\n")
    builders = [machine.http(each) for each in machine.clients(20)]
    newcomers_token = machine.client("bob", "--allow review", owner="bob")
    token = machine.client("ci", EVERYTHING + " --issuers login")
    ci, olga = machine.http(token), sign_in(token)
    empty_pages()
    ann = invited("ann")
    prepare()
    approve_release()
    deny_after_a_key_file_vote()
    vote_too_late()
    change_the_policy()
    apply_a_change()
    read_people()
    manage_keys()
    send_marked_values()
    visit(ann, "requests", "Past requests", "approvals")
    fill()
    long_lists()
    read_status()
    read_the_log()
    lose_the_daemon()
    press(olga, "Sign out")
    see(olga, "Signing in approves nothing")
    browser.contact_sheets()
    assert not any(secret in page for secret in secrets for page in browser.shown)
    print(f"none of {len(secrets)} marked values and credentials is in {len(browser.shown)} views of the pages")
    assert not browser.errors, browser.errors
