// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import static java.util.Objects.requireNonNull;
import static org.ferrohsm.interop.walk.Node.unchecked;

import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ferrohsm.cli.command.Backend;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.TestTokens;
import org.ferrohsm.core.config.ConfigValues;
import org.ferrohsm.core.governance.ApproverFiles;
import org.ferrohsm.core.governance.people.ApproverKey;
import org.ferrohsm.core.text.PemBlock;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.mechanism.MechanismTable;
import org.ferrohsm.crypto.mechanism.family.Families;
import org.ferrohsm.sandbox.Wasm;

/** What all worlds share, since it takes long to make: approvers' keys, the documented policies, and a key from another token. */
final class Prepared {
    static final List<String> PEOPLE = List.of("ann", "bob", "cat", "dan", "fay", "eve");

    /** The names of all keys with which somebody can vote. */
    static final List<String> VOTERS = Stream.concat(Stream.of("ann-passkey", "eve-passkey"), PEOPLE.stream())
            .toList();

    static final MechanismTable MECHANISMS = Families.table(new Engines());

    private static final Pattern POLICY_IN_PAGE = Pattern.compile("(?ms)^\\{\\n  \"ferrohsm-policy\".*?^}");
    private static final Map<String, ApproverKey> KEYS = new HashMap<>();
    private static final Map<String, String> FILES = new HashMap<>();
    private static final Map<String, String> POLICIES = new TreeMap<>();

    static {
        Path folder = Folders.temporary();
        try {
            makeApprovers(folder);
            collectPolicies(folder);
            makeSubkey(folder);
            run(folder, "user request dev --out ~/dev.request");
            Folders.files(folder)
                    .forEach(file -> FILES.put(folder.relativize(file).toString(), Folders.text(file)));
        } finally {
            Folders.delete(folder);
        }
    }

    private Prepared() {}

    static ApproverKey key(String voter) {
        return requireNonNull(KEYS.get(voter));
    }

    /** A voter's key as it is enrolled. */
    static byte[] publicKey(String voter) {
        return Authenticator.isPasskey(voter)
                ? Authenticator.passkey(voter).encode()
                : key(voter).publicKey();
    }

    /** A policy module that denies a message which begins with b, and allows any other. Only worlds that have it need wat2wasm. */
    static byte[] module() {
        return Wasm.deciding("(i32.ne (i32.load8_u offset=1024 (local.get $facts)) (i32.const 0x62))");
    }

    static String file(String name) {
        return requireNonNull(FILES.get(name), name);
    }

    /** The policy that {@code setup} writes, and those of the manual, by their page. */
    static Map<String, String> policies() {
        return POLICIES;
    }

    private static void makeApprovers(Path folder) {
        for (String voter : VOTERS) {
            ApproverKey.Files pair = ApproverFiles.generate(Daemon.PIN);
            Folders.write(folder.resolve(voter + ".key"), pair.secret());
            Folders.write(folder.resolve(voter + ".key.pub"), pair.open());
            KEYS.put(voter, ApproverKey.open(new Engines(), pair.secret(), TestTokens.pin(Daemon.PIN)));
        }
    }

    private static void collectPolicies(Path folder) {
        run(
                folder,
                "setup --name acme --url http://localhost:8080 --approvers ann,bob,eve --signs apt,files --public-keys ~ --out ~/setup");
        POLICIES.put("setup", Folders.text(folder.resolve("setup/policy.json")));
        for (Path page : Folders.files(Path.of("../docs"))) {
            // The manual computes a module's digest in the shell. Random policies have one in its place.
            List<String> found = POLICY_IN_PAGE
                    .matcher(Folders.text(page))
                    .results()
                    .map(MatchResult::group)
                    .filter(text -> !text.contains("\"module\""))
                    .toList();
            for (int i = 0; i < found.size(); i++) {
                POLICIES.put(page.getFileName() + (i == 0 ? "" : "-" + i), found.get(i));
            }
        }
    }

    /** Makes an OpenPGP subkey whose primary key stays offline, and its certificate after each change by that key's owner. */
    private static void makeSubkey(Path folder) {
        byte[] key = unchecked(() -> KeyPairGenerator.getInstance("Ed25519", "SunEC")
                .generateKeyPair()
                .getPrivate()
                .getEncoded());
        Folders.write(folder.resolve("subkey.pem"), PemBlock.write("PRIVATE KEY", key));
        run(folder, "token init --label offline");
        run(folder, "key generate --type ed25519 --label primary");
        run(folder, "cert self-sign primary --subject CN=offline --out ~/primary.crt");
        run(folder, "key import ~/subkey.pem --label subkey");
        run(folder, "key export primary --format openpgp --user-id <offline@example.org> --out ~/primary.asc");
        run(folder, "openpgp add-subkey primary --subkey subkey --out ~/bound.asc");
        run(folder, "openpgp revoke primary --reason compromised --out ~/revoked.asc");
    }

    private static void run(Path folder, String line) {
        Path settings = Folders.write(folder.resolve("conf"), "mode = embedded\n");
        Commands.run(
                        line.replace("~", folder.toString()),
                        Map.of("HOME", folder.toString(), "FERROHSM_CONF", settings.toString()),
                        new Backend() {
                            @Override
                            public HsmConfig configure(ConfigValues values) {
                                return TestTokens.withCheapPins(HsmConfig.of(values));
                            }
                        })
                .required();
    }
}
