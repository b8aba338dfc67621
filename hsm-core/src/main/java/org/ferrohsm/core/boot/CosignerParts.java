// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.security.SecureRandom;
import java.util.function.LongSupplier;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.core.cosign.Cosigner;
import org.ferrohsm.core.cosign.Front;
import org.ferrohsm.core.cosign.GroupFiles;
import org.ferrohsm.core.cosign.Joins;
import org.ferrohsm.core.cosign.SharedObjects;
import org.ferrohsm.core.governance.Registry;
import org.ferrohsm.core.named.NamedKeys;
import org.ferrohsm.core.service.ShareGate;
import org.ferrohsm.core.threshold.Links;
import org.ferrohsm.core.token.Slots;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.object.ObjectResolver;

/** What deals shared keys and co-signs with them. */
public record CosignerParts(Joins joins, Cosigner cosigner, Front front) implements AutoCloseable {
    static CosignerParts of(
            NamedKeys named,
            ObjectResolver resolver,
            Slots slots,
            Links links,
            AuditLog audit,
            Engines engines,
            LongSupplier nanos) {
        SharedObjects objects = new SharedObjects(named, resolver);
        ShareGate gate = new ShareGate(named.gate(), named.governance(), audit, named.clock());
        Joins joins = new Joins(new Registry(named.governance(), slots), objects, gate, named.random());
        return new CosignerParts(
                joins,
                new Cosigner(new Cosigner.Parts(joins, objects, gate, named, engines), nanos),
                new Front(new GroupFiles(named, objects, links), links, audit));
    }

    static Links links(HsmConfig config, SecureRandom random) {
        return new Links(
                config::cosignerFolder,
                config::proxies,
                config.cosignerTimeout(),
                random,
                config.failures(),
                config.isTrial());
    }

    @Override
    public void close() {
        cosigner.close();
        front.links().close();
    }
}
