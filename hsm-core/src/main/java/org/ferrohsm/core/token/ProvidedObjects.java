// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.profile.ProfileRules;
import org.ferrohsm.crypto.engine.FipsModule;
import org.ferrohsm.crypto.mechanism.MechanismTable;
import org.ferrohsm.crypto.object.BuiltIns;
import org.ferrohsm.crypto.object.HsmObject;
import org.jspecify.annotations.Nullable;

/** The objects that each token has without storing them: its description, and one for each mechanism. */
final class ProvidedObjects {
    private final BuiltIns builtIns = new BuiltIns();
    private final MechanismTable table;
    private final Optional<HsmObject> validation;

    ProvidedObjects(MechanismTable table, @Nullable FipsModule module) {
        this.validation = module == null
                ? Optional.empty()
                : module.certificate().map(number -> BuiltIns.validation(module.name(), number));
        this.table = table;
    }

    Optional<HsmObject> find(UUID id) {
        return id.equals(BuiltIns.VALIDATION) ? validation : builtIns.find(id);
    }

    Stream<HsmObject> matching(Template template, Supplier<ProfileRules> rules) {
        return ofClass(template, rules).filter(object -> Matching.matches(object, template));
    }

    /**
     * Only a search for their class sees them (PKCS#11 3.2 section 4.12). Tools list what any other search finds as unknown objects,
     * whose URL is that of the whole token.
     */
    private Stream<HsmObject> ofClass(Template template, Supplier<ProfileRules> rules) {
        AttributeValue objectClass = template.get(Cka.CKA_CLASS);
        if (objectClass == null ? template.contains(Cka.CKA_PROFILE_ID) : objectClass.asLong() == Cko.CKO_PROFILE) {
            return builtIns.profiles().stream();
        }
        if (objectClass != null && objectClass.asLong() == Cko.CKO_VALIDATION) {
            return validation.stream();
        }
        if (objectClass == null || objectClass.asLong() != Cko.CKO_MECHANISM) {
            return Stream.empty();
        }
        ProfileRules served = rules.get();
        return table.types().stream()
                .filter(type -> served.serves(table.require(type)))
                .map(BuiltIns::mechanism);
    }
}
