# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""A command that somebody watches and answers."""
import os
import pty
import re
import select
import subprocess

FINGERPRINT = r"(?<=Fingerprint: )[0-9a-f ]{29}"


class Terminal:
    def __init__(self, start, command):
        """`start` takes the words of a command and the options of Popen."""
        self.keyboard, screen = pty.openpty()
        self.process = start("sh", "-c", "exec " + command, stdin=screen, stdout=screen, stderr=subprocess.STDOUT)
        os.close(screen)
        self.unread = self.screen = ""
        self.answers = 0

    def read(self):
        """False once the command has ended."""
        assert select.select([self.keyboard], [], [], 600)[0], f"nothing follows: {self.unread}"
        try:
            text = os.read(self.keyboard, 4096).decode(errors="replace")
        except OSError:
            return False
        print(text, end="", flush=True)
        self.unread += text
        self.screen += text
        return True

    def shows(self, pattern):
        while not (found := re.search(pattern, self.unread)):
            assert self.read(), f"no {pattern} in: {self.unread}"
        self.unread = self.unread[found.end():]
        return found[0].strip()

    def answer(self, prompt, text):
        self.shows(prompt)
        os.write(self.keyboard, text.encode() + b"\n")
        self.answers += 1

    def ends(self, *codes):
        """Returns all that the command has shown. It must end with one of these codes, or else with 0."""
        while self.read():
            pass
        os.close(self.keyboard)
        assert self.process.wait() in (codes or (0,)), f"it has ended with {self.process.returncode}"
        return self.screen
