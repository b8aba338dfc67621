// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin.local;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.core.admin.FileInput;
import org.ferrohsm.core.admin.KeyAction;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.admin.NamedKeyOperations;
import org.ferrohsm.core.admin.NamedKeyOperations.Found;
import org.ferrohsm.core.admin.NamedKeyOperations.Plan;
import org.ferrohsm.core.admin.OpenPgpChange;
import org.ferrohsm.core.admin.SignatureFormat;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.named.Chains;
import org.ferrohsm.core.named.KeyLookup;
import org.ferrohsm.core.named.NamedKey;
import org.ferrohsm.core.named.NamedKeys;
import org.ferrohsm.core.named.PartLookup;
import org.ferrohsm.core.openpgp.OpenPgpCertificate;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.RemoteCall;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.sandbox.Outcome;

/** Named keys in this process. */
record LocalNamedKeys(LocalAdministration hsm) implements NamedKeyOperations {

    @Override
    public NamedKey read(long session, String label) {
        return views(session).named(label);
    }

    @Override
    public NamedKey readOf(long session, UUID object) {
        return views(session).containing(object);
    }

    @Override
    public Page list(long session, long from) {
        KeyLookup lookup = views(session).lookup();
        KeyLookup.Listed listed = lookup.list(from);
        NamedKeyViews views = new NamedKeyViews(lookup.session(), lookup, listed.parts());
        return new Page(
                listed.keys().stream()
                        .map(views::of)
                        .filter(key -> !key.versions().isEmpty() || !key.loose().isEmpty())
                        .toList(),
                listed.next());
    }

    @Override
    public String stamp(long session) {
        return views(session).lookup().stamp();
    }

    @Override
    public List<byte[]> chain(long session, UUID certificate) {
        HsmObject object = NamedKeys.stored(hsm.session(session), certificate);
        if (object.isKey() || object.attributes().bytes(Cka.CKA_VALUE).length == 0) {
            throw Fault.DATA_INVALID.because(
                    object.isKey()
                            ? "that is a key, not a certificate"
                            : "the token stores only the certificate's URL");
        }
        return new Chains(hsm.session(session).access()).of(object);
    }

    @Override
    public long verifier(long session, UUID version) {
        NamedKeyViews views = views(session);
        HsmObject key = NamedKeys.stored(hsm.session(session), version);
        return (key.objectClass() == Cko.CKO_PRIVATE_KEY ? views.parts().publicKey(key) : Optional.of(key))
                .map(hsm.session(session).access()::stored)
                .orElseGet(() -> views.lookup().temporaryVerifier(key));
    }

    @Override
    public List<List<Found>> locate(long session, List<Template> objects) {
        NamedKeyViews views = views(session);
        return views.lookup().locate(objects).stream().map(views::found).toList();
    }

    @Override
    public List<Found> withPublicKey(long session, byte[] publicKeyInfo) {
        NamedKeyViews views = views(session);
        return views.found(views.lookup().withPublicKey(publicKeyInfo));
    }

    @Override
    public Plan plan(long session, NamedChange change) {
        return hsm.runtime().lifecycle().named().plan(hsm.session(session), change);
    }

    @Override
    public Outcome apply(long session, NamedChange change, String digest) {
        RemoteCall.refuseRepeat("change a key");
        NamedKeys.Applied applied = hsm.runtime().lifecycle().named().apply(hsm.session(session), change, digest);
        NamedKey key = views(session).after(applied);
        return new Outcome(
                applied.plan(),
                key,
                key.versions().stream()
                        .filter(version -> applied.subject().equals(Optional.of(version.id())))
                        .findFirst());
    }

    @Override
    public List<String> inspect(long session, UUID object) {
        Session user = hsm.session(session);
        NamedKeys.requireUser(user);
        return hsm.runtime().lifecycle().named().guard().inspect(user, NamedKeys.stored(user, object));
    }

    @Override
    public void requireOwn(long session, UUID object) {
        hsm.runtime()
                .lifecycle()
                .named()
                .guard()
                .requireOwn(hsm.session(session), NamedKeys.stored(hsm.session(session), object));
    }

    @Override
    public void unreserve(long session, String name) {
        hsm.runtime().lifecycle().named().guard().unreserve(hsm.session(session), name);
    }

    @Override
    public List<byte[]> signFiles(
            long session, UUID version, SignatureFormat format, String hash, boolean pss, List<FileInput> files) {
        Session user = hsm.session(session);
        return hsm.runtime()
                .files()
                .sign(user, privateKey(user, version), new KeyAction.SignFiles(format, hash, pss, files));
    }

    @Override
    public Optional<String> openPgpCertificate(long session, UUID version) {
        Session user = hsm.session(session);
        return hsm.runtime()
                .files()
                .certificates()
                .find(user, privateKey(user, version))
                .map(OpenPgpCertificate::armored);
    }

    @Override
    public String certifyOpenPgp(long session, UUID version, String userId, byte[] imported, boolean replace) {
        Session user = hsm.session(session);
        NamedKeys.requireUser(user);
        return hsm.runtime()
                .files()
                .certificates()
                .certify(user, privateKey(user, version), new KeyAction.CertifyOpenPgp(userId, imported, replace))
                .armored();
    }

    @Override
    public String changeOpenPgp(long session, UUID version, OpenPgpChange change) {
        Session user = hsm.session(session);
        NamedKeys.requireUser(user);
        return hsm.runtime()
                .files()
                .certificates()
                .change(user, privateKey(user, version), change)
                .armored();
    }

    private static HsmObject privateKey(Session session, UUID version) {
        if (!session.access().seesPrivate()) {
            throw Fault.USER_NOT_LOGGED_IN.because("log in as a user first");
        }
        HsmObject key = NamedKeys.stored(session, version);
        if (key.objectClass() != Cko.CKO_PRIVATE_KEY) {
            throw Fault.KEY_TYPE_INCONSISTENT.because("this needs the private key of a key pair");
        }
        return key;
    }

    private NamedKeyViews views(long handle) {
        Session session = hsm.session(handle);
        return new NamedKeyViews(
                session, new KeyLookup(hsm.runtime().lifecycle().named(), session), new PartLookup(session.access()));
    }
}
