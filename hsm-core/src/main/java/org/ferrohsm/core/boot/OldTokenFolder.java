// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ferrohsm.core.config.DropInStore;
import org.ferrohsm.core.token.Transactions;
import org.ferrohsm.platform.Access;
import org.ferrohsm.platform.Accounts;
import org.ferrohsm.platform.Durable;
import org.ferrohsm.platform.OpenFolder;
import org.ferrohsm.platform.OtherAccounts;
import org.ferrohsm.platform.PrivateFiles;
import org.ferrohsm.store.StoreCopy;
import org.ferrohsm.store.Stores;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.TokenRow;
import org.ferrohsm.store.api.TokenStore;

/**
 * The one SQLite store that release 1.1.0 has for all tokens of a token folder. SQLite follows links, so it only ever gets a private copy.
 *
 * @param config has the token folder
 */
record OldTokenFolder(HsmConfig config, Path tokenFolder) {
    /** Enough for another process to migrate the store, and for a daemon of 1.1.0 to exit after its last program. */
    private static final Duration PATIENCE = Duration.ofSeconds(15);

    private static final Duration PAUSE = Duration.ofMillis(20);
    private static final long MOST_BYTES = 1 << 30;

    /**
     * Gives each token a subfolder, and then renames the old one. After an interruption, the next call finishes that.
     *
     * @return a read-only copy of the store instead, if it cannot be written or is still in use
     */
    Optional<HsmRuntime> migrateOrCopy() throws IOException {
        Path path = tokenFolder.resolve(DropInStore.OLD_FOLDER);
        boolean isWritable = mayMigrate(path);
        try (OpenFolder old = OpenFolder.open(path)) {
            synchronized (old.monitor(DropInStore.OLD_FILE)) {
                try (FileChannel database = old.open(DropInStore.OLD_FILE, isWritable);
                        TokenDraft copy = new TokenDraft(config, DropInStore.OLD_FOLDER)) {
                    boolean isAlone = isWritable && lock(database);
                    if (Files.notExists(path)) {
                        return Optional.empty();
                    }
                    copy(database, copy.folder().resolve(DropInStore.OLD_FILE));
                    copy(old, name -> TokenDraft.isKeyFile(name) || name.equals(DropInStore.OLD_FILE + "-wal"), copy);
                    try (TokenStore store = copy.config().openStore()) {
                        if (!isAlone || !trySplit(store, old)) {
                            return Optional.of(readOnly(store, path));
                        }
                    }
                    String suffix = ".old-" + UUID.randomUUID().toString().substring(0, 8);
                    Durable.move(path, path.resolveSibling(DropInStore.OLD_FOLDER + suffix));
                    return Optional.empty();
                }
            }
        } catch (StoreException e) {
            throw Transactions.fault(e);
        }
    }

    /**
     * Only root can give the new subfolders to their owner. Others migrate only what that owner could still use, and what they can rename.
     * Java cannot copy an ACL, and its mask would become the rights of the group.
     */
    private boolean mayMigrate(Path old) throws IOException {
        Path database = old.resolve(DropInStore.OLD_FILE);
        String owner = Accounts.owning(old);
        boolean ownerLosesNothing = owner.equals("uid:0")
                || (OtherAccounts.isWorldWritable(old) && OtherAccounts.isWorldWritable(database));
        return Stream.of(tokenFolder, old, database).allMatch(Files::isWritable)
                && !Access.hasPosixAcl(old, database)
                && (Accounts.isRoot()
                        || owner.equals(Accounts.current())
                        || (ownerLosesNothing && !OtherAccounts.isSticky(tokenFolder)));
    }

    /** On a full disk, the tokens can still be used. */
    private boolean trySplit(TokenStore store, OpenFolder old) {
        try {
            split(store, old);
            return true;
        } catch (IOException e) {
            config.failures().failed("migrating " + tokenFolder, e);
            return false;
        }
    }

    /** SQLite keeps a lock on the file for as long as it has it open. */
    private static boolean lock(FileChannel database) throws IOException {
        for (long tries = PATIENCE.dividedBy(PAUSE); tries > 0; tries--) {
            if (database.tryLock() != null) {
                return true;
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
        return false;
    }

    private HsmRuntime readOnly(TokenStore store, Path path) {
        return RuntimeOpener.open(
                config.forDropIn(DropInStore.ofToken(path)),
                Stores.readOnlyCopy(store, path + " (of release 1.1.0, and not migrated: see `ferrohsm doctor`)"));
    }

    private void split(TokenStore store, OpenFolder old) throws IOException {
        String digest = store.read(StoreCopy::contents).digest();
        for (TokenRow token : store.read(StoreReader::tokens)) {
            // The name keeps the order of the slots, and is the same only for the same token in the same state.
            UUID hash = UUID.nameUUIDFromBytes((token.id() + digest).getBytes(StandardCharsets.US_ASCII));
            Path subfolder = tokenFolder.resolve(new UUID(token.slot(), hash.getLeastSignificantBits()).toString());
            if (Files.exists(subfolder.resolve(DropInStore.TOKEN_FILE))) {
                continue;
            }
            try (TokenDraft draft = TokenDraft.ofTokenFile(config)) {
                copy(old, TokenDraft::isKeyFile, draft);
                try (TokenStore target = draft.config().openStore()) {
                    StoreCopy.duplicate(store, target);
                }
                try (HsmRuntime runtime = HsmRuntime.open(draft.config())) {
                    runtime.tokenDeletion().keepOnly(runtime.newApplication("migration"), token.slot());
                }
                draft.publish(subfolder, made -> made.copyAccess(old, DropInStore.OLD_FILE));
            }
        }
    }

    private static void copy(OpenFolder old, Predicate<String> wanted, TokenDraft draft) throws IOException {
        for (String name : old.names()) {
            if (wanted.test(name)) {
                try (FileChannel file = old.open(name, false)) {
                    copy(file, draft.folder().resolve(name));
                }
            }
        }
    }

    private static void copy(FileChannel from, Path to) throws IOException {
        long size = from.size();
        if (size > MOST_BYTES) {
            throw new IOException(to.getFileName() + " is larger than 1 GiB");
        }
        try (FileChannel file = PrivateFiles.create(to)) {
            long done = 0;
            while (done < Math.min(size, from.size())) {
                done += from.transferTo(done, size - done, file);
            }
        }
    }
}
