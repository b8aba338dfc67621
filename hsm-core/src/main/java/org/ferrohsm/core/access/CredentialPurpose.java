// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.access;

import java.util.Locale;
import java.util.Optional;
import org.ferrohsm.core.admin.ClientOperations.CredentialInfo;
import org.ferrohsm.core.admin.ClientOperations.Identity;
import org.ferrohsm.core.admin.SignInFile;

/**
 * What a credential is for. Only a credential for the same purpose replaces it.
 *
 * @param callers the id of the identity that the service keeps it for; empty if there is none, or the token does not know it
 */
public record CredentialPurpose(Form form, String callers) {
    /** How its holder calls. */
    public enum Form {
        API_TOKEN,
        REMOTE,
        KMIP,
        JWT,
        CERTIFICATE,
        SIGN_INS;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    static CredentialPurpose of(String client, CredentialInfo credential, Optional<Callers> callers) {
        if (credential.kmipCertificate().isPresent()) {
            return new CredentialPurpose(Form.KMIP, "");
        }
        if (!credential.certificate()) {
            return new CredentialPurpose(credential.isRemote() ? Form.REMOTE : Form.API_TOKEN, "");
        }
        return callers.map(each -> new CredentialPurpose(
                        each.identity().kind() == Identity.Kind.JWT ? Form.JWT : Form.CERTIFICATE, each.id()))
                .orElse(new CredentialPurpose(client.equals(SignInFile.CLIENT) ? Form.SIGN_INS : Form.CERTIFICATE, ""));
    }

    /** An unknown identity may be any. */
    boolean isSameAs(CredentialPurpose other) {
        return equals(other)
                || (isForCallers() && other.isForCallers() && (callers.isEmpty() || other.callers.isEmpty()));
    }

    private boolean isForCallers() {
        return form == Form.JWT || form == Form.CERTIFICATE;
    }
}
