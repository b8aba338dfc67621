// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.access.ServiceAccounts;
import org.ferrohsm.core.admin.KmipFile;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.Machine;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.config.ServiceFolders;
import org.ferrohsm.core.fault.HsmException;

/** Compares what a token's credentials need with the service's folder on this machine. */
public final class ServiceAccount {
    private ServiceAccount() {}

    /** Says which KMIP clients have a certificate whose file the service's folder lacks, as after a restore on a new machine. */
    public static Optional<String> lostFiles(HsmConfig config, Hsm hsm, Session session) {
        if (!Files.isDirectory(Path.of(config.value(ConfigKey.SERVE_FOLDER)))) {
            return Optional.empty();
        }
        Path folder = ServiceFolders.clients(config::value);
        long now = Machine.clock().millis();
        try {
            List<String> clients = hsm.admin().clients().list(session.handle()).stream()
                    .filter(each -> each.credentials().stream()
                            .filter(credential -> credential.expires() > now)
                            .flatMap(credential -> credential.kmipCertificate().stream())
                            // That is false if this account cannot look into the folder.
                            .anyMatch(fingerprint -> Files.notExists(folder.resolve(KmipFile.name(fingerprint)))))
                    .map(each -> each.client().name())
                    .toList();
            return clients.isEmpty()
                    ? Optional.empty()
                    : Optional.of(folder + " lacks the file for a KMIP certificate of " + String.join(", ", clients)
                            + ", so the service refuses that certificate");
        } catch (HsmException e) {
            // Whatever is wrong with the token or the caller's rights is reported elsewhere.
            return Optional.empty();
        }
    }

    /** Why clients would be refused here; empty if they would not, or if this account cannot tell. */
    public static Optional<String> problem(HsmConfig config, Hsm hsm, Session session) {
        if (config.isDropIn()) {
            return Optional.empty();
        }
        ServiceAccounts accounts = new ServiceAccounts(Machine.clock().millis());
        try {
            hsm.admin()
                    .clients()
                    .list(session.handle())
                    .forEach(each -> accounts.add(each.client().name(), each.credentials()));
        } catch (HsmException e) {
            // Whatever is wrong with the token or the caller's rights is reported elsewhere.
            return Optional.empty();
        }
        return accounts.problemWith(Path.of(config.value(ConfigKey.SERVE_FOLDER)));
    }
}
