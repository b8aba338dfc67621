// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.issuer;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ferrohsm.audit.cbor.CborWriter;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.cbor.RowFields;
import org.ferrohsm.core.admin.IssuerOperations.IssuerInfo;
import org.ferrohsm.core.admin.IssuerOperations.IssuerSettings;
import org.ferrohsm.core.admin.IssuerOperations.KeyState;
import org.ferrohsm.core.governance.Registry;
import org.ferrohsm.core.governance.ledger.GovernanceTime.Mark;
import org.ferrohsm.crypto.engine.WebSignature;

/** An issuer as the token stores it. Each change gives a new one. */
record Issuer(IssuerSettings settings, IssuerKey active, IssuerKey next, List<IssuerKey> retired) {
    static final String KIND = "issuer/";

    /** An issuer whose keys begin their states now. */
    static Issuer of(IssuerSettings settings, IssuerKey active, IssuerKey next, List<IssuerKey> retired, Mark now) {
        return new Issuer(
                settings,
                active.become(KeyState.ACTIVE, now, settings.rotateAfter()),
                next.become(KeyState.NEXT, now, settings.rotateAfter()),
                retired.stream().filter(key -> !key.isDue(now)).toList());
    }

    WebSignature algorithm() {
        return WebSignature.valueOf(settings.algorithm());
    }

    Issuer rotated(IssuerKey fresh, Mark now) {
        return of(
                settings,
                next,
                fresh,
                with(active.become(KeyState.RETIRED, now, Timetable.retention(settings))).retired,
                now);
    }

    Issuer with(IssuerKey old) {
        return new Issuer(
                settings,
                active,
                next,
                Stream.concat(Stream.of(old), retired.stream()).toList());
    }

    IssuerInfo info(Mark now) {
        return new IssuerInfo(settings, valid(now).map(IssuerKey::published).toList());
    }

    /** The keys whose tokens are valid. */
    Stream<IssuerKey> valid(Mark now) {
        return Stream.concat(Stream.of(active, next), retired.stream().filter(key -> !key.isDue(now)));
    }

    Stream<IssuerKey> keys() {
        return Stream.concat(Stream.of(active, next), retired.stream());
    }

    static Optional<Issuer> find(Registry.Rows rows, String name) {
        return rows.get(KIND + name).map(Issuer::decode);
    }

    /** The change that stores this issuer. */
    Optional<Registry.Change> stored(String description, boolean needsApproval) {
        RecordFields fields = RowFields.begin();
        fields.put(2, settings.name());
        fields.put(3, settings.url());
        fields.put(4, settings.algorithm());
        fields.put(5, String.join(" ", settings.audiences()));
        fields.put(6, settings.maxLifetime());
        fields.put(7, settings.rotateAfter());
        fields.put(8, settings.cacheFor());
        RowFields.putList(fields, 9, keys().toList(), IssuerKey::encode);
        return Optional.of(new Registry.Change(
                description, needsApproval, KIND + settings.name(), CborWriter.encode(fields.dictionary())));
    }

    static Issuer decode(byte[] row) {
        return RowFields.decode(row, fields -> {
            List<IssuerKey> keys = RowFields.list(fields, 9, IssuerKey::decode);
            return new Issuer(
                    new IssuerSettings(
                            fields.text(2),
                            fields.text(3),
                            fields.text(4),
                            RowFields.words(fields.text(5)),
                            fields.number(6),
                            fields.number(7),
                            fields.number(8)),
                    keys.get(0),
                    keys.get(1),
                    keys.subList(2, keys.size()));
        });
    }
}
