// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.util.ArrayList;
import java.util.List;
import org.ferrohsm.cli.command.KeyChoice;
import org.ferrohsm.cli.key.SignerChoice.Candidates;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.admin.SignatureFormat;

/**
 * Files that are signed in one format, and the keys that sign them.
 *
 * @param hash the name of the hash, or empty for the default
 */
record SigningStep(FileSet files, List<KeyChoice> keys, List<PinnedKey> pins, String hash, boolean pss) {
    static void requireRoomFor(SignatureFormat format, int keys, int pins) {
        if (!format.isOpenPgp() && Math.max(keys, pins) > 1) {
            throw new CliException(
                    ExitCode.USAGE,
                    "only OpenPGP has room for the signatures of several keys: run the command once for each key");
        }
    }

    /** The versions that sign for these names and pins. */
    static List<Signer> choose(Signers signers, List<KeyChoice> keys, List<PinnedKey> pins, boolean isOpenPgp) {
        SignerChoice choice = new SignerChoice(signers);
        List<Candidates> names =
                keys.stream().map(each -> choice.byLabel(each, isOpenPgp)).toList();
        return choice.choose(names, pins, isOpenPgp);
    }

    /** Reads the files, and returns a call for each version that signs. */
    List<Order> orders(Signers signers) {
        List<PinnedKey> all = new ArrayList<>(pins);
        files.embedding().ifPresent(each -> all.add(each.pin()));
        List<Signer> chosen = choose(signers, keys, all, files.format().isOpenPgp());
        if (files.format().isEmbedded() && chosen.size() > 1) {
            throw new CliException(
                    ExitCode.INVALID,
                    all.get(0).name() + " and " + all.get(1).name() + " belong to different versions of the key");
        }
        return files.orders(signers, chosen, files.hash(signers, chosen, hash), pss);
    }
}
