// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.cert;

import java.util.List;
import org.ferrohsm.cli.pki.CertificateWriter;
import picocli.CommandLine.Option;

/** The options that say whom a certificate is for. */
final class OwnerOptions {
    @Option(
            names = "--subject",
            required = true,
            paramLabel = "NAME",
            description = "the owner, e.g. \"CN=www.example.org,O=Example,C=DE\"; a plain name becomes the CN")
    String subject = "";

    @Option(
            names = "--name",
            split = ",",
            paramLabel = "NAMES",
            description = "host names, IP addresses and e-mail addresses that it is valid for, separated by"
                    + " commas: www.example.org,192.0.2.1")
    List<String> names = List.of();

    CertificateWriter.Owner owner(boolean isAuthority) {
        return new CertificateWriter.Owner(subject, names, isAuthority);
    }
}
