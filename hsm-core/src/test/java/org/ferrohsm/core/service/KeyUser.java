// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.util.Objects;
import org.ferrohsm.core.admin.KeyOperations.Job;
import org.ferrohsm.core.admin.KeyOperations.JobOrder;
import org.ferrohsm.core.admin.KeyOperations.JobState;
import org.ferrohsm.core.admin.KeyOperations.Transition;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.governance.policy.Decision;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.lifecycle.Jobs;
import org.ferrohsm.core.mechanism.parameter.RawParameters;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.object.KeyState;

/** A user who manages and uses keys in one session. */
record KeyUser(HsmFixture fixture, Session session) {
    static final MechanismCall CBC = new MechanismCall(Ckm.CKM_AES_CBC_PAD, new RawParameters(new byte[16]));

    static Template.Builder stored(String label) {
        return Template.builder().put(Cka.CKA_TOKEN, true).put(Cka.CKA_LABEL, label);
    }

    long aes(Template.Builder template) {
        return fixture.aesKey(session, 32, template);
    }

    void change(long key, Transition... transitions) {
        for (Transition transition : transitions) {
            fixture.hsm.lifecycle().change(session, key, transition, "");
        }
    }

    long rotate(String label) {
        return fixture.hsm.lifecycle().rotate(session, label, "");
    }

    AttributeValue read(long key, long type) {
        return Objects.requireNonNull(
                fixture.hsm.objects().read(session, key, type).get(0).value());
    }

    String state(long key) {
        return read(key, KeyState.ATTRIBUTE).asText();
    }

    long[] search(Template.Builder template) {
        return fixture.hsm.objects().search(session, template.build());
    }

    byte[] encrypt(long key) {
        fixture.hsm.crypto().encryptInit(session, CBC, key);
        return fixture.hsm
                .crypto()
                .encrypt(session, new byte[3], Output.UNLIMITED)
                .require();
    }

    void decrypt(long key, byte[] data) {
        fixture.hsm.crypto().decryptInit(session, CBC, key);
        assertArrayEquals(
                new byte[3],
                fixture.hsm.crypto().decrypt(session, data, Output.UNLIMITED).require());
    }

    void destroy(long key) {
        fixture.hsm.objects().destroy(session, key);
    }

    Decision explain(long key, GovernedOperation operation) {
        return fixture.hsm.governance().explain(session, key, operation, null);
    }

    Jobs jobs() {
        return fixture.hsm.lifecycle().jobs(session);
    }

    Job run(JobOrder order) {
        Job job = jobs().start(order);
        while (job.state() == JobState.OPEN) {
            job = jobs().step(job.id()).job();
        }
        return job;
    }
}
