// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.util.List;
import java.util.concurrent.Callable;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.Noun;
import picocli.CommandLine.Command;

/** The noun, with its verbs. */
@Command(name = "key", description = "creates, imports, uses and destroys keys", synopsisSubcommandLabel = "VERB")
public final class KeyCommand implements Noun {
    @Override
    public List<Callable<Integer>> verbs(Invocation run) {
        return List.of(
                new KeyGenerate(run),
                new KeyList(run),
                new KeyShow(run),
                new KeyTag(run),
                new KeyTrust(run),
                new KeyTemplate(run),
                new KeyImport(run),
                new KeyExport(run),
                new KeyWrap(run),
                new KeySign(run),
                new KeySignAll(run),
                new KeyTimestamp(run),
                new KeyGpg(run),
                new KeyVerify(run),
                new KeyEncrypt(run),
                new KeyDecrypt(run),
                new KeyRotate(run),
                new KeyShare(run),
                new KeyRepair(run),
                new KeyTransition.Suspend(run),
                new KeyTransition.Resume(run),
                new KeyTransition.Retire(run),
                new KeyTransition.Compromise(run),
                new KeyTransition.Archive(run),
                new KeyTransition.Recall(run),
                new KeyTransition.Trash(run),
                new KeyTransition.Restore(run),
                new KeyRecover(run),
                new KeyTransition.Purge(run),
                new KeyDestroy(run),
                new KeyUnreserve(run));
    }
}
