// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.identity;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import org.ferrohsm.core.admin.KmipFile;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.text.SmallText;
import org.ferrohsm.rest.http.Causes;

/** The credentials that the service keeps for KMIP clients. Nothing is remembered, so a new file works at once. */
public record KmipClients(Path folder) {
    /**
     * The credential for a peer that has proved that it holds this certificate's key. The daemon knows whether it is still valid.
     *
     * @throws org.ferrohsm.core.fault.HsmException PIN_INCORRECT if there is none
     */
    public String credential(X509Certificate peer) {
        String fingerprint = KmipFile.fingerprint(peer);
        Path file = folder.resolve(KmipFile.name(fingerprint));
        try {
            return KmipFile.secretIn(SmallText.ascii(Files.readAllBytes(file)), fingerprint)
                    .orElseThrow(() -> Fault.PIN_INCORRECT.because(
                            file + " is damaged: revoke its credential, and enrol the certificate again"));
        } catch (NoSuchFileException e) {
            throw Fault.PIN_INCORRECT.because(
                    "the certificate with the SHA-256 " + fingerprint
                            + " is not that of a client: enrol it with `ferrohsm client kmip`, or copy its file from the node where that ran");
        } catch (IOException e) {
            throw Fault.PIN_INCORRECT.because("the service cannot read " + file + ": " + Causes.of(e), e);
        }
    }
}
