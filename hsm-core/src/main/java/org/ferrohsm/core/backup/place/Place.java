// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.place;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A backup place: a folder or bucket in which files are added and deleted, but never changed. Nothing that it returns
 * is trusted. Implementations are thread-safe.
 *
 * <p>A file's name is a path such as {@code a/b/c}. Each part consists of letters, digits, dots, hyphens and
 * underscores, and does not begin with a dot.
 */
public interface Place {
    /** A file, and its length in bytes. */
    record Item(String name, long size) {}

    /** Returns the name of the place for messages and audit records. It contains no password. */
    String name();

    /** Returns the path if the place is a folder, and empty if it is a bucket. */
    Optional<Path> folder();

    /**
     * Prepares a new place for use, and does nothing if that has been done. Until then, reading, listing or writing a
     * folder fails with {@link PlaceException.Kind#NOT_SET_UP}; a bucket needs no preparation. A store must not call
     * this for a place that it has already written to, because an empty folder then means that the disk is not mounted.
     */
    void setUp() throws PlaceException;

    /** Checks that the place is reachable and has the features that a writer relies on, and throws otherwise. */
    default void probe() throws PlaceException {
        list("none/");
    }

    /** Lists the files whose names begin with {@code prefix}, sorted by name. */
    List<Item> list(String prefix) throws PlaceException;

    /**
     * Returns the sorted names of the folders directly below {@code prefix}, which is empty or ends with a slash. The
     * result may include empty folders. This default lists every file, but {@link FolderPlace} and {@link BucketPlace}
     * override it so that the cost does not grow with the number of files.
     */
    default List<String> folders(String prefix) throws PlaceException {
        return FileNames.folders(prefix, list(prefix).stream().map(Item::name));
    }

    /** Opens a file for reading. */
    InputStream read(String name) throws PlaceException;

    /**
     * Adds a file atomically, and returns once it is durable. If the file exists with the same content, the call
     * succeeds, so a call whose outcome is unknown can be repeated. If it exists with other content, the call fails
     * with {@link PlaceException.Kind#TAKEN}.
     */
    void add(String name, InputStream content) throws PlaceException;

    default void add(String name, byte[] content) throws PlaceException {
        add(name, new ByteArrayInputStream(content));
    }

    /** Deletes a file, if it exists. */
    void delete(String name) throws PlaceException;

    /** Whether the place can refuse to delete files, as a bucket with object lock does. */
    boolean isLocked() throws PlaceException;
}
