# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""Follows docs/start/production.md and docs/use/everyday.md on a server with real systemd, and again on its replacement.

Root answers at a terminal, and people use their own folders and Chromium with virtual passkeys. It needs root, and must run in a network
and a mount namespace of its own. Screenshots go to target/service/pages.
"""
import contextlib
import os
import re
import shutil
import socket
import subprocess
import tempfile
import time
from pathlib import Path

from playwright.sync_api import expect, sync_playwright

from browser import OFFLINE, PICTURES, Browser, press
from container import HOSTS, Container
from machine import PROJECT
from terminal import FINGERPRINT, Terminal

URL = "https://hsm.example.org:8443"
REQUEST = URL + r"/#/requests/[0-9a-f-]{36}"
PROBLEMS_FOUND = 15
SO_PIN, USER_PIN = "97531864", "24681357"
# Besides one fingerprint for each key that a person brings.
ANSWERS = 14
TASKS = re.findall(r"(?m)^\|[^|]+\| `(ferrohsm [^`]+)`", (PROJECT / "docs/use/everyday.md").read_text())
unplayed = set(TASKS)
pages = {}


def on_laptop(*words, **options):
    """Starts a command on a machine that has no store. People and jobs share its folder."""
    environment = {"PATH": f"{PROJECT}/dist/bin:/usr/bin", "HOME": str(desk), "LC_ALL": "C.UTF-8", "FERROHSM_CONF": "/dev/null",
                   "FERROHSM_CA_FILE": str(desk / "handover/ca.crt"), "PASSPHRASE": "correct-horse"}
    return subprocess.Popen(words, cwd=desk, env=environment, **options)


def laptop(command):
    return Terminal(on_laptop, command)


def root(command):
    print(f"\n# {command}", flush=True)
    unplayed.discard(command)
    return Terminal(server.start, command)


def officer(command):
    terminal = root(command)
    terminal.answer("SO PIN[^\n]*:", SO_PIN)
    return terminal


def doctor():
    return root("ferrohsm doctor").ends(0, PROBLEMS_FOUND)


def vote(link, *names):
    for name in names:
        laptop(f"ferrohsm approval approve '{link}' --key {name}.key --passphrase env:PASSPHRASE --yes").ends()


def approved(terminal, picture=None):
    """Bob and Eve approve the command's request, which must be its only one. Returns what the command has shown."""
    link = terminal.shows(REQUEST)
    if picture:
        pages["bob"].goto(link)
        browser.see(pages["bob"], "key file")
        browser.photograph(pages["bob"], picture)
    vote(link, "bob", "eve")
    screen = terminal.ends()
    assert set(re.findall(REQUEST, screen)) == {link}
    return screen


def task(start):
    """The command of the page that begins like this."""
    return next(each for each in TASKS if each.startswith(f"ferrohsm {start}"))


def join(terminal, name, link):
    """Creates a passkey and a key file, and reads both fingerprints to root. Returns the person's terminal."""
    page = pages[name] = browser.open(link)
    press(page, "Create a passkey")
    terminal.answer(f"fingerprint of {name}'s passkey", " ".join(page.locator("code.fingerprint").inner_text().split()))
    own = laptop(f"ferrohsm approver join '{link}' --passphrase env:PASSPHRASE")
    terminal.answer(f"fingerprint of {name}'s key file", own.shows(FINGERPRINT))
    return own


def enter(name):
    browser.see(pages[name], "Your passkey is enrolled")
    press(pages[name], "Continue")
    pages[name].get_by_role("button", name="Sign out").wait_for()


def invited(command, name, picture):
    terminal = officer(command)
    own = join(terminal, name, terminal.shows(r"http\S+/invitation/\S+\s"))
    screen = approved(terminal, picture)
    own.ends()
    enter(name)
    return screen


def release(token, key, *voters):
    """A job asks for a signature, people compare the file on the page and approve with passkeys, and OpenSSL verifies."""
    (desk / "SHA256SUMS").write_text(os.urandom(32).hex() + "  app.tar\n")
    (desk / "SHA256SUMS.sig").unlink(missing_ok=True)
    job = laptop(f"env FERROHSM_CREDENTIAL_FILE={token} ferrohsm key sign {key} --in SHA256SUMS --out SHA256SUMS.sig --server {URL}"
                 f" --public {key}.pem --wait")
    link = job.shows(REQUEST)
    for name in voters:
        page = pages[name]
        page.goto(link)
        # Until the new request has loaded, the page still has the input of the last one.
        page.reload()
        page.locator("input[type=file]").first.set_input_files(desk / "SHA256SUMS")
        browser.see(page, "matches")
        if "everyday-release" not in browser.photographed:
            browser.photograph(page, "everyday-release")
        page.get_by_role("button", name="Approve with passkey").click()
        expect(page.locator("main")).to_contain_text("Your vote has been recorded", timeout=120_000)
    job.ends()
    laptop(f"openssl dgst -sha256 -verify {key}.pem -signature SHA256SUMS.sig SHA256SUMS").ends()


def is_refused(token):
    laptop(f"env FERROHSM_CREDENTIAL_FILE={token} ferrohsm key sign release --in SHA256SUMS --out refused.sig --server {URL}").ends(7)


def take(name):
    """Moves a file from root's folder to the people."""
    shutil.move(server.root / "root" / name, desk / name)


def start_git_server():
    git = stack.enter_context(booted("git", {}))
    Terminal(git.start, """sh -ec 'useradd -m -s /usr/bin/git-shell -p "*" git; useradd -r sshd; mkdir -p /etc/ssh /run/sshd /home/git/.ssh
        ssh-keygen -qA; git init -q --bare /home/git/anchor.git; chown -R git /home/git
        systemd-run /usr/sbin/sshd -D -e -f /dev/null'""").ends()
    return git.root / "home/git/.ssh/authorized_keys"


def hand_over(terminal, folder):
    """Copies the handover to another machine, and lets the git server accept the ssh key."""
    terminal.shows("type taken")
    with open(authorized_keys, "a") as keys:
        keys.writelines(f"{key}\n" for key in re.findall(r"ssh-ed25519 \S+", terminal.screen))
    shutil.copytree(server.root / "root/ferrohsm-handover", desk / folder)
    terminal.answer("", "taken")
    terminal.ends()


def trust_in_browser():
    database = f"sql:{desk}/.pki/nssdb"
    (desk / ".pki/nssdb").mkdir(parents=True)
    laptop(f"certutil -d {database} -N --empty-password").ends()
    laptop(f"certutil -d {database} -A -n hsm -t C,, -i handover/ca.crt").ends()


def first_day():
    """Returns how many answers root has given."""
    init = root("ferrohsm server init")
    for prompt, text in {"address": URL, "recovery share": "ann, bob, eve", "backups go": "/mnt/backup/hsm",
                         "checkpoints go": "git:git@git.example.org:anchor.git", "[Tt]ype yes": "yes"}.items():
        init.answer(prompt, text)
    hand_over(init, "handover")
    setup = root("ferrohsm setup")
    for prompt, text in {"Who approves": "", "What signs": "token", "Who controls": "dev"}.items():
        setup.answer(prompt, text)
    setup.ends()
    return init.answers + setup.answers


def apply_the_files():
    apply = root("ferrohsm apply ferrohsm.json --wait")
    for pin in SO_PIN, SO_PIN, USER_PIN, USER_PIN:
        apply.answer(r"(?i)(PIN|again)[^\n]*: $", pin)
    links = [apply.shows(r"http\S+/invitation/\S+\s") for _ in range(3)]
    people = [join(apply, name, link) for name, link in zip(("ann", "bob", "eve"), links, strict=True)]
    for own in people[:2]:
        own.answer("Type yes", "yes")
        own.ends()
    assert re.search(r"(?m)^release, release-openpgp: protected", apply.ends())
    people[2].process.kill()
    for name in "ann", "bob", "eve":
        enter(name)
    token = officer("ferrohsm client token ci --wait >ci.token")
    approved(token)
    take("ci.token")
    export_public_key("release")
    release("ci.token", "release", "ann", "bob")
    return apply.answers + token.answers


def export_public_key(key):
    root(f"ferrohsm key export {key} --out {key}.pem").ends()
    take(f"{key}.pem")


def add_project(name, owner, *voters):
    screen = approved(officer(f"ferrohsm project add {name} --ci token --ci-owner {owner} --signs files --wait"), f"everyday-add-{name}")
    assert ": protected" in screen and not re.search("NOT protected|WITHOUT|Warning", screen)
    take(f"{name}.token")
    export_public_key(name)
    release(f"{name}.token", name, *voters)


def replace_shares(screen, holder):
    """Follows the advice of the command by which a holder has left."""
    assert f"{holder} has been removed from the token, but still holds a share" in screen
    assert "still holds a share" in doctor()
    rotate = root(re.search(r"ferrohsm seal rotate [^\r\n`]*--wait", screen)[0])
    advised = re.search(r"ferrohsm backup verify [^\r\n`]*", approved(rotate))[0]
    root(advised).ends()
    # The daemon notices within a minute that the new shares have been tried.
    for _ in range(30):
        if "ERROR" not in (report := doctor()):
            break
        time.sleep(5)
    assert not re.search("ERROR|still holds a share", report)


def ask_under_an_own_pin(name):
    """The policy lets a newcomer ask, although it has never named them."""
    pin = re.search(rf"{name}:[0-9a-f-]{{39}}", laptop(f"ferrohsm user request {name} --json").ends())[0]
    shutil.copy(desk / f"{name}.pin-request", server.root / "root")
    approved(officer(f"ferrohsm user add {name} --request {name}.pin-request --wait"))
    login = f"env PIN={pin} ferrohsm"
    approved(root(f"{login} key export release-openpgp --format openpgp --user-id 'Acme <release@example.org>' --out release.asc"
                  " --pin env:PIN --wait"))
    approved(root(f"{login} openpgp renew release-openpgp --expires 2y --out renewed.asc --pin env:PIN --wait"))
    root(f"env PIN={USER_PIN} ferrohsm key sign release --in release.asc --out shared.sig --pin env:PIN").ends(8)


def files_match_the_token(command):
    assert "Warning" not in officer(command).ends()
    assert "Nothing to change" in officer("ferrohsm apply ferrohsm.json --prune").ends()


def look_at_the_pages(prefix):
    for path, text in {"status": "Protected", "people": "fay", "keys": "release", "policy": "can ask", "audit": "signed"}.items():
        browser.visit(pages["bob"], path, text, f"{prefix}-{path}")


def second_day():
    approved(officer(task("project add")), "everyday-add-plugin")
    assert list((server.root / "var/lib").rglob("plugin.jwt"))
    add_project("site", "ann", "bob", "eve")
    screen = invited(task("person replace"), "fay", "everyday-replace")
    is_refused("site.token")
    take("site.token")
    pages["ann"].reload()
    expect(pages["ann"].get_by_role("button", name="Sign in with passkey")).to_be_visible()
    release("site.token", "site", "bob", "eve")
    release("ci.token", "release", "fay", "bob")
    replace_shares(screen, "ann")
    ask_under_an_own_pin("fay")
    invited(task("person add"), "gus", None)
    approved(officer(task("person remove")), "everyday-remove")
    approved(officer(task("project remove")), "everyday-remove-plugin")
    assert not list((server.root / "var/lib").rglob("plugin.jwt"))
    approved(officer(task("client renew")))
    take("ci.token")
    release("ci.token", "release", "fay", "eve")
    files_match_the_token("ferrohsm apply --export --replace")
    root("systemctl restart ferrohsm ferrohsm-serve").ends()
    laptop(f"curl -fsS --cacert handover/ca.crt --retry 120 --retry-delay 1 --retry-all-errors {URL}/health/ready").ends()
    look_at_the_pages("everyday")


def on_the_replacement():
    shutil.copytree(desk / "handover/safe", server.root / "root/safe")
    init = root("ferrohsm server init --safe safe --restore /mnt/backup/hsm")
    init.answer("[Tt]ype yes", "yes")
    hand_over(init, "second-handover")
    officer("ferrohsm client reissue").ends()
    for name in "bob", "eve", "fay":
        pages[name].goto(URL)
        pages[name].reload()
        press(pages[name], "Sign in with passkey")
        pages[name].get_by_role("button", name="Sign out").wait_for()
    review = re.search(r"approval \w+ ([0-9a-f-]{36})", doctor())[1]
    browser.visit(pages["bob"], f"requests/{review}", "restore", "replacement-review")
    vote(f"{URL}/#/requests/{review}", "bob", "eve")
    release("ci.token", "release", "fay", "bob")
    files_match_the_token(task("apply --export"))
    add_project("docs", "dev", "eve", "fay")
    screen = invited("ferrohsm person replace fay hal --wait", "hal", "replacement-replace")
    assert "- pin fay" in screen
    take("site.token")
    release("site.token", "site", "bob", "eve")
    release("docs.token", "docs", "hal", "bob")
    replace_shares(screen, "fay")
    root("ferrohsm audit verify").ends()
    browser.visit(pages["bob"], "status", "Protected", "replacement-status")


@contextlib.contextmanager
def booted(name, mounts):
    container = Container(work / name, mounts)
    try:
        yield container
    finally:
        container.lose()


assert [name for _, name in socket.if_nameindex() if not re.fullmatch("lo|sit0|tunl0|ip6tnl0", name)] == [], "run it with `make everyday`"
with contextlib.ExitStack() as stack:
    work = Path(stack.enter_context(tempfile.TemporaryDirectory()))
    desk, disk = work / "desk", work / "disk"
    for each in desk, disk, PICTURES:
        each.mkdir(parents=True, exist_ok=True)
    (work / "hosts").write_text(HOSTS)
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    subprocess.run(["mount", "--bind", work / "hosts", "/etc/hosts"], check=True)
    subprocess.run(["mount", "-t", "tmpfs", "-o", "mode=755", "disk", disk], check=True)
    stack.callback(subprocess.run, ["umount", disk])
    authorized_keys = start_git_server()
    with booted("first", {"/mnt/backup": disk}) as server:
        answers = first_day()
        trust_in_browser()
        os.environ["HOME"] = str(desk)
        OFFLINE[-1] += " , EXCLUDE hsm.example.org"
        browser = Browser(stack.enter_context(sync_playwright()), URL)
        answers += apply_the_files()
        second_day()
    with booted("second", {"/mnt/backup": disk}) as server:
        on_the_replacement()
    browser.contact_sheets()
    assert not unplayed, unplayed
    print(f"\nRoot has given {answers} answers on the first day, of which 6 were fingerprints.")
    assert answers - 6 <= ANSWERS
