// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.anchor;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Function;
import java.util.function.Supplier;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.http.Proxies;
import org.ferrohsm.core.remote.AccessKey;
import org.ferrohsm.core.text.Setting;
import org.ferrohsm.core.text.SmallText;
import org.ferrohsm.crypto.engine.Engines;

/**
 * What anchors need of their surroundings.
 *
 * @param receipts the folder for what anchors give in return
 * @param gitRemote where git pushes to; empty for nowhere
 * @param s3KeyFile holds {@code access-key-id = ...} and {@code secret-access-key = ...}; looked up late, since the drop-in's store has none
 * @param s3Identity reads that file if it names an identity instead
 * @param s3Region the region that requests are signed for
 * @param s3Days for how long objects stay locked
 * @param engines digests and signatures
 * @param clock wall time
 */
public record AnchorSettings(
        Path receipts,
        String gitRemote,
        Supplier<Path> s3KeyFile,
        Function<Path, Supplier<AccessKey>> s3Identity,
        String s3Region,
        int s3Days,
        Proxies proxies,
        Engines engines,
        Clock clock) {
    /** Reads the file of the key for S3. */
    public Supplier<AccessKey> s3Keys() {
        Path file = s3KeyFile.get();
        try {
            return parseS3Key(SmallText.read(file), file)
                    .<Supplier<AccessKey>>map(key -> () -> key)
                    .orElseGet(() -> s3Identity.apply(file));
        } catch (IOException e) {
            throw Fault.ARGUMENTS_BAD.because("cannot read the key for S3, audit.anchor.s3.key.file = " + file, e);
        }
    }

    /** The key in the text of such a file; empty if it names an identity instead. */
    public static Optional<AccessKey> parseS3Key(String text, Path file) {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(text));
        } catch (IOException | IllegalArgumentException e) {
            throw Fault.ARGUMENTS_BAD.because(file + " has a backslash that begins no valid escape", e);
        }
        if (properties.containsKey("identity") || properties.containsKey("credentials-command")) {
            return Optional.empty();
        }
        String keyId = Setting.value(properties.getProperty("access-key-id", ""));
        String secret = Setting.value(properties.getProperty("secret-access-key", ""));
        if (keyId.isEmpty() || secret.isEmpty()) {
            throw Fault.ARGUMENTS_BAD.because(
                    file + " must have the lines access-key-id = ID and secret-access-key = KEY, or name an identity");
        }
        return Optional.of(new AccessKey(keyId, secret, ""));
    }
}
