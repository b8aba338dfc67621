// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.audit.log.DurableFiles;
import org.ferrohsm.core.admin.RecoveryOperations;
import org.ferrohsm.core.admin.RecoveryOperations.StoredEntry;
import org.ferrohsm.core.admin.RecoveryOperations.StoredObject;
import org.ferrohsm.core.backup.ChainFile;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.backup.restore.ChainOrder;
import org.ferrohsm.core.backup.restore.UnreadableFile;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.named.LostRows;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.token.Transactions;
import org.ferrohsm.platform.PrivateFiles;
import org.ferrohsm.store.Stores;
import org.ferrohsm.store.api.IndexColumn;
import org.ferrohsm.store.api.Node;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.TokenRow;
import org.ferrohsm.store.api.TokenStore;

/** Hands a backup, a place or an old store to the running store, as it is stored. It needs no seal, and changes nothing in the source. */
public final class RecoveryUpload {
    private static final int PART = 1 << 17;
    private static final int MOST_ROWS = 500;
    private static final String SQLITE = "sqlite:";
    private static final byte[] SQLITE_TITLE = "SQLite format 3".getBytes(StandardCharsets.US_ASCII);

    private static final Set<Fault> OF_ONE_FILE = Set.of(Fault.DATA_INVALID, Fault.ARGUMENTS_BAD, Fault.DEVICE_ERROR);

    private final HsmConfig config;
    private final RecoveryOperations recovery;
    private final long session;
    private final SecretBytes secrets;

    public RecoveryUpload(HsmConfig config, RecoveryOperations recovery, long session, SecretBytes secrets) {
        this.config = config;
        this.recovery = recovery;
        this.session = session;
        this.secrets = secrets;
    }

    /**
     * Returns a warning for each chain of a place with files that had to be left out.
     *
     * @param source a backup, a place, a store's URL, or a SQLite store's file or folder
     */
    public List<String> send(String source) {
        recovery.begin(session);
        try {
            if (Stores.isRemote(source)) {
                try (TokenStore store = Stores.connect(
                        source, new Node(config.node(), Machine.clock(), System::nanoTime, config::nodeFolder))) {
                    send(store, store.location());
                }
                return List.of();
            }
            if (BackupPlaces.isRemote(source)) {
                return send(BackupPlaces.of(config, source));
            }
            Path path = Path.of(source.replaceFirst("^(" + SQLITE + "|file:)", ""));
            Path database = Files.isDirectory(path) ? path.resolve("store.db") : path;
            if (isDatabase(database)) {
                sendCopy(database);
            } else if (Files.isDirectory(path)) {
                return send(BackupPlaces.of(config, path.toString()));
            } else {
                try (InputStream in = Files.newInputStream(path)) {
                    send(in, source);
                }
            }
            return List.of();
        } catch (IOException e) {
            String why = e instanceof NoSuchFileException
                    ? "there is no such file"
                    : e instanceof AccessDeniedException ? "permission denied" : e.getMessage();
            throw Fault.ARGUMENTS_BAD.because("cannot read " + source + ": " + why, e);
        } catch (IllegalArgumentException | StoreException e) {
            throw StoreOpener.fault(e);
        }
    }

    /** A destroyed key is not in the last state, so every chain is read, oldest first. One bad file must not strand the keys in the others. */
    private List<String> send(Place place) throws IOException {
        Map<String, List<String>> problems = new LinkedHashMap<>();
        boolean hasRootKey = false;
        for (ChainFile file : ChainOrder.oldestFirst(place)) {
            // An increment needs only the root key, which an earlier chain's full backup may have too.
            Optional<String> problem = file.number() == 0 || hasRootKey
                    ? send(place, file.name())
                    : Optional.of("the increments in " + file.prefix() + " need their full backup");
            hasRootKey |= problem.isEmpty();
            problem.ifPresent(why -> problems.computeIfAbsent(file.prefix(), chain -> new ArrayList<>())
                    .add(why));
        }
        if (!hasRootKey) {
            throw Fault.DATA_INVALID.because(place.name() + " has no backup that opens"
                    + problems.values().stream()
                            .limit(1)
                            .map(all -> ": " + all.get(0))
                            .collect(Collectors.joining()));
        }
        return problems.values().stream()
                .map(all -> "Warning: a part of the backup place was left out: " + all.get(0) + "."
                        + (all.size() > 1 ? " Files of that chain that were left out: " + all.size() + "." : ""))
                .toList();
    }

    /** Returns why the file was left out, if it was. */
    private Optional<String> send(Place place, String name) throws IOException {
        Optional<String> unreadable = Optional.empty();
        try {
            try (InputStream in = place.read(name)) {
                send(in, name);
            } catch (IOException e) {
                unreadable = Optional.of(UnreadableFile.describe(place, name, e));
                // Ends the file, or the token would put the parts that it has before the next one.
                recovery.addFile(session, name, new byte[0], true, secrets);
            }
            return unreadable;
        } catch (HsmException e) {
            if (!OF_ONE_FILE.contains(e.fault())) {
                throw e;
            }
            return Optional.of(unreadable.orElse(String.valueOf(e.getMessage())));
        }
    }

    private static boolean isDatabase(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        try (InputStream in = Files.newInputStream(file)) {
            return Arrays.equals(in.readNBytes(SQLITE_TITLE.length), SQLITE_TITLE);
        }
    }

    private void send(InputStream in, String name) throws IOException {
        byte[] part;
        do {
            part = in.readNBytes(PART);
            recovery.addFile(session, name, part, part.length < PART, secrets);
        } while (part.length == PART);
    }

    /** Opening a store writes to it, and this one may be evidence, read-only, or another account's. */
    private void sendCopy(Path database) throws IOException {
        Path folder = PrivateFiles.createTempFolder("ferrohsm-recovery");
        try {
            Path original = database.toRealPath();
            for (String suffix : List.of("", "-wal")) {
                Path part = Path.of(original + suffix);
                if (Files.exists(part)) {
                    try (OutputStream out =
                            Channels.newOutputStream(PrivateFiles.create(folder.resolve("store.db" + suffix)))) {
                        Files.copy(part, out);
                    }
                }
            }
            try (TokenStore store = Stores.open(SQLITE + folder.resolve("store.db"))) {
                send(store, database.toString());
            } catch (StoreException e) {
                throw Transactions.fault(e).withPrefix("cannot read a copy of " + database + ": ");
            }
        } finally {
            try (Stream<Path> files = Files.list(folder)) {
                files.forEach(DurableFiles::discard);
            }
            DurableFiles.discard(folder);
        }
    }

    private void send(TokenStore store, String name) {
        store.read(tx -> {
            Batch batch = new Batch(
                    name,
                    RootKey.find(tx).orElseThrow(() -> Fault.ARGUMENTS_BAD.because("the store " + name + " is empty")));
            for (TokenRow token : tx.tokens()) {
                tx.entryNames(token.id()).stream()
                        .filter(entry -> LostRows.needs(token.id(), entry))
                        .forEach(entry -> batch.add(new StoredEntry(
                                token.id(), entry, tx.entry(token.id(), entry).orElseThrow())));
                tx.forEachObject(token.id(), batch::add);
            }
            batch.flush();
            return true;
        });
    }

    /** The rows for one call. */
    private final class Batch {
        private final String name;
        private final byte[] root;
        private final List<StoredObject> objects = new ArrayList<>();
        private final List<StoredEntry> entries = new ArrayList<>();
        private long bytes;

        Batch(String name, byte[] root) {
            this.name = name;
            this.root = root;
        }

        void add(StoredEntry entry) {
            makeRoom(entry.value());
            entries.add(entry);
        }

        void add(ObjectRow row) {
            makeRoom(row.sealed());
            List<byte[]> columns = Stream.of(IndexColumn.values())
                    .map(column -> row.indexes().getOrDefault(column, new byte[0]))
                    .toList();
            objects.add(new StoredObject(row.token(), row.id(), row.version(), row.isPrivate(), row.sealed(), columns));
        }

        private void makeRoom(byte[] value) {
            if (bytes + value.length > PART || objects.size() + entries.size() == MOST_ROWS) {
                flush();
            }
            bytes += value.length;
        }

        void flush() {
            recovery.addRows(session, name, root, List.copyOf(objects), List.copyOf(entries), secrets);
            objects.clear();
            entries.clear();
            bytes = 0;
        }
    }
}
