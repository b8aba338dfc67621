// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin;

import java.util.List;
import org.ferrohsm.core.admin.ChangeOperations.ServiceFile;
import org.ferrohsm.core.admin.ClientOperations.Identity;
import org.ferrohsm.core.admin.ClientOperations.NewCredential;

/** The credentials that the service keeps, on their way to a new machine (docs/operate/recovery.md). */
public interface CredentialOperations {
    /** A credential's file without its secret, which stands between {@code before} and {@code after}. */
    record FileForm(String extension, String before, String after) {}

    /**
     * What {@link #reissue} has done.
     *
     * @param credentials the ids of those that have changed
     * @param files those with new secrets
     * @param stranded the clients whose file is lost, and whose form the token does not have
     */
    record Reissued(List<String> credentials, List<ServiceFile> files, List<String> stranded) {}

    /**
     * Creates a credential that the service keeps for callers with this identity, which no other token may have. No other client may
     * have JWTs that could meet the same conditions. The token also keeps the file's form, if the caller could put a file into the
     * service's folder.
     *
     * @param identity for JWTs, its name is the exact subject, or empty
     * @param claims as {@link JwtConditions} has them
     */
    NewCredential create(
            long session,
            String client,
            Identity identity,
            List<String> claims,
            long days,
            String account,
            FileForm file);

    /**
     * For the SO, as root or the daemon's user: gives the service's credentials to an account, with new secrets where their files are
     * lost. Under a policy it needs approval, except in the week after a restore.
     *
     * @param clients empty for all
     * @param present the ids of the credentials whose files the machine has, separated by spaces
     */
    Reissued reissue(long session, String account, List<String> clients, String present);
}
