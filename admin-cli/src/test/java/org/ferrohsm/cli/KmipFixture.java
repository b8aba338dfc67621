// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.pki.PemText;
import org.ferrohsm.cli.pki.X509Text;
import org.ferrohsm.core.admin.Administration;
import org.ferrohsm.core.admin.KmipFile;
import org.ferrohsm.core.admin.KmipOperations.Details;
import org.ferrohsm.core.admin.KmipOperations.Kind;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.junit.jupiter.api.BeforeEach;

/** A service's folder, and the calls that its KMIP listener makes for a certificate. */
abstract class KmipFixture extends ApplyFixture {
    static final byte[] VALUE = new byte[] {1, 2, 3};
    static final String ADD = "client add db1 --owner dba --allow kmip,create,fetch --keys db1/*";

    @BeforeEach
    final void makeServiceFolder() throws IOException {
        Files.createDirectory(folder.resolve("serve"));
        selfSigned("serve/tls");
        Files.writeString(operator.configuration(), "serve.folder = " + folder + "/serve\n", StandardOpenOption.APPEND);
    }

    final String openssl(String line) {
        return new OpenSsl(folder).run(line.split(" ", -1));
    }

    /** Writes NAME.key and NAME.crt. */
    final void selfSigned(String name) {
        openssl("req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 800 -subj /CN=self -keyout " + name
                + ".key -out " + name + ".crt");
    }

    final X509Certificate certificate(String file) throws IOException {
        return X509Text.read(PemText.certificates(Files.readAllBytes(folder.resolve(file)), file)
                .get(0));
    }

    /** What the service finds for the certificate in this file. */
    final String credential(String file) throws IOException {
        String fingerprint = KmipFile.fingerprint(certificate(file));
        return KmipFile.secretIn(Files.readString(clients().resolve(KmipFile.name(fingerprint))), fingerprint)
                .orElseThrow();
    }

    final <T> T call(Function<Administration, T> work) {
        try (Hsm hsm = Hsm.open(HsmConfig.load(operator.environment()))) {
            return work.apply(hsm.admin());
        }
    }

    final UUID register(String credential, String name) {
        Details details = new Details(Optional.of(name), List.of());
        return call(admin -> admin.kmip().register(credential, Kind.SECRET_DATA, VALUE.clone(), details))
                .id();
    }

    final byte[] fetch(String credential, UUID id) {
        return call(admin -> admin.kmip().fetch(credential, id)).value();
    }

    final void assertRefused(String credential, UUID id) {
        assertEquals(
                Fault.PIN_INCORRECT,
                assertThrows(HsmException.class, () -> fetch(credential, id)).fault());
    }
}
