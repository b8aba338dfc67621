// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.net.URI;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.ferrohsm.core.backup.place.BucketPlace;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.http.Endpoint;
import org.ferrohsm.core.http.Retries;
import org.ferrohsm.crypto.engine.Engines;

/** Makes places of their names: {@code PATH}, {@code file:PATH} or {@code s3:URL}. */
public final class BackupPlaces {
    /** One letter before the colon is a drive. */
    private static final Pattern SERVER = Pattern.compile("(?i)s3:.*|(?!file:)[a-z][a-z0-9+]+://.*");

    private static final Pattern BUCKET = Pattern.compile("(?i)s3:https?://[^/@?#]+/[^?#]+");

    private BackupPlaces() {}

    /** Whether a name is that of a bucket, or is meant to be, rather than a path. */
    public static boolean isRemote(String name) {
        return SERVER.matcher(name).matches();
    }

    /**
     * The place with this name. Nothing is read or written yet.
     *
     * @throws org.ferrohsm.core.fault.HsmException ARGUMENTS_BAD if it is no such name
     */
    public static Place of(HsmConfig config, String name) {
        return of(config, name, new Retries());
    }

    /** The same, with other pauses between a bucket's requests. */
    public static Place of(HsmConfig config, String name, Retries retries) {
        try {
            if (!isRemote(name)) {
                return config.surroundings().folderPlace(Path.of(name.replaceFirst("^file:", "")));
            }
            if (!BUCKET.matcher(name).matches()) {
                throw new IllegalArgumentException("a bucket is named s3:https://HOST/BUCKET/PREFIX, such as"
                        + " s3:https://s3.eu-central-1.amazonaws.com/backups/hsm, and its key is in"
                        + " audit.anchor.s3.key.file");
            }
            return new BucketPlace(
                    URI.create(name.substring("s3:".length())),
                    config.anchorSettings(new Engines(), Machine.clock()),
                    retries);
        } catch (IllegalArgumentException e) {
            throw Fault.ARGUMENTS_BAD.because(
                    Endpoint.redact(name + " is not a place for backups: " + e.getMessage()), e);
        }
    }
}
