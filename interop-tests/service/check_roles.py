# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""The people of `ferrohsm setup` sign in with passkeys, check what a CI job asks for, stop its key, and review a restore.

Screenshots go to target/service/pages, where approval.png is the manual's picture.
"""
import datetime
import hashlib
import json
import re
import time

import jwt
from cryptography.hazmat.primitives.asymmetric import ec
from playwright.sync_api import expect, sync_playwright

from browser import PICTURES, Browser, enter, press
from machine import NEEDS_APPROVAL, SO, Machine, b64, until

ISSUER_KEY = ec.generate_private_key(ec.SECP256R1())
PAGES = ["Approvals", "Keys", "Policy", "People", "Audit", "Status"]

# A password manager that has only this algorithm, and lacks the newer methods. The browser's own answer is kept for comparison.
OLD_MANAGER = """
const { getPublicKey } = AuthenticatorAttestationResponse.prototype;
delete AuthenticatorAttestationResponse.prototype.getPublicKey;
delete AuthenticatorAttestationResponse.prototype.getAuthenticatorData;
const create = navigator.credentials.create.bind(navigator.credentials);
navigator.credentials.create = async ({ publicKey }) => {
  const made = await create({ publicKey: { ...publicKey, pubKeyCredParams: [{ type: 'public-key', alg: %d }] } });
  window.trueKey = [...new Uint8Array(getPublicKey.call(made.response))];
  return made;
};"""


def invited(name, algorithm, punctuation):
    """Follows a link that was copied with the punctuation after it."""
    invite = f"ferrohsm approver invite {name} --group release {SO}"
    link = json.loads(machine.sh(f"{invite} --json || test $? = {NEEDS_APPROVAL}"))["link"]
    page = browser.open(link + punctuation, OLD_MANAGER % algorithm)
    press(page, "Create a passkey")
    fingerprint = "".join(page.locator("code.fingerprint").inner_text().split())
    assert fingerprint == hashlib.sha256(bytes(page.evaluate("trueKey"))).hexdigest()[:24]
    machine.sh(f"{invite} --fingerprint {fingerprint}")
    press(page, "Continue")
    return page


def set_up():
    for name in "ann", "olga":
        machine.sh(f"ferrohsm approver keygen {name}.key --passphrase env:PASSPHRASE")
    machine.sh(f"ferrohsm setup --signs files --name demo --url {url} --approvers ann,bob --admins ann,olga --auditors ida"
               " --ci github:acme/app --ci-owner dev")
    file = json.loads(machine.read("ferrohsm.json"))
    token = file["tokens"]["demo"]
    token["clients"]["ci"]["jwt"]["jwks"] = "jwks.json"
    token["keys"]["nightly"] = {"type": "ec:P-256"}
    for name in "ann", "olga":
        token["people"][name]["keys"] = {name: f"{name}.key.pub"}
    machine.write("ferrohsm.json", json.dumps(file))
    public = jwt.algorithms.ECAlgorithm.to_jwk(ISSUER_KEY.public_key(), as_dict=True)
    machine.write("jwks.json", json.dumps({"keys": [public | {"kid": "k"}]}))
    apply = f"ferrohsm apply ferrohsm.json {SO}"
    approve_as_administrators(machine.sh(f"{apply} --json || test $? = {NEEDS_APPROVAL}"))
    machine.sh(apply)


def approve_as_administrators(text):
    """Votes on the request whose id is in the text."""
    request = re.search(r"[0-9a-f-]{36}", text)[0]
    for name in "ann", "olga":
        machine.sh(f"ferrohsm approval approve {request} --key {name}.key --passphrase env:PASSPHRASE --yes")


def job(run, attempt=1, ref="refs/tags/v1.4.2"):
    now = int(time.time())
    claims = {
        "iss": "https://token.actions.githubusercontent.com", "aud": url, "iat": now, "exp": now + 3000,
        "sub": "repo:acme/app:environment:release", "repository": "acme/app", "environment": "release", "actor": "dev",
        "ref": ref, "sha": hashlib.sha1(ref.encode()).hexdigest(), "workflow_ref": f"acme/app/.github/workflows/release.yml@{ref}",
        "run_id": str(run), "run_attempt": str(attempt)}
    return machine.http(jwt.encode(claims, ISSUER_KEY, "ES256", {"kid": "k"}))


def ask(caller, files, purpose, signatures="bare"):
    body = {"format": signatures, "files": [{"name": name, "data": b64(data)} for name, data in files.items()]}
    key = "release" if signatures == "bare" else "release-openpgp"
    answer = caller.post(f"{url}/api/v1/keys/{key}/sign-files", json=body, headers={"FerroHSM-Purpose": purpose})
    assert answer.status_code == 202, answer.text
    return answer.json()


def folder_of(name, files):
    folder = machine.home / name
    (folder / "deeper").mkdir(parents=True)
    for path, data in files.items():
        (folder / "deeper" / path.rsplit("/", 1)[-1]).write_bytes(data)
    return folder


def checksums(files):
    return "".join(f"{hashlib.sha256(data).hexdigest()}  {name}\r\n" for name, data in files.items())


def drop(page, *paths):
    """As from a file manager: only the browser's own input gives folders."""
    page.locator(".drop").first.scroll_into_view_if_needed()
    box = page.locator(".drop p").first.bounding_box()
    tools = page.context.new_cdp_session(page)
    data = {"items": [], "files": [str(path) for path in paths], "dragOperationsMask": 1}
    for step in "dragEnter", "dragOver", "drop":
        tools.send("Input.dispatchDragEvent", {"type": step, "x": box["x"] + 5, "y": box["y"] + 5, "data": data})


def approve_button(page):
    return page.get_by_role("button", name="Approve with passkey")


def walk_the_menus():
    """Every entry and every tab of a role shows its page, and every other page says what is missing."""
    menus = {ann: "Approvals Keys Policy People Status", bob: "Approvals Policy People", ida: "Approvals Policy People Audit"}
    for page, menu in menus.items():
        page.reload()
        expect(page.locator("nav a")).to_have_text(menu.split())
        for title in PAGES:
            page.goto(f"{url}/#/{title.lower().replace('approvals', 'requests')}")
            expect(page).to_have_title(f"{title} · FerroHSM")
            expect(page.get_by_text("You cannot open")).to_have_count(0 if title in menu else 1)
            for tab in page.locator(".tabs a").all_inner_texts():
                page.locator(".tabs a").get_by_text(tab, exact=True).press("Enter")
                expect(page.locator("main:not([aria-busy]) .tabs a[aria-current]")).to_have_text(tab)
            expect(page.locator("main .note.failed")).to_have_count(0)
    visit(bob, "keys", "It needs the right suspend", "roles-not-allowed")
    visit(ann, "keys", "No rule guards nightly")
    visit(bob, "policy", "They make only bare signatures", "roles-policy")
    visit(ann, "status", "Keys under a quorum", "roles-status")


def tell_requests_apart():
    one = {"SHA256SUMS": b"sums"}
    stale = ask(job(811), one, "Release 1.4.2")
    ask(job(811, attempt=2), {"SHA256SUMS": b"new sums"}, "Release 1.4.2")
    ask(job(813, ref="refs/heads/try-something"), {"SHA256SUMS": b"other sums"}, "Release 1.4.2")
    visit(ann, "requests", "try-something", "roles-list")
    rows = ann.locator("li.request").all_inner_texts()
    assert len(set(rows)) == len(rows) >= 3, rows
    ann.goto(stale["page"] + ".")
    see(ann, "Closed")
    expect(ann.locator("dt:text('State') + dd")).to_contain_text("attempt")
    expect(ann.get_by_role("link", name="Run 811")).to_have_attribute("href", re.compile("^https://github.com/acme/app/actions/runs/811"))
    see(ann, "no longer keeps the list")
    browser.errors[:] = [error for error in browser.errors if not error.endswith(f"{stale['request']}/files")]
    photograph(ann, "roles-closed")


def approve_the_certificate(caller):
    waiting = caller.post(url + "/api/v1/keys/release-openpgp/openpgp", json={"userId": "Acme <release@example.org>"}).json()
    for page in ann, bob:
        page.goto(waiting["page"])
        see(page, "release@example.org")
        expect(page.locator("input[type=file]").filter(visible=True)).to_have_count(0)
        press(page, "Approve with passkey")
        see(page, "Your vote has been recorded")
    photograph(ann, "roles-certificate")
    assert caller.get(url + waiting["result"]).json()["certificate"]


def approve_a_set():
    files = {f"app-1.4.2{end}": end.encode() for end in (".jar", ".pom", "-sources.jar")}
    caller = job(814)
    approve_the_certificate(caller)
    waiting = ask(caller, files, "Publish release 1.4.2", "openpgp")
    bob.goto(waiting["page"])
    bob.get_by_label("Choose a folder").set_input_files(folder_of("changed", files | {"app-1.4.2.pom": b"changed"}))
    see(bob, "1 of 3 files does not match the folder")
    expect(bob.locator(".files li").first).to_contain_text(re.compile("app-1.4.2.pom.*Differs"))
    expect(approve_button(bob)).to_be_disabled()
    photograph(bob, "roles-set-differs")
    bob.reload()
    see(bob, "What you compared earlier does not match")
    expect(approve_button(bob)).to_be_disabled()
    photograph(bob, "roles-set-reloaded")
    machine.write("README", "An artifact that mentions checksums:\n" + checksums(files))
    bob.get_by_label("Choose files").set_input_files(machine.home / "README")
    see(bob, "3 of 3 files do not match")
    for encoding in "utf-16", "utf-8":
        (machine.home / encoding).write_text(checksums(files), encoding)
        bob.get_by_label("Choose files").set_input_files(machine.home / encoding)
        see(bob, re.compile(f"All 3 files match the checksums in.*{encoding}"))
    other_tab = bob.context.new_page()
    other_tab.goto(waiting["page"])
    other_tab.get_by_label("Choose files").set_input_files(machine.home / "README")
    see(other_tab, "3 of 3 files do not match")
    other_tab.close()
    press(bob, "Approve with passkey")
    see(bob, "did not match, so nothing was signed")
    bob.get_by_label("Choose files").set_input_files(machine.home / "utf-16")
    see(bob, re.compile("All 3 files match the checksums in.*utf-16"))
    bob.get_by_label("Comment").press("End")
    bob.keyboard.type(" Same as my own build ")
    press(bob, "Approve with passkey")
    see(bob, "Your vote has been recorded")

    ann.goto(waiting["page"])
    see(ann, "I compared by checksum: it matches. Same as my own build")
    see(ann, "A detached OpenPGP signature")
    drop(ann, folder_of("dist", files))
    see(ann, "All 3 files match what you dropped")
    photograph(ann, "roles-set")
    ann.set_viewport_size({"width": 1000, "height": 760})
    ann.set_viewport_size({"width": 1000, "height": ann.evaluate("document.documentElement.scrollHeight")})
    ann.screenshot(path=PICTURES / "approval.png")
    press(ann, "Approve with passkey")
    see(ann, "Approved, not used yet")
    assert len(caller.get(url + waiting["result"]).json()["signatures"]) == 3


def approve_a_run():
    """One link has two sets of files and a single signature."""
    jars, sums, image = {"a.jar": b"a", "b.jar": b"b"}, {"SHA256SUMS": b"the sums"}, b"an image"
    caller = job(817)
    waiting = [ask(caller, jars, "Jars", "openpgp"), ask(caller, sums, "Checksums"),
               caller.post(url + "/api/v1/keys/release/sign", json={"data": b64(image)}).json()]
    link = f"{url}/#/requests/" + ",".join(each["request"] for each in waiting)
    everything = jars | sums | {"image": image}
    bob.goto(waiting[0]["page"])
    press(bob, "Approve with passkey")
    see(bob, "I did not compare the data.")
    bob.goto(link + ".")
    see(bob, "Approving takes 2 prompts")
    bob.get_by_label("Choose a folder for all").set_input_files(folder_of("wrong", everything | {"b.jar": b"x", "image": b"x"}))
    see(bob, "Your files do not match requests 1 and 3")
    see(bob, "The file matches the folder")
    photograph(bob, "roles-run-differs")
    bob.reload()
    see(bob, "Your files do not match requests 1 and 3")
    expect(bob.get_by_role("button", name="Approve all")).to_be_disabled()
    folder = folder_of("run", everything)
    bob.get_by_label("Choose files for all").set_input_files(list((folder / "deeper").iterdir()))
    see(bob, "Your files match every open request")
    bob.get_by_label("Comment").fill("Same as my own build")
    press(bob, "Approve all")
    see(bob, "2 votes have been recorded")

    ann.goto(link)
    see(ann, "I compared the file: it matches. Same as my own build")
    drop(ann, folder)
    see(ann, "Your files match every open request")
    photograph(ann, "roles-run")
    ann.evaluate("""() => {
      const get = navigator.credentials.get.bind(navigator.credentials);
      let prompts = 0;
      navigator.credentials.get = options => ++prompts === 2 ? Promise.reject(new Error('cancelled')) : get(options);
    }""")
    press(ann, "Approve all")
    see(ann, "prompt was cancelled")
    assert [caller.get(url + each["result"]).status_code for each in waiting] == [202] * 3
    press(ann, "Approve all")
    see(ann, "3 votes have been recorded")
    assert [caller.get(url + each["result"]).status_code for each in waiting] == [200] * 3
    return waiting[2]["request"]


def deny_a_run(carried_out):
    """A request that ends between two votes stops the approval, and the rest can still be denied."""
    caller = job(818)
    ids = [caller.post(url + "/api/v1/keys/release/sign", json={"data": b64(data)}).json()["request"] for data in (b"1", b"2", b"3")]

    def withdraw_first(vote):
        caller.delete(f"{url}/api/v1/requests/{ids[1]}").raise_for_status()
        vote.continue_()

    ann.goto(f"{url}/#/requests/" + ",".join([*ids, carried_out]))
    see(ann, "Approving takes 3 prompts")
    ann.route(f"**/{ids[1]}/votes", withdraw_first, times=1)
    press(ann, "Approve all")
    see(ann, "your vote was cast only on request 1.")
    see(ann, "Request 2 has ended without approval")
    browser.errors[:] = [error for error in browser.errors if not error.endswith(f"{ids[1]}/votes")]
    photograph(ann, "roles-run-stopped")
    press(ann, "Deny all")
    see(ann, "2 votes have been recorded")
    states = [caller.get(f"{url}/api/v1/requests/{each}").json()["state"] for each in ids]
    assert states == ["denied", "superseded", "denied"], states


def deny_the_largest_set():
    files = {"../x": b"x", "<b>": b"b", "<img src=x> \u202e" + "W" * 200: b"w"}
    files |= {f"part-{number}.bin": b"%d" % number for number in range(997)}
    ann.goto(ask(job(815), files, "Nightly")["page"])
    see(ann, "../x")
    see(ann, "<b>")
    photograph(ann, "roles-set-hostile")
    drop(ann, folder_of("nightly", files))
    see(ann, "All 1,000 files match")
    press(ann, "Show all 1,000 files")
    expect(ann.locator(".files li")).to_have_count(1000)
    press(ann, "Paste their checksums")
    # Playwright would enter it line by line, which takes minutes.
    ann.evaluate("text => navigator.clipboard.writeText(text)", checksums(files | {"../x": b"b", "<b>": b"x"}))
    ann.get_by_label("as sha256sum prints").press("Control+v")
    press(ann, "Compare")
    see(ann, "2 of 1,000 files do not match")
    expect(approve_button(ann)).to_be_disabled()
    ann.get_by_label("Comment").fill("<b>Zwei Dateien sind vertauscht</b> ✗")
    press(ann, "Deny")
    see(ann, "ann denied")
    see(ann, "<b>Zwei Dateien")
    photograph(ann, "roles-set-denied")


def suspend():
    press(ann, "Keys")
    see(ann, "All keys of this token")
    photograph(ann, "roles-keys")
    ann.get_by_role("link", name=re.compile("release(?!-)")).press("Enter")
    see(ann, "is active")
    photograph(ann, "roles-key")
    enter(ann, "Reason", "The runner was compromised")
    see(ann, "ferrohsm key resume release")
    assert "suspended" in job(816).post(url + "/api/v1/keys/release/sign", json={"data": "AAAA"}).text
    machine.sh("ferrohsm key resume release --pin env:PIN", NEEDS_APPROVAL)


def read_the_log():
    visit(ida, "audit", "The runner was compromised", "roles-audit")
    lines = ida.locator(".events summary").all_inner_texts()
    assert any(re.search("ann changed the state of release.* to suspended", line) for line in lines), lines
    assert not any(re.search(r"logged in|signed in|invitation|([0-9a-f]{4} ?){5}", line) for line in lines), lines
    ida.locator(".events summary").filter(has_text="enrol ida").press("Enter")
    expect(ida.locator(".events details[open] > p").first).to_contain_text(re.compile("passkey [0-9a-f]{4} "))
    press(ida, "Everything")
    see(ida, "logged in")


def review_a_restore(moment):
    """The store goes back to before the suspension and the removal of a person. The new daemon has read no key yet."""
    remove = f"ferrohsm approver remove ida --person {SO}"
    approve_as_administrators(machine.sh(remove, NEEDS_APPROVAL))
    machine.sh(remove)
    assert not browser.errors, browser.errors
    for page in bob, ida:
        page.context.close()
    ann.goto("about:blank")
    daemon.terminate()
    daemon.wait()
    machine.sh(f"mkdir old; mv store.db* old; ferrohsm backup restore place --until {moment}")
    machine.daemon()
    until(lambda: machine.http().get(url + "/health/ready", timeout=60).ok)
    ann.goto(url)
    press(ann, "Sign in with")
    visit(ann, "requests", "Restored by")
    press(ann, "Review the restore to the state of")
    see(ann, re.compile("ann changed the state of release.* to suspended"))
    see(ann, "Changes that reached no continuous backup cannot be listed")
    photograph(ann, "roles-restore")
    shown = machine.sh("ferrohsm approval show " + ann.url.rsplit("/", 1)[1])
    print(shown)
    assert re.search(r"changed the approvers.*remove.*\bida\b", " ".join(shown.split()))
    assert not re.search(r"uid:0|Expires|3,?6[45]\d days", shown + ann.locator("main").inner_text())
    approve_as_administrators(ann.url)
    see(ann, "Reviewed")
    visit(ann, "requests?queue=past", "Reviewed")
    visit(ann, "status", "Keys under a quorum", "roles-status-restarted")
    expect(ann.get_by_text("without a login")).to_have_count(0)
    # The restore has ended her sign-in, and OLD_MANAGER finds no passkeys on a blank page.
    browser.errors[:] = [error for error in browser.errors if "401" not in error and "AuthenticatorAttestationResponse" not in error]


with Machine("backup.to = {home}/place") as machine, sync_playwright() as playwright:
    expect.set_options(timeout=120_000)
    daemon = machine.daemon()
    url = machine.serve("http", "--socket", machine.socket).url
    browser = Browser(playwright, url)
    see, visit, photograph = browser.see, browser.visit, browser.photograph
    with open(machine.env["FERROHSM_CONF"], "a") as settings:
        settings.write(f"\nserve.url = {url}\ndaemon.socket = {machine.socket}\n")
    ann, bob, ida = invited("ann", -7, "."), invited("bob", -8, ">"), invited("ida", -257, "")
    set_up()
    walk_the_menus()
    tell_requests_apart()
    approve_a_set()
    deny_a_run(approve_a_run())
    deny_the_largest_set()
    machine.sh("ferrohsm key generate --type aes:256 --label saved --pin env:PIN")
    before_the_suspension = datetime.datetime.now(datetime.UTC).isoformat()
    suspend()
    read_the_log()
    review_a_restore(before_the_suspension)
    browser.contact_sheets()
    assert not browser.errors, browser.errors
