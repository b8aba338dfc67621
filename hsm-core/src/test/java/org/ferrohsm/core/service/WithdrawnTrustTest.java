// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.KeyOperations;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.admin.NamedChange.Target;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.object.KeyStatus;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the SO says of a key holds for its copies. The simulator's rounds have the same for public keys. */
class WithdrawnTrustTest {
    @TempDir
    Path folder;

    private GovernedToken governed;
    private HsmRuntime hsm;

    @BeforeEach
    void open() {
        governed = new GovernedToken(folder);
        hsm = governed.fixture.hsm;
        in(governed.officer(), officer -> governed.apply(officer, GovernedToken.NEXT, governed.olga));
        in(
                governed.user(),
                user -> generate(
                        user,
                        Template.builder()
                                .put(Cka.CKA_TOKEN, true)
                                .put(Cka.CKA_LABEL, "transport")
                                .put(Cka.CKA_WRAP, true)
                                .put(Cka.CKA_UNWRAP, true)));
        approved(officer -> hsm.officer().trust(officer, id(officer, "transport"), true));
        in(
                governed.user(),
                user -> hsm.objects()
                        .copy(
                                user,
                                key(user, "transport"),
                                Template.builder().put(Cka.CKA_LABEL, "spare").build()));
    }

    @AfterEach
    void close() {
        governed.close();
    }

    @Test
    void a_copy_loses_the_trust_and_gets_it_back_only_with_votes() {
        in(governed.user(), this::wrapWithCopy);

        in(governed.officer(), officer -> hsm.officer().trust(officer, id(officer, "transport"), false));
        in(governed.user(), user -> assertFault(Fault.KEY_NOT_WRAPPABLE, () -> wrapWithCopy(user), "trusted key"));

        approved(officer -> hsm.officer().trust(officer, id(officer, "spare"), true));
        in(governed.user(), this::wrapWithCopy);
    }

    @Test
    void a_template_reaches_a_copy_in_the_trash() {
        in(
                governed.user(),
                user -> Stream.of(KeyOperations.Transition.SUSPEND, KeyOperations.Transition.TRASH)
                        .forEach(move -> hsm.lifecycle()
                                .named()
                                .apply(user, NamedChange.move(Target.named("spare"), move), "")));
        Template onlyInside = Template.builder().put(Cka.CKA_EXTRACTABLE, false).build();

        approved(officer ->
                hsm.officer().impose(officer, id(officer, "transport"), Cka.CKA_UNWRAP_TEMPLATE, onlyInside));

        Template trashed = Template.builder().put(KeyStatus.HIDDEN, "trashed").build();
        assertEquals(
                AttributeValue.of(onlyInside),
                hsm.officer().find(governed.officer(), trashed).get(0).get(Cka.CKA_UNWRAP_TEMPLATE));
    }

    private void wrapWithCopy(Session user) {
        long secret =
                generate(user, Template.builder().put(Cka.CKA_EXTRACTABLE, true).put(Cka.CKA_WRAP_WITH_TRUSTED, true));
        hsm.keys().wrap(user, MechanismCall.of(Ckm.CKM_AES_KEY_WRAP_KWP), key(user, "spare"), secret, Output.UNLIMITED);
    }

    private long generate(Session user, Template.Builder key) {
        return hsm.keys()
                .generate(
                        user,
                        MechanismCall.of(Ckm.CKM_AES_KEY_GEN),
                        key.put(Cka.CKA_VALUE_LEN, 32)
                                .put(Cka.CKA_SENSITIVE, true)
                                .build());
    }

    private long key(Session user, String label) {
        return governed.fixture.only(user, Cko.CKO_SECRET_KEY, label);
    }

    private String id(Session officer, String label) {
        AttributeSet key = hsm.officer()
                .find(officer, Template.builder().put(Cka.CKA_LABEL, label).build())
                .get(0);
        return new String(key.bytes(Cka.CKA_UNIQUE_ID), StandardCharsets.US_ASCII);
    }

    private void approved(Consumer<Session> act) {
        in(governed.officer(), officer -> {
            governed.approve(GovernedToken.refused(() -> act.accept(officer)), governed.olga);
            act.accept(officer);
        });
    }

    /** One application cannot have the SO's and the user's login at once. */
    private void in(Session session, Consumer<Session> work) {
        work.accept(session);
        hsm.sessions().close(session);
    }
}
