// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.platforms;

import static org.ferrohsm.platforms.Home.LABEL;
import static org.ferrohsm.platforms.Home.require;

import java.nio.file.Files;
import java.nio.file.Path;

/** The command with local tokens. */
final class CommandChecks {

    private CommandChecks() {}

    /** The README's steps, without any configuration. */
    static void firstSignature(Home home) throws Exception {
        Path signed = Files.writeString(home.folder.resolve("données.txt"), "signed");
        Files.writeString(home.folder.resolve("pin"), Home.PIN + "\r\n");
        home.createToken(LABEL);
        home.ferrohsm("key generate --type ec:P-256 --pin file:~/pin --label", LABEL);
        home.ferrohsm("key sign --pin env:PIN --out first.sig --in", signed, LABEL);
        home.ferrohsm("key export --out first.pem", LABEL);

        Home.verify(home.folder.resolve("first.pem"), signed, home.folder.resolve("first.sig"));
        String tokens = home.ferrohsm("token list --json");
        require(tokens.contains('"' + LABEL + '"'), "the label has changed: " + tokens);
        require(Files.exists(home.data.resolve("store.db")) && Files.exists(home.config.resolve("seal.key")), "the files are elsewhere");
        home.ferrohsm("doctor");
    }

    /** Continuous backups go to a folder. After maintenance and pruning, they bring back a later key. */
    static void lostStore(Home home) throws Exception {
        home.configure("backup.to = ~/place", "audit.anchors = file:~/anchor");
        Path key = home.folder.resolve("key.pem");
        home.createToken(LABEL);
        String steps = home.ferrohsm("maintain");
        require(steps.contains("was restored on trial"), steps);
        home.ferrohsm("audit prune old.audit");
        home.ferrohsm("key generate --type ec:P-256 --pin env:PIN --label", LABEL);
        home.ferrohsm("key export --out key.pem", LABEL);

        Home.delete(home.data);
        home.ferrohsm("backup restore", home.folder.resolve("place"));
        home.ferrohsm("key sign --pin env:PIN --in key.pem --out key.sig", LABEL);
        Home.verify(key, key, home.folder.resolve("key.sig"));
    }

    /** What needs Linux says so, and names an alternative. */
    static void refusals(Home home) throws Exception {
        if (Home.SYSTEM.equals("Linux")) {
            throw new Main.Skipped("Linux has everything");
        }
        home.configure();
        home.createToken(LABEL);
        Files.writeString(Files.createDirectories(home.config.resolve("seals")).resolve("tpm.conf"), "type = tpm\n");
        Path library = Files.createFile(home.folder.resolve("vendor.dll"));

        refused(home.attempt("daemon"), "set remote");
        refused(home.attempt("serve"), "container image");
        refused(home.attempt("token list --store postgres://127.0.0.1/hsm"), "SQLite");
        refused(home.attempt("import pkcs11 --source-pin env:PIN --pin env:PIN", library), "backup restore");
        refused(home.attempt("seal add tpm"), "passphrase");
        refused(home.attemptApplication("list", "mode = daemon"), "leave out mode = daemon");
    }

    private static void refused(Home.Outcome outcome, String alternative) {
        require(outcome.status() != 0 && outcome.text().contains("needs Linux") && outcome.text().contains(alternative), outcome.toString());
    }
}
