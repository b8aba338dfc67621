// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin.local;

import java.lang.reflect.Method;
import java.util.List;
import org.ferrohsm.core.admin.Administration;
import org.ferrohsm.core.boot.HsmHost;
import org.ferrohsm.core.findings.FindingList;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.session.Caller;

/** The few operations that a sealed daemon answers. All others, including any added later, say why its store is not open. */
public record SealedAdministration(HsmHost host, Caller caller) {
    public Administration operations() {
        return Proxies.of((proxy, method, arguments) -> answer(method, arguments));
    }

    private Object answer(Method method, Object[] arguments) {
        return switch (method.getDeclaringClass().getSimpleName() + "." + method.getName()) {
            case "StoreOperations.location" -> LocalStore.location(host.config());
            case "SealOperations.status" -> host.status();
            case "SealOperations.unseal" -> host.unseal(caller, (SecretBytes) arguments[0]);
            case "SealOperations.check" -> {
                caller.requireOfficer("check the seals");
                yield host.check();
            }
            case "FindingOperations.examine" -> {
                if (host.awaitsStore()) {
                    throw host.whyClosed();
                }
                yield FindingList.ofSealedStore(caller.isOfficer() ? host.check() : List.of(), HsmHost.sealed());
            }
            default -> throw host.whyClosed();
        };
    }
}
