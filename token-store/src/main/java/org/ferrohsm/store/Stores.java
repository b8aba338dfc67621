// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store;

import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.ferrohsm.platform.Feature;
import org.ferrohsm.platform.Host;
import org.ferrohsm.store.api.Migration;
import org.ferrohsm.store.api.Node;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.TokenStore;
import org.ferrohsm.store.memory.FileStore;
import org.ferrohsm.store.memory.MemoryStore;
import org.ferrohsm.store.memory.ReadOnlyCopy;
import org.ferrohsm.store.postgres.PostgresMaintenance;
import org.ferrohsm.store.postgres.PostgresStore;
import org.ferrohsm.store.sqlite.SqliteStore;

/** Opens stores by their URL, so that the rest of FerroHSM needs to know no implementation. */
public final class Stores {
    private static final String SQLITE = "sqlite:";
    private static final String MEMORY = "memory:";
    private static final String SUPPORTED = "use sqlite:PATH, postgres://HOST/DATABASE or memory:";

    private Stores() {}

    /** Whether a URL names a store on a database server. */
    public static boolean isRemote(String url) {
        return url.startsWith("postgres://") || url.startsWith("postgresql://");
    }

    /** Whether the URL of a remote store has {@code accept-loss=true}, with which the store can only be backed up. */
    public static boolean acceptsLoss(String url) {
        return PostgresStore.acceptsLoss(url);
    }

    /**
     * Opens a store on this machine, making it if need be. {@code sqlite:PATH} takes PATH literally: nothing is decoded or
     * expanded. {@code memory:} is a new store each time.
     *
     * @throws IllegalArgumentException if the URL has no known form
     * @throws StoreException if the store cannot be opened
     */
    public static TokenStore open(String url) {
        if (url.startsWith(FileStore.SCHEME)) {
            return FileStore.open(Path.of(url.substring(FileStore.SCHEME.length())));
        }
        return url.equals(MEMORY) ? new MemoryStore() : SqliteStore.open(file(url));
    }

    /** Creates a file without rows for {@code tokenfile:PATH}, which {@link #open} never does. */
    public static void createTokenFile(Path file) throws IOException {
        FileStore.create(file);
    }

    /** Copies a store into memory, where its keys can be used but nothing can be changed. Messages call it {@code location}. */
    public static TokenStore readOnlyCopy(TokenStore source, String location) {
        try (MemoryStore rows = new MemoryStore()) {
            StoreCopy.duplicate(source, rows);
            return new ReadOnlyCopy(location, rows);
        }
    }

    /** The same for a {@linkplain #isRemote remote} store. */
    public static TokenStore connect(String url, Node node) {
        if (Host.has(Feature.CLUSTER) && Stores.class.getResource("/org/postgresql/Driver.class") == null) {
            throw new IllegalArgumentException(
                    "Java applications reach a PostgreSQL store through a daemon; start `ferrohsm daemon` and set mode = daemon.");
        }
        return PostgresStore.open(url, node);
    }

    /**
     * Creates a store's tables, or brings them to the current format.
     *
     * @param roles database roles that get the rights of a node
     * @param beforeUpgrade reads a store in an earlier format, which may still be in use, and returns whether to migrate it
     */
    public static Migration migrate(String url, List<String> roles, Predicate<StoreReader> beforeUpgrade) {
        if (isRemote(url)) {
            return PostgresMaintenance.migrate(url, roles, beforeUpgrade);
        }
        if (!roles.isEmpty()) {
            throw new IllegalArgumentException("Only a PostgreSQL store has roles; leave out --grant.");
        }
        if (url.startsWith(FileStore.SCHEME)) {
            open(url).close();
            return new Migration(FileStore.VERSION, FileStore.VERSION);
        }
        return SqliteStore.migrate(file(url), beforeUpgrade);
    }

    /**
     * Creates a database role that can log in with the password in a file. If the role exists, this sets its password and returns
     * false. A role that this user may not change, or that is used outside this store, must have that password already.
     */
    public static boolean createRole(String url, String role, Path passwordFile) {
        if (!isRemote(url)) {
            throw new IllegalArgumentException("Only a PostgreSQL store has roles; leave out --create-role.");
        }
        return PostgresMaintenance.createRole(url, role, passwordFile);
    }

    /** Fails with {@link StoreException.Kind#BUSY} if any process has the store open. A token file cannot tell. */
    public static void requireUnused(String url) {
        if (isRemote(url)) {
            PostgresMaintenance.requireUnused(url);
        } else if (!url.startsWith(FileStore.SCHEME)) {
            SqliteStore.requireUnused(file(url));
        }
    }

    private static Path file(String url) {
        if (url.equals(MEMORY)) {
            throw new IllegalArgumentException(
                    "A store in memory ends with its process; name a SQLite or PostgreSQL store.");
        }
        if (!url.startsWith(SQLITE)) {
            // The rest of a mistyped database URL might contain a password.
            throw new IllegalArgumentException(
                    "Unknown store type \"" + url.replaceFirst("(?s)([:=]).+", "$1...") + "\"; " + SUPPORTED + ".");
        }
        String path = url.substring(SQLITE.length());
        if (path.isEmpty()) {
            throw new IllegalArgumentException("\"" + url + "\" has no path; " + SUPPORTED + ".");
        }
        try {
            return Path.of(path);
        } catch (InvalidPathException e) {
            throw new IllegalArgumentException("\"" + url + "\" has an invalid path; " + SUPPORTED + ".", e);
        }
    }

    /** Whether a remote store has been created. Opening it would create its tables, which would be in the way of a restored dump. */
    public static boolean hasTables(String url) {
        return PostgresMaintenance.hasTables(url);
    }
}
