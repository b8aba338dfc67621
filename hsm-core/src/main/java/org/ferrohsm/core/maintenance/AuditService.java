// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.maintenance;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.ferrohsm.audit.disclosure.LogReading;
import org.ferrohsm.audit.log.AuditExport;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.audit.log.AuditSource;
import org.ferrohsm.audit.log.VerificationKey;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.search.EventLog;
import org.ferrohsm.audit.tlog.InclusionProof;
import org.ferrohsm.audit.verify.AuditEvidence;
import org.ferrohsm.audit.verify.AuditInputs;
import org.ferrohsm.audit.verify.AuditVerifier;
import org.ferrohsm.audit.verify.ProofService;
import org.ferrohsm.audit.verify.VerifyReport;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.token.TokenStates;
import org.ferrohsm.store.api.AuditRow;
import org.ferrohsm.store.api.TokenStore;
import org.jspecify.annotations.Nullable;

/**
 * Shows and verifies the audit log, and writes nothing, so that it also works where the rest of the store does not.
 * Methods throw {@link HsmException}: DEVICE_ERROR where the store cannot be read, ARGUMENTS_BAD for a file that is not
 * what it is said to be.
 */
public final class AuditService {
    /**
     * A record as it stands in the store.
     *
     * @param seq the number of its row
     * @param record the record, null if the bytes are none
     */
    public record Entry(long seq, @Nullable AuditRecord record) {
        public static Entry of(long seq, byte[] encoded) {
            return entry(new AuditRow(seq, encoded, new byte[0]));
        }
    }

    private final LogAccess log;

    /**
     * Over {@code store}, which stays the caller's.
     *
     * @param states compares the tokens with what the log tells of them; null where the root key is not to be had
     * @param keyFolder where a verification key is looked for
     */
    public AuditService(TokenStore store, @Nullable TokenStates states, Path keyFolder) {
        this(new StoredLog(store, states, keyFolder));
    }

    public AuditService(LogAccess log) {
        this.log = log;
    }

    /** The number of the first record that has not been archived. */
    public long first() {
        return log.first();
    }

    /** The number of the newest record, empty if there is none. */
    public OptionalLong last() {
        return log.last();
    }

    /** The records from {@code seq} on, read page by page. */
    public Iterator<Entry> from(long seq) {
        return entries(log.open(seq, false)).iterator();
    }

    /** The file with the log's verification key, or null if the auditor has taken it away. */
    public @Nullable Path keyFile() {
        return log.keyFile().orElse(null);
    }

    /**
     * Verifies the store's log, and the tokens' state against it.
     *
     * @param evidence without a verification key no MAC is checked
     * @param progress is told the number of the next record
     */
    public VerifyReport verify(AuditEvidence evidence, LongConsumer progress) {
        return evidence.use(List.of(), inputs -> verifyStore(inputs, null, counting(progress)));
    }

    /** The same, with the archives in {@code inputs} first. Without a key it uses {@link #keyFile}, if that exists. */
    public VerifyReport verifyStore(AuditInputs inputs, LongConsumer progress) {
        return verifyStore(inputs, keyFile(), counting(progress));
    }

    /** The same, and passes each record to {@code reader} before it is checked. */
    public VerifyReport verifyAndRead(AuditInputs inputs, Consumer<AuditRecord> reader) {
        return verifyStore(inputs, keyFile(), row -> AuditRecord.of(row).ifPresent(reader));
    }

    private static Consumer<AuditRow> counting(LongConsumer progress) {
        return row -> progress.accept(row.seq() + 1);
    }

    private VerifyReport verifyStore(AuditInputs inputs, @Nullable Path defaultKey, Consumer<AuditRow> reader) {
        try (AuditSource source = log.open(0, true)) {
            return verify(inputs.log(List.of(source)), inputs, defaultKey, reader);
        }
    }

    /** Verifies a log that {@link #export} wrote, in one piece or several, the oldest first. */
    public static VerifyReport verifyExport(List<Path> pieces, AuditEvidence evidence, LongConsumer progress) {
        return evidence.use(pieces, inputs -> verifyExports(inputs, progress));
    }

    /** The same for files that are open. */
    public static VerifyReport verifyExports(AuditInputs inputs, LongConsumer progress) {
        return verify(inputs.log(List.of()), inputs, null, counting(progress));
    }

    /** The number of the last record of a log that {@link #export} wrote, empty if its end has none. */
    public static OptionalLong lastExported(List<Path> pieces) {
        try {
            return AuditExport.last(pieces.get(pieces.size() - 1));
        } catch (IOException e) {
            throw Fault.ARGUMENTS_BAD.because("cannot read " + pieces + ": check the paths and permissions", e);
        }
    }

    /** Proves a record of the store's log; see {@link ProofService#prove}. */
    public InclusionProof prove(long seq, @Nullable String checkpoint) {
        try (AuditSource source = log.open(0, false)) {
            return ProofService.prove(source, seq, checkpoint);
        }
    }

    /** Proves a record of a log that {@link #export} wrote. */
    public static InclusionProof proveExport(List<Path> pieces, long seq, @Nullable String checkpoint) {
        return withExport(pieces, source -> ProofService.prove(source, seq, checkpoint));
    }

    /** Passes the records of exports or archives to {@code work}. */
    public static void readExport(List<Path> pieces, Consumer<Stream<Entry>> work) {
        withExport(pieces, source -> {
            work.accept(entries(source));
            return true;
        });
    }

    /** Passes the events of exports or archives to {@code work}. */
    public static void searchExport(List<Path> pieces, Consumer<EventLog> work) {
        withExport(pieces, source -> {
            EventLog.read(source, work);
            return true;
        });
    }

    /** The archives without a last one whose records are all still in the store, as a prune leaves it that was interrupted. */
    public List<Path> pruned(List<Path> archives) {
        int last = archives.size() - 1;
        return last >= 0 && isBeginningOfStore(archives.get(last)) ? archives.subList(0, last) : archives;
    }

    private boolean isBeginningOfStore(Path file) {
        // A pipe can be read only once.
        if (!Files.isRegularFile(file)) {
            return false;
        }
        try (AuditSource archive = AuditExport.open(file);
                AuditSource store = log.open(0, false)) {
            AuditRow row = archive.next();
            boolean hasRecords = row != null;
            while (row != null && isSame(row, store.next())) {
                row = archive.next();
            }
            return hasRecords && row == null;
        } catch (IOException | UncheckedIOException e) {
            // Its reader names the cause.
            return false;
        }
    }

    private static boolean isSame(AuditRow one, @Nullable AuditRow other) {
        return other != null
                && one.seq() == other.seq()
                && Arrays.equals(one.record(), other.record())
                && Arrays.equals(one.mac(), other.mac());
    }

    /** The store's log, after the records in its archives. */
    public LogReading readingAfter(List<Path> archives) {
        return (from, work) -> AuditEvidence.NONE.use(pruned(archives), inputs -> {
            try (AuditSource store = log.open(from, false)) {
                work.accept(inputs.log(List.of(store)));
            }
            return true;
        });
    }

    /** The log in exports or archives. */
    public static LogReading reading(List<Path> pieces) {
        return (from, work) -> withExport(pieces, source -> {
            work.accept(source);
            return true;
        });
    }

    private static <T> T withExport(List<Path> pieces, Function<AuditSource, T> work) {
        return AuditEvidence.NONE.use(pieces, inputs -> work.apply(inputs.log(List.of())));
    }

    /** Writes the log to {@code out}, to be verified elsewhere. */
    public void export(Writer out) throws IOException {
        export(0, Long.MAX_VALUE, out);
    }

    /** Writes the records from {@code from} up to before {@code before}, to be verified with the others. */
    public void export(long from, long before, Writer out) throws IOException {
        try (AuditSource source = log.open(from, false)) {
            AuditExport.write(source, before, out);
        }
    }

    private static VerifyReport verify(
            AuditSource source, AuditInputs inputs, @Nullable Path defaultKey, Consumer<AuditRow> reader) {
        try (VerificationKey key = key(inputs.key(), defaultKey)) {
            return new AuditVerifier(AuditLog.CLOCK_TOLERANCE)
                    .verify(new WatchedSource(source, reader), key, inputs.evidence());
        }
    }

    private static @Nullable VerificationKey key(AuditInputs.@Nullable Input given, @Nullable Path defaultKey) {
        if (given != null) {
            return VerificationKey.read(given.name(), given.bytes());
        }
        return defaultKey == null ? null : VerificationKey.read(defaultKey);
    }

    private static Stream<Entry> entries(AuditSource source) {
        return Stream.generate(() -> Optional.ofNullable(source.next()))
                .takeWhile(Optional::isPresent)
                .map(row -> entry(row.orElseThrow()));
    }

    private static Entry entry(AuditRow row) {
        return new Entry(row.seq(), AuditRecord.of(row).orElse(null));
    }

    /** Shows each row to a second reader. */
    private static final class WatchedSource implements AuditSource {
        private final AuditSource source;
        private final Consumer<AuditRow> reader;

        WatchedSource(AuditSource source, Consumer<AuditRow> reader) {
            this.source = source;
            this.reader = reader;
        }

        @Override
        public @Nullable UUID claimedLog() {
            return source.claimedLog();
        }

        @Override
        public @Nullable String checkpoint() {
            return source.checkpoint();
        }

        @Override
        public @Nullable AuditRow next() {
            AuditRow row = source.next();
            if (row != null) {
                reader.accept(row);
            }
            return row;
        }

        @Override
        public End end() {
            return source.end();
        }

        @Override
        public void close() {
            source.close();
        }
    }
}
