// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.keys;

import java.security.KeyPair;
import java.util.List;
import org.ferrohsm.interop.walk.Web;

/** A new token, and every way to it. */
final class Doors implements AutoCloseable {
    final Site site;
    final Kind kind;
    final Policy policy;
    final Web web;
    final RawDoor raw;
    final JavaDoor java;
    final HttpDoor rest;
    final KmipDoor kmip;
    final Approvers approvers;

    /** The key that {@code import pem} is given again and again. */
    final KeyPair repeated = Authority.newPair();

    final byte[] wrappedCargo;

    Doors(Site site, Kind kind, Policy policy) {
        this.site = site;
        this.kind = kind;
        this.policy = policy;
        web = site.reset(policy);
        raw = new RawDoor(site.node, kind);
        java = new JavaDoor(site.node, kind);
        rest = new HttpDoor(web, kind, false);
        kmip = new KmipDoor(site.connectKmip());
        approvers = new Approvers(raw.cryptoki.administration(), raw.session.handle(), site.clock);
        wrappedCargo = raw.wrappedCargo();
    }

    /** Those that can use the round's kind of key. */
    List<Door> all() {
        return kind == Kind.KEK
                ? List.of(rest, raw)
                : List.of(rest, new CommandDoor(site.node, kind), new HttpDoor(web, kind, true), java, raw);
    }

    @Override
    public void close() {
        try (raw) {
            java.close();
            kmip.client().close();
        }
    }
}
