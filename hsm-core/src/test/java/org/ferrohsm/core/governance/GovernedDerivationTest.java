// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import static org.ferrohsm.core.fixture.GovernedToken.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.nio.file.Path;
import java.util.UUID;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.mechanism.parameter.OtherKeyParameters;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.object.PolicyTags;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What people approve who let a key take part in a derivation whose base key is another. */
class GovernedDerivationTest {
    private static final String POLICY = """
            {"ferrohsm-policy": 3, "version": 2, "default": "allow",
             "administration": {"approvals": [{"group": "officers", "count": 1}]},
             "rules": [
              {"name": "vault", "keys": {"tags": ["vault"]}, "operations": ["derive"],
               "approvals": [{"group": "release", "count": 1}]}]}
            """;

    @Test
    void an_approval_is_for_one_base_key_and_one_template(@TempDir Path folder) {
        try (GovernedToken governed = new GovernedToken(folder)) {
            Session officer = governed.officer();
            governed.apply(officer, POLICY, governed.olga);
            governed.fixture.hsm.sessions().close(officer);
            Session session = governed.user();
            long tagged = governed.fixture
                    .hsm
                    .keys()
                    .generate(
                            session,
                            MechanismCall.of(Ckm.CKM_GENERIC_SECRET_KEY_GEN),
                            Template.builder()
                                    .put(Cka.CKA_VALUE_LEN, 32)
                                    .put(Cka.CKA_SENSITIVE, true)
                                    .put(Cka.CKA_DERIVE, true)
                                    .put(Cka.CKA_SIGN, false)
                                    .put(Cka.CKA_VERIFY, false)
                                    .put(Cka.CKA_ENCRYPT, false)
                                    .put(Cka.CKA_DECRYPT, false)
                                    .put(PolicyTags.ATTRIBUTE, "vault")
                                    .build());
            long told = known(governed, session, 1);
            Template template = Template.builder().put(Cka.CKA_SENSITIVE, true).build();
            UUID request = refused(() -> derive(governed, session, told, tagged, template));
            governed.approve(request, governed.alice);
            long another = known(governed, session, 2);
            assertNotEquals(request, refused(() -> derive(governed, session, another, tagged, template)));
            Template labelled = template.toBuilder().put(Cka.CKA_LABEL, "other").build();
            assertNotEquals(request, refused(() -> derive(governed, session, told, tagged, labelled)));
            assertEquals(RequestState.APPROVED, governed.request(request).state());
            derive(governed, session, told, tagged, template);
            assertEquals(RequestState.CONSUMED, governed.request(request).state());
        }
    }

    private static long known(GovernedToken governed, Session session, int first) {
        byte[] value = new byte[32];
        value[0] = (byte) first;
        return governed.fixture
                .hsm
                .objects()
                .create(
                        session,
                        Template.builder()
                                .put(Cka.CKA_CLASS, Cko.CKO_SECRET_KEY)
                                .put(Cka.CKA_KEY_TYPE, Ckk.CKK_GENERIC_SECRET)
                                .put(Cka.CKA_VALUE, value)
                                .put(Cka.CKA_SENSITIVE, false)
                                .put(Cka.CKA_EXTRACTABLE, true)
                                .put(Cka.CKA_DERIVE, true)
                                .build());
    }

    private static void derive(GovernedToken governed, Session session, long base, long other, Template template) {
        MechanismCall call = new MechanismCall(Ckm.CKM_CONCATENATE_BASE_AND_KEY, new OtherKeyParameters(other, null));
        governed.fixture.hsm.keys().derive(session, call, base, template);
    }
}
