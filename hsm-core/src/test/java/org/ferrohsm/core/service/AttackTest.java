// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Consumer;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckg;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.mechanism.parameter.OaepParameters;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.Session;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A token of each profile to attack as docs/reference/profiles.md says. */
public abstract class AttackTest {
    @TempDir
    Path folder;

    HsmFixture fixture;
    Session session;

    private final Map<Profile, Session> sessions = new EnumMap<>(Profile.class);

    @BeforeEach
    final void open() {
        fixture = new HsmFixture(folder);
        use(Profile.DEFAULT);
    }

    @AfterEach
    final void close() {
        fixture.close();
    }

    /** Goes on in the token of this profile. */
    final void use(Profile profile) {
        session =
                sessions.computeIfAbsent(profile, wanted -> fixture.login(fixture.newToken(wanted.toString(), wanted)));
    }

    public static Template.Builder uses(long... uses) {
        Template.Builder template = Template.builder();
        for (long use : uses) {
            template.put(use, true);
        }
        return template;
    }

    final long aes(int bytes, Template.Builder template) {
        return fixture.aesKey(session, bytes, template);
    }

    /** What the SO does beside the program, who stays logged in. */
    final void asOfficer(Consumer<Session> work) {
        Application officer = fixture.hsm.newApplication("officer");
        Session there = fixture.hsm.sessions().open(officer, session.slot(), 6);
        fixture.hsm.sessions().login(there, Cku.CKU_SO, HsmFixture.pin(HsmFixture.SO_PIN));
        work.accept(there);
        fixture.hsm.closeApplication(officer);
    }

    final String uniqueId(long object) {
        return fixture.hsm
                .objects()
                .read(session, object, Cka.CKA_UNIQUE_ID)
                .get(0)
                .require()
                .asText();
    }

    final void trust(long object) {
        String id = uniqueId(object);
        asOfficer(there -> fixture.hsm.officer().trust(there, id, true));
    }

    static MechanismCall oaepCall() {
        return new MechanismCall(
                Ckm.CKM_RSA_PKCS_OAEP, new OaepParameters(Ckm.CKM_SHA256, Ckg.CKG_MGF1_SHA256, 1, new byte[0]));
    }
}
