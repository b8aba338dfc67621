// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.place;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Keeps files, which are added and deleted but never changed. Nothing that it returns is trusted. A file's name is a path such as
 * {@code a/b/c}, whose parts have letters, digits, dots, hyphens and underscores, and do not begin with a dot. Threads can share a
 * place.
 */
public interface Place {
    /** A file, and its length in bytes. */
    record Item(String name, long size) {}

    /** How messages and records name the place. It has no password. */
    String name();

    /** Its folder, if it is one. */
    Optional<Path> folder();

    /**
     * Sets up a new place, and does nothing to one that is set up. Until then, all other calls fail with {@link
     * PlaceException.Kind#NOT_SET_UP}. A store must not call this for a place that it has written to: there, an empty folder is a
     * disk that is not mounted.
     */
    void setUp() throws PlaceException;

    /** Fails if the place is away, or lacks something that a writer relies on. */
    default void probe() throws PlaceException {
        list("none/");
    }

    /** The files whose names begin with {@code prefix}, sorted by name. */
    List<Item> list(String prefix) throws PlaceException;

    /**
     * The sorted names of the folders directly below {@code prefix}, which is empty or ends with a slash. A folder may be empty. In a
     * real place, the cost does not grow with the files in them.
     */
    default List<String> folders(String prefix) throws PlaceException {
        return FileNames.folders(prefix, list(prefix).stream().map(Item::name));
    }

    /** A file's bytes. */
    InputStream read(String name) throws PlaceException;

    /**
     * Adds a file, which appears whole or not at all, and is durable when this returns. Adding the same bytes again succeeds, so a
     * call whose result is unknown can be repeated. Other bytes fail with {@link PlaceException.Kind#TAKEN}.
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
