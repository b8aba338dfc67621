// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.PlainText;

/** An option or a command of gpg. Its first name is the one that the code uses, and a name of one letter is the short option. */
record GpgOption(List<String> names, boolean takesValue, Kind kind) {
    /** Each lists its options. Names with a bar between them mean the same, and {@code =} stands for a value. */
    enum Kind {
        SIGNS("sign|s detach-sign|b clear-sign|clearsign"),
        /** The token answers, if it has the keys. */
        LISTS("list-secret-keys|K list-keys|list-public-keys|list-key|k fingerprint export"),
        /** Known not to sign, so gpg can do it. */
        PASSED_ON("""
                verify verify-files decrypt|d decrypt-files encrypt|e encrypt-files symmetric|c store import fast-import
                list-signatures|list-sigs|list-sig check-signatures|check-sigs|check-sig show-keys|show-key list-packets list-config
                send-keys receive-keys|recv-keys search-keys refresh-keys locate-keys locate-external-keys fetch-keys
                delete-keys delete-secret-keys delete-secret-and-public-keys export-ssh-key export-ownertrust import-ownertrust
                update-trustdb check-trustdb dearmor|dearmour enarmor|enarmour print-md print-mds gen-random
                gpgconf-list gpgconf-test help|h version warranty dump-options dump-option-table"""),
        /** It would use or make a secret key on this machine. */
        REFUSED("""
                generate-key|gen-key full-generate-key|full-gen-key quick-generate-key|quick-gen-key quick-add-uid|quick-adduid
                quick-add-key|quick-addkey quick-revoke-uid|quick-revuid quick-set-expire quick-set-primary-uid quick-sign-key
                quick-lsign-key quick-revoke-sig sign-key lsign-key edit-key|key-edit generate-revocation|gen-revoke
                generate-designated-revocation|desig-revoke change-passphrase|passwd export-secret-keys export-secret-subkeys
                edit-card|card-edit card-status change-pin server"""),
        /** The stand-in follows it when it signs. */
        FOLLOWED("""
                local-user|sign-with|u= default-key= output|o= armor|armour|a no-armor|no-armour digest-algo= textmode|t no-textmode
                yes no status-fd= status-file= passphrase-fd= passphrase-file= options= no-options
                personal-digest-preferences|personal-digest-prefs= weak-digest="""),
        /** It changes nothing that a verifier would see. */
        HARMLESS("""
                batch no-batch quiet|q verbose|v no-verbose no-tty no-greeting no-secmem-warning no-permission-warning use-agent
                no-use-agent no-autostart pinentry-mode= passphrase= passphrase-repeat= no-symkey-cache
                homedir= keyring= primary-keyring= secret-keyring= no-default-keyring no-keyring trustdb-name=
                trust-model= always-trust trusted-key= auto-check-trustdb no-auto-check-trustdb lock-once lock-multiple lock-never
                no-random-seed-file no-sig-cache list-options= verify-options= keyid-format= with-colons fixed-list-mode
                with-fingerprint with-subkey-fingerprints|with-subkey-fingerprint with-keygrip with-secret show-policy-url
                no-show-policy-url display-charset|charset= utf8-strings no-utf8-strings logger-fd= log-file|logger-file= display=
                ttyname= ttytype= lc-ctype= lc-messages= xauthority= exit-on-status-write-error enable-progress-filter
                no-emit-version|no-version no-comments default-comment gnupg openpgp rfc4880 no-force-v3-sigs force-v4-certs
                personal-cipher-preferences|personal-cipher-prefs= personal-compress-preferences|personal-compress-prefs= cert-digest-algo=
                compress-algo|compression-algo= compress-level|z= cipher-algo= allow-weak-digest-algos
                require-cross-certification|require-backsigs disable-signer-uid no-include-key-block escape-from-lines agent-program=
                disable-dirmngr keyserver= keyserver-options= auto-key-locate= no-auto-key-locate auto-key-retrieve
                no-auto-key-retrieve input-size-hint= no-ask-sig-expire"""),
        /** gpg would make another signature with it, or none, and the stand-in cannot do the same. */
        ALTERS_SIGNATURE("""
                comment= emit-version set-notation|N= sig-notation= set-policy-url= sig-policy-url= sig-keyserver-url= sender=
                default-sig-expire= ask-sig-expire faked-system-time= include-key-block not-dash-escaped multifile
                enable-special-filenames dry-run|n compliance="""),
        /** It is for gpg's other commands. A command line that signs must not have it, but a file of options serves all commands. */
        FOR_GPG("""
                recipient|r= hidden-recipient|R= recipient-file|f= hidden-recipient-file|F= encrypt-to= no-encrypt-to
                default-recipient= default-recipient-self throw-keyids try-secret-key= try-all-secrets interactive|i
                force-v3-sigs set-filename= command-fd= command-file= attribute-fd= max-output= skip-verify list-only unwrap
                import-options= import-filter= export-options= export-filter= allow-secret-key-import merge-only
                with-key-data with-sig-list with-sig-check with-wkd-hash fast-list-mode show-keyring show-notation show-session-key
                override-session-key= override-session-key-fd= ignore-time-conflict ignore-valid-from ignore-crc-error
                ignore-mdc-error allow-weak-key-signatures allow-non-selfsigned-uid auto-key-import no-auto-key-import
                assert-signer= assert-pubkey-algo= proc-all-sigs expert debug= debug-level= debug-all
                s2k-mode= s2k-digest-algo= s2k-cipher-algo= s2k-count= force-mdc no-mdc-warning
                hidden-encrypt-to= encrypt-to-default-key no-default-recipient group= ungroup= no-groups no-throw-keyids
                skip-hidden-recipients no-skip-hidden-recipients disable-cipher-algo= bzip2-compress-level= bzip2-decompress-lowmem
                default-preference-list= default-new-key-algo= default-keyserver-url= default-cert-expire= default-cert-level=
                ask-cert-expire no-ask-cert-expire ask-cert-level no-ask-cert-level min-cert-level= cert-notation= cert-policy-url=
                enable-large-rsa disable-large-rsa enable-dsa2 disable-dsa2 allow-freeform-uid no-allow-freeform-uid
                no-allow-non-selfsigned-uid completes-needed= marginals-needed= max-cert-depth= tofu-default-policy=
                no-expensive-trust-checks known-notation= no-show-notation show-photos no-show-photos photo-viewer= with-tofu-info
                with-key-origin with-icao-spelling use-embedded-filename no-use-embedded-filename no-mangle-dos-filenames
                no-escape-from-lines no-expert require-secmem no-require-secmem preserve-permissions dirmngr-program= exec-path=
                temp-directory= gpg-agent-info= limit-card-insert-tries= reader-port= pcsc-driver= disable-ccid""");

        private final String options;

        Kind(String options) {
            this.options = options;
        }

        boolean isCommand() {
            return compareTo(FOLLOWED) < 0;
        }
    }

    private static final List<GpgOption> ALL = all();

    private static List<GpgOption> all() {
        List<GpgOption> all = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            for (String word : kind.options.split("\\s+", -1)) {
                all.add(new GpgOption(List.of(word.replace("=", "").split("\\|", -1)), word.endsWith("="), kind));
            }
        }
        return List.copyOf(all);
    }

    static GpgOption ofLetter(String letter) {
        return ALL.stream()
                .filter(each -> each.names.contains(letter))
                .findFirst()
                .orElseThrow(() -> unknown("-" + letter));
    }

    /** As in gpg, the beginning of a name will do if only one option has it. */
    static GpgOption ofName(String name) {
        List<GpgOption> found = ALL.stream()
                .filter(each -> each.names.stream().anyMatch(own -> own.length() > 1 && own.startsWith(name)))
                .toList();
        if (found.size() == 1) {
            return found.get(0);
        }
        return ofWholeName(name)
                .orElseThrow(() -> found.isEmpty()
                        ? unknown("--" + name)
                        : new CliException(
                                ExitCode.USAGE,
                                "the option --" + name + " is ambiguous: it can be "
                                        + found.stream()
                                                .map(GpgOption::toString)
                                                .collect(Collectors.joining(", "))));
    }

    /** A file of options has no abbreviations. */
    static Optional<GpgOption> ofWholeName(String name) {
        return ALL.stream()
                .filter(each -> name.length() > 1 && each.names.contains(name))
                .findFirst();
    }

    private static CliException unknown(String option) {
        return new CliException(
                ExitCode.USAGE, "ferrohsm-gpg does not know the option " + PlainText.line(option) + ": leave it out");
    }

    String name() {
        return names.get(0);
    }

    @Override
    public String toString() {
        return "--" + name();
    }
}
