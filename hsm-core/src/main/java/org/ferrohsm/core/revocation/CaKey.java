// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.revocation;

import java.io.IOException;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.security.spec.PSSParameterSpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.HexFormat;
import java.util.Optional;
import java.util.UUID;
import org.bouncycastle.asn1.ASN1BitString;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.named.KeyLookup;
import org.ferrohsm.core.named.NamedKeys;
import org.ferrohsm.core.named.PartLookup;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.engine.EngineSource;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.primitive.HostJce;

/** One version of a CA's private key, in a user's session. */
public record CaKey(NamedKeys named, Session session, HsmObject key, Engines engines) {
    private static final int ID_BYTES = 20;

    public static CaKey of(NamedKeys named, Session session, UUID id, Engines engines) {
        NamedKeys.requireUser(session);
        CaKey found = new CaKey(named, session, NamedKeys.stored(session, id), engines);
        if (found.key.objectClass() != Cko.CKO_PRIVATE_KEY || found.publicKey().length == 0) {
            throw Fault.KEY_TYPE_INCONSISTENT.because("a CA needs the private key of a key pair");
        }
        return found;
    }

    byte[] publicKey() {
        return key.attributes().bytes(Cka.CKA_PUBLIC_KEY_INFO);
    }

    /** Neither a new label, a copy nor a certificate with another subject gives the key a fresh, empty list. */
    String id() {
        return HexFormat.of().formatHex(HostJce.sha256().digest(publicKey()), 0, ID_BYTES);
    }

    /** The CA's own certificate. */
    CertificateFacts certificate() {
        return storedCertificate()
                .orElseThrow(
                        () -> Fault.OBJECT_HANDLE_INVALID.because(
                                KeyWording.version(key)
                                        + " has no certificate of its own: create one with `ferrohsm cert self-sign --ca`, or use `ferrohsm cert import`"));
    }

    /** A program may have stored it without the key's CKA_ID. */
    Optional<CertificateFacts> storedCertificate() {
        return new PartLookup(session.access())
                .certificate(key)
                .or(() -> new KeyLookup(named, session)
                        .withPublicKey(publicKey()).stream()
                                .filter(each -> each.objectClass() == Cko.CKO_CERTIFICATE)
                                .filter(each -> !each.ownStatus().state().isHidden())
                                .reduce((older, newer) -> newer))
                .map(stored -> CertificateFacts.read(stored.attributes().bytes(Cka.CKA_VALUE)));
    }

    /** Refuses a certificate or a list in DER that another key has signed. {@code what} names it. */
    void requireSigned(byte[] der, String what) {
        if (!X509.read(der, what, this::hasSigned)) {
            throw Fault.SIGNATURE_INVALID.because(what + " was not signed by " + KeyWording.version(key)
                    + ": choose the CA that did, or its version as NAME@NUMBER");
        }
    }

    private boolean hasSigned(byte[] der) {
        ASN1Sequence parts = ASN1Sequence.getInstance(der);
        // The faster engines lack some curves and the post-quantum algorithms.
        return verifies(engines, parts) || verifies(engines.only(EngineSource.BOUNCY_CASTLE), parts);
    }

    private boolean verifies(Engines sources, ASN1Sequence parts) {
        AlgorithmIdentifier algorithm = AlgorithmIdentifier.getInstance(parts.getObjectAt(1));
        String keyType = SubjectPublicKeyInfo.getInstance(publicKey())
                .getAlgorithm()
                .getAlgorithm()
                .getId();
        try {
            Signature verifier = sources.signature(algorithm.getAlgorithm().getId());
            if (algorithm.getAlgorithm().equals(PKCSObjectIdentifiers.id_RSASSA_PSS)) {
                AlgorithmParameters pss = AlgorithmParameters.getInstance("RSASSA-PSS");
                pss.init(X509.encode(algorithm.getParameters()));
                verifier.setParameter(pss.getParameterSpec(PSSParameterSpec.class));
            }
            verifier.initVerify(sources.keyFactory(keyType).generatePublic(new X509EncodedKeySpec(publicKey())));
            verifier.update(X509.encode(parts.getObjectAt(0)));
            return verifier.verify(
                    ASN1BitString.getInstance(parts.getObjectAt(2)).getOctets());
        } catch (GeneralSecurityException | IOException | HsmException e) {
            return false;
        }
    }

    AuditEvent.Builder event(AuditAction action) {
        return named.gate()
                .event(session, action)
                .object(key.id(), key.version())
                .key(GovernedAction.details(key));
    }
}
