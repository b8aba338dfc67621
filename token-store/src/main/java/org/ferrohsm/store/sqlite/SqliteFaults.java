// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.sqlite;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreException.Kind;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteErrorCode;

/** Turns what SQLite and the file system report into the store's exceptions, naming the file and what to do. */
final class SqliteFaults {
    /** The shared memory beside a database takes so much, and cannot be made where there is less. */
    private static final long LEAST_SPACE = 32_768;

    private SqliteFaults() {}

    static StoreException of(Path file, SQLException fault) {
        if (lacksLibrary(fault)) {
            return new StoreException(
                    Kind.INACCESSIBLE,
                    "SQLite's native library cannot be loaded from "
                            + System.getProperty("org.sqlite.tmpdir", System.getProperty("java.io.tmpdir"))
                            + "; if that folder is mounted noexec or is not writable, name another with -Dorg.sqlite.tmpdir",
                    fault);
        }
        if (primary(fault.getErrorCode()) == SQLiteErrorCode.SQLITE_ERROR.code) {
            // SQLite's generic code means damage only if a part of the schema is gone.
            return detail(fault).matches("(?s).*no such (table|column|index).*")
                    ? of(Kind.DAMAGED, file, detail(fault), fault)
                    : new StoreException(
                            Kind.INACCESSIBLE,
                            "SQLite refused a statement on the store " + file + " (" + detail(fault)
                                    + "); check the version of the SQLite driver, and run `ferrohsm doctor`",
                            fault);
        }
        return of(kind(fault.getErrorCode()), file, detail(fault), fault);
    }

    static StoreException of(Path file, IOException fault) {
        return of(Kind.INACCESSIBLE, file, fault.toString(), fault);
    }

    private static StoreException of(Kind kind, Path file, String detail, Exception fault) {
        Volume volume = kind == Kind.INACCESSIBLE ? Volume.of(file) : Volume.OTHER;
        return switch (volume) {
            case FULL -> new StoreException(Kind.FULL, sentence(Kind.FULL, file) + " (" + detail + ")", fault);
            case READ_ONLY -> readOnly(file, fault);
            case OTHER -> new StoreException(kind, sentence(kind, file) + " (" + detail + ")", fault);
        };
    }

    /** The store is on a volume that nobody can write to. */
    static StoreException readOnly(Path file, @Nullable Exception fault) {
        return new StoreException(
                Kind.INACCESSIBLE,
                "The store " + file
                        + " is on a read-only file system, but every use of a key must be recorded; make the"
                        + " volume writable again",
                fault);
    }

    /** What SQLite does not tell: why a file cannot be read or written. */
    private enum Volume {
        FULL,
        READ_ONLY,
        OTHER;

        static Volume of(Path file) {
            try {
                FileStore volume = Files.getFileStore(existing(file));
                if (volume.isReadOnly()) {
                    return READ_ONLY;
                }
                return volume.getTotalSpace() > 0 && volume.getUsableSpace() < LEAST_SPACE ? FULL : OTHER;
            } catch (IOException e) {
                return OTHER;
            }
        }

        private static Path existing(Path file) {
            Path place = file.toAbsolutePath();
            while (Files.notExists(place) && place.getParent() != null) {
                place = place.getParent();
            }
            return place;
        }
    }

    /** By the message, because older drivers have no exception class for it. */
    private static boolean lacksLibrary(SQLException fault) {
        return fault.getCause() instanceof UnsatisfiedLinkError || detail(fault).contains("No native library");
    }

    /** True where a row broke one of the schema's rules. */
    static boolean isConstraint(SQLException fault) {
        return primary(fault.getErrorCode()) == SQLiteErrorCode.SQLITE_CONSTRAINT.code;
    }

    private static Kind kind(int code) {
        if (code == SQLiteErrorCode.SQLITE_IOERR_CORRUPTFS.code
                || code == SQLiteErrorCode.SQLITE_IOERR_SHORT_READ.code) {
            return Kind.DAMAGED;
        }
        SQLiteErrorCode primary = SQLiteErrorCode.getErrorCode(primary(code));
        return switch (primary) {
            case SQLITE_CORRUPT, SQLITE_NOTADB, SQLITE_FORMAT, SQLITE_MISMATCH -> Kind.DAMAGED;
            case SQLITE_FULL, SQLITE_TOOBIG -> Kind.FULL;
            case SQLITE_BUSY, SQLITE_LOCKED, SQLITE_PROTOCOL -> Kind.BUSY;
            default -> Kind.INACCESSIBLE;
        };
    }

    private static int primary(int code) {
        return code & 0xFF;
    }

    private static String sentence(Kind kind, Path file) {
        return switch (kind) {
            case DAMAGED -> "The store " + file + " is damaged; restore it from a backup";
            case FULL -> "No space is left for the store " + file + "; free some on its volume";
            case BUSY -> "Another process held the store " + file + " for too long; try again when it has finished";
            default -> "The store " + file + " cannot be read or written; check its volume, folder and permissions";
        };
    }

    private static String detail(SQLException fault) {
        Throwable cause = fault.getCause();
        return cause == null ? String.valueOf(fault.getMessage()) : fault.getMessage() + ": " + cause.getMessage();
    }
}
