// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.pki;

import java.net.IDN;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;

/** What else a certificate is for: hosts, addresses, people. */
final class AlternativeNames {
    private AlternativeNames() {}

    /** Empty if there are none. */
    static Optional<GeneralNames> parse(List<String> typed) {
        return typed.isEmpty()
                ? Optional.empty()
                : Optional.of(new GeneralNames(
                        typed.stream().map(AlternativeNames::name).toArray(GeneralName[]::new)));
    }

    /** The kind may be said as OpenSSL does, e.g. {@code DNS:www.example.org}, or be left to what the name looks like. */
    private static GeneralName name(String typed) {
        int colon = typed.indexOf(':');
        String kind = colon < 0 ? "" : typed.substring(0, colon).strip().toLowerCase(Locale.ROOT);
        String value = typed.substring(colon + 1).strip();
        try {
            return switch (kind) {
                case "dns" -> checked(GeneralName.dNSName, value);
                case "ip" -> checked(GeneralName.iPAddress, value);
                case "email" -> checked(GeneralName.rfc822Name, value);
                case "uri" -> checked(GeneralName.uniformResourceIdentifier, value);
                default -> checked(tag(typed.strip()), typed.strip());
            };
        } catch (IllegalArgumentException e) {
            throw new CliException(
                    ExitCode.USAGE,
                    "--name " + typed
                            + " is not a valid name: separate names with commas, e.g. www.example.org,192.0.2.1");
        }
    }

    /** Certificates hold these names in ASCII, and international host names as Punycode (RFC 5280 section 7.2). */
    private static GeneralName checked(int tag, String name) {
        boolean isHost = tag == GeneralName.dNSName;
        if (isHost && name.matches(".*[\u00df\u03c2].*")) {
            // Java implements IDNA2003, which maps these two letters to others, and so names another domain.
            throw new CliException(ExitCode.USAGE, "--name " + name + " is ambiguous: write it in Punycode (xn--...)");
        }
        String ascii = isHost ? IDN.toASCII(name) : name;
        if (!ascii.matches(isHost ? "(\\*\\.)?[\\w-]+(\\.[\\w-]+)*" : "[!-~]+")) {
            throw new IllegalArgumentException(name);
        }
        return new GeneralName(tag, ascii);
    }

    private static int tag(String name) {
        if (name.contains("://")) {
            return GeneralName.uniformResourceIdentifier;
        }
        if (name.contains("@")) {
            return GeneralName.rfc822Name;
        }
        return name.contains(":") || name.matches("[0-9.]+") ? GeneralName.iPAddress : GeneralName.dNSName;
    }
}
