// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.cli.input.PinSource;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.seal.SecretLines;
import org.ferrohsm.core.seal.slip39.ShareText;
import org.ferrohsm.core.secret.SecretBytes;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** {@code --secret}: the passphrase or the shares of an existing seal. They are read once, and only if something needs them. */
public final class SecretOption implements AutoCloseable {
    private static final String NAME = "--secret";
    private static final String ASK = "ask";

    @Option(
            names = NAME,
            paramLabel = "SOURCE",
            description =
                    "a seal's passphrase or one of its shares: env:NAME, file:PATH or ask. Repeat it for more shares")
    List<String> sources = new ArrayList<>();

    private @Nullable SecretBytes secrets;

    /** Lets all verbs inherit the option. picocli's own inheritance fails for a verb that has another option of this name. */
    public static CommandLine inheritedBelow(CommandLine root) {
        inherit(root, root.getCommandSpec().findOption(NAME));
        return root;
    }

    private static void inherit(CommandLine parent, OptionSpec option) {
        for (CommandLine child : parent.getSubcommands().values()) {
            if (child.getCommandSpec().findOption(NAME) == null) {
                child.getCommandSpec()
                        .addOption(OptionSpec.builder(option).inherited(true).build());
            }
            inherit(child, option);
        }
    }

    boolean isGiven() {
        return !sources.isEmpty();
    }

    boolean isUnused() {
        return isGiven() && secrets == null;
    }

    /** Without the option, asks for one secret. */
    void askByDefault() {
        if (sources.isEmpty()) {
            sources.add(ASK);
        }
    }

    /** The secrets on a line each; empty without the option. The caller does not close them. */
    synchronized SecretBytes read(PinSource pins) {
        if (secrets == null) {
            try (SecretLines lines = new SecretLines(new ArrayList<>())) {
                for (String source : sources) {
                    lines.lines()
                            .add(pins.sealSecret(
                                    source.equals(ASK) ? null : source, NAME, text -> shares(text, source)));
                }
                secrets = lines.text();
            }
        }
        return secrets;
    }

    /** The shares in a text that has them in any layout, on a line each. */
    private static Optional<SecretBytes> shares(SecretBytes text, String source) {
        try (SecretLines lines = SecretLines.of(text);
                SecretLines shares = ShareText.find(text)) {
            // A variable may have passphrases too, if each share has a line of its own.
            if (source.startsWith("env:")
                    && shares.lines().size()
                            == lines.lines().stream()
                                    .filter(SecretOption::isShare)
                                    .count()
                    && !shares.lines().isEmpty()) {
                return Optional.empty();
            }
            if (!shares.lines().isEmpty()) {
                return Optional.of(shares.text());
            }
            // Which seal one line is for is the token's decision.
            if (lines.lines().size() > 1 && ShareText.isMeantAsShare(text) && !isAllInFirst(lines)) {
                throw Fault.DATA_INVALID.because(
                        "in " + source + ", " + ShareText.problem(text).getMessage());
            }
            return Optional.empty();
        }
    }

    private static boolean isShare(SecretBytes line) {
        try (SecretLines found = ShareText.find(line)) {
            return !found.lines().isEmpty();
        }
    }

    /** A passphrase of common words can look like a part of a share, but a note below it does not. */
    private static boolean isAllInFirst(SecretLines lines) {
        try (SecretBytes rest =
                new SecretLines(lines.lines().subList(1, lines.lines().size())).text()) {
            return ShareText.looksLikeShare(lines.lines().get(0)) && !ShareText.looksLikeShare(rest);
        }
    }

    @Override
    public synchronized void close() {
        if (secrets != null) {
            secrets.close();
        }
    }
}
