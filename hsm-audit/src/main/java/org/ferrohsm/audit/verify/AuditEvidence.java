// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.verify;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.ferrohsm.audit.tlog.NoteException;
import org.ferrohsm.audit.tlog.NoteKey;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.text.SmallText;
import org.jspecify.annotations.Nullable;

/**
 * What an auditor brings along. Reading throws ARGUMENTS_BAD where a file is not what it is said to be.
 *
 * @param keyFile the log's verification key, null for none
 * @param checkpointKeys a file of verifier keys, one on each line, null to trust what the log says
 * @param anchors files of checkpoints that were kept elsewhere
 */
public record AuditEvidence(
        @Nullable Path keyFile, @Nullable Path checkpointKeys, List<Path> anchors) {
    /** No evidence at all. */
    public static final AuditEvidence NONE = new AuditEvidence(null, null, List.of());

    /** Runs {@code work} with these files and {@code exports} open. */
    public <T> T use(List<Path> exports, Function<AuditInputs, T> work) {
        try (OpenFiles files = new OpenFiles()) {
            return work.apply(new AuditInputs(
                    keyFile == null ? null : files.open(keyFile),
                    checkpointKeys == null ? List.of() : keys(checkpointKeys),
                    anchors.stream().map(files::open).toList(),
                    exports.stream().map(files::open).toList()));
        } catch (IOException | UncheckedIOException e) {
            throw Fault.ARGUMENTS_BAD.because("cannot read one of the files: " + e.getMessage(), e);
        }
    }

    private static final class OpenFiles implements Closeable {
        private final List<InputStream> streams = new ArrayList<>();

        AuditInputs.Input open(Path file) {
            try {
                InputStream in = Files.newInputStream(file);
                streams.add(in);
                return new AuditInputs.Input(file.toString(), in);
            } catch (IOException e) {
                throw AuditInputs.unreadable(file.toString(), e);
            }
        }

        @Override
        public void close() throws IOException {
            for (InputStream in : streams) {
                in.close();
            }
        }
    }

    /** The verifier keys in a file. */
    public static List<NoteKey> keys(Path file) {
        try {
            List<NoteKey> keys = new ArrayList<>();
            for (String line : SmallText.read(file).split("\n", -1)) {
                if (!line.isBlank()) {
                    keys.add(NoteKey.parse(line.strip()));
                }
            }
            if (keys.isEmpty()) {
                throw Fault.ARGUMENTS_BAD.because(file + " holds no verifier key");
            }
            return keys;
        } catch (NoteException | IOException e) {
            throw Fault.ARGUMENTS_BAD.because("cannot read the verifier keys in " + file + ": " + e.getMessage(), e);
        }
    }
}
