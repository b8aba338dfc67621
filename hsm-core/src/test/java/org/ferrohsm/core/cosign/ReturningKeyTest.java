// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.cosign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.admin.NamedChange.Target;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.threshold.Group;
import org.ferrohsm.crypto.object.PolicyTags;
import org.junit.jupiter.api.Test;

/** A shared key that the front has lost, and fetches again with its group file. */
class ReturningKeyTest extends Federation {
    private void change(NamedChange change) {
        front.approved(() -> front.asUser.named().apply(front.user.handle(), change, ""));
    }

    @Test
    void it_needs_the_administration_and_has_the_tags_the_dates_and_the_id_that_it_last_had() {
        Group group = dealt(false);
        front.govern(Node.TWO_APPROVE);
        change(NamedChange.retag(Target.named("release"), "release"));
        front.approved(() -> {
            front.hsm
                    .objects()
                    .change(
                            front.user,
                            front.handle("release"),
                            Template.builder().put(Cka.CKA_END_DATE, "20991231").build());
            return true;
        });
        AttributeSet before = front.key("release").attributes();
        change(NamedChange.destroy(Target.named("release")));

        UUID request = assertThrows(
                        HsmException.class, () -> front.asUser.cosigners().share(front.user.handle(), group.encode()))
                .request();
        String asked = String.valueOf(
                front.vote(Objects.requireNonNull(request), Node.OFFICER).description());
        assertTrue(asked.contains("with the policy tags release"), asked);
        front.asUser.cosigners().share(front.user.handle(), group.encode());

        for (long type : List.of(PolicyTags.ATTRIBUTE, Cka.CKA_END_DATE, Cka.CKA_ID)) {
            assertEquals(before.get(type), front.key("release").attributes().get(type), Cka.name(type));
        }
        front.vote(
                Objects.requireNonNull(
                        assertThrows(HsmException.class, this::sign).request()),
                Node.ANN,
                Node.BOB);
        assertVerifies(sign());
    }
}
