// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin.local;

import java.util.List;
import org.ferrohsm.core.admin.KeyOperations;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.admin.NamedKeyOperations;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;

/** Keys in this process. */
record LocalKeys(LocalAdministration hsm) implements KeyOperations {
    @Override
    public NamedKeyOperations.Plan importNamed(long session, NamedChange change) {
        return hsm.runtime()
                .lifecycle()
                .named()
                .applyInBulk(hsm.session(session), change)
                .plan();
    }

    @Override
    public NamedKeyOperations.Plan importChain(long session, NamedChange change) {
        return hsm.runtime()
                .lifecycle()
                .named()
                .importChain(hsm.session(session), change)
                .plan();
    }

    @Override
    public void awaitSaved(long session) {
        hsm.session(session).access().saving().requireAllSaved(hsm.token(session));
    }

    @Override
    public void importObjects(long session, List<Template> objects) {
        hsm.runtime().objects().createAll(hsm.session(session), objects);
    }

    @Override
    public List<Template> find(long session, Template template) {
        return hsm.runtime().officer().find(hsm.session(session), template).stream()
                .map(LocalKeys::template)
                .toList();
    }

    @Override
    public void trust(long session, String uniqueId, boolean trusted) {
        hsm.runtime().officer().trust(hsm.session(session), uniqueId, trusted);
    }

    @Override
    public void impose(long session, String uniqueId, long attribute, Template template) {
        if (attribute != Cka.CKA_UNWRAP_TEMPLATE && attribute != Cka.CKA_DERIVE_TEMPLATE) {
            throw Fault.ATTRIBUTE_TYPE_INVALID.because(Cka.name(attribute) + " cannot be imposed on a key");
        }
        hsm.runtime().officer().impose(hsm.session(session), uniqueId, attribute, template);
    }

    @Override
    public List<Concern> review(long session) {
        return hsm.runtime().health().keys(hsm.session(session)).stream()
                .map(concern ->
                        new Concern(template(concern.key()), concern.kind().name()))
                .toList();
    }

    @Override
    public Job startJob(long session, JobOrder order) {
        return hsm.runtime().lifecycle().jobs(hsm.session(session)).start(order);
    }

    @Override
    public JobStep stepJob(long session, long id) {
        return hsm.runtime().lifecycle().jobs(hsm.session(session)).step(id);
    }

    @Override
    public Job setJobState(long session, long id, JobState state) {
        return hsm.runtime().lifecycle().jobs(hsm.session(session)).set(id, state);
    }

    @Override
    public List<Job> jobs(long session) {
        return hsm.runtime().lifecycle().jobs(hsm.session(session)).list();
    }

    private static Template template(AttributeSet attributes) {
        Template.Builder template = Template.builder();
        attributes.asMap().forEach(template::put);
        return template.build();
    }
}
