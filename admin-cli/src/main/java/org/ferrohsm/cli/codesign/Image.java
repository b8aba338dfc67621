// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.codesign;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * A container image. Neither part has a character that JSON would escape.
 *
 * @param name the registry and the repository, as cosign writes them
 * @param digest the SHA-256 of the image's manifest, in hexadecimal
 */
public record Image(String name, String digest) {
    private static final Pattern WITH_DIGEST = Pattern.compile("([^@]*)@sha256:([0-9a-f]{64})");

    /** A registry has a dot or a port. Tools take any other first part for a user of Docker Hub. */
    private static final Pattern NAME = Pattern.compile(
            "([A-Za-z0-9-]+\\.[A-Za-z0-9.-]+(?::[0-9]+)?|[A-Za-z0-9-]+:[0-9]+)/([a-z0-9._/-]{1,255})(:.*)?");

    private static final String DOCKER_HUB = "index.docker.io";

    /** Reads {@code NAME@sha256:DIGEST}. */
    public static final class Converter implements ITypeConverter<Image> {
        @Override
        public Image convert(String text) {
            Matcher whole = WITH_DIGEST.matcher(text);
            if (!whole.matches()) {
                throw new TypeConversionException(
                        "write NAME@sha256:DIGEST, with the 64 lower-case hexadecimal digits of the image's digest");
            }
            Matcher name = NAME.matcher(whole.group(1));
            if (!name.matches()) {
                throw new TypeConversionException(
                        "write the image's name with its registry and in lower case, such as registry.example.org/acme/app");
            }
            if (name.group(3) != null) {
                throw new TypeConversionException("leave out the image's tag, because cosign does not sign it");
            }
            String registry = name.group(1).equals("docker.io") ? DOCKER_HUB : name.group(1);
            boolean isOfficial = registry.equals(DOCKER_HUB) && !name.group(2).contains("/");
            return new Image(registry + (isOfficial ? "/library/" : "/") + name.group(2), whole.group(2));
        }
    }

    @Override
    public String toString() {
        return name + "@sha256:" + digest;
    }
}
