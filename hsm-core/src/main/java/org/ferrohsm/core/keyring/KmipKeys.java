// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.ferrohsm.core.access.ClientCall;
import org.ferrohsm.core.admin.ClientOperations.Client;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.KeySpec;
import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.admin.KeyUsage;
import org.ferrohsm.core.admin.KmipOperations.Details;
import org.ferrohsm.core.admin.KmipOperations.Fetched;
import org.ferrohsm.core.admin.KmipOperations.Kind;
import org.ferrohsm.core.admin.KmipOperations.Located;
import org.ferrohsm.core.admin.KmipOperations.ManagedObject;
import org.ferrohsm.core.admin.KmipOperations.Query;
import org.ferrohsm.core.admin.KmipOperations.State;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.named.Authority;
import org.ferrohsm.core.named.Change;
import org.ferrohsm.core.named.KmipChanges;
import org.ferrohsm.core.named.NamedKey;
import org.ferrohsm.core.named.NamedKeys;
import org.ferrohsm.core.service.HeldKeys;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.Identities;
import org.ferrohsm.crypto.engine.RunningCall;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KmipKey;

/** Creates, finds, hands out and changes the keys of KMIP clients, within their rights. */
public final class KmipKeys {
    private static final int LONGEST_SECRET = 32 * 1024;

    private final NamedKeys named;
    private final HeldKeys held;
    private final KmipSearch search;

    public KmipKeys(NamedKeys named, HeldKeys held) {
        this.named = named;
        this.held = held;
        this.search = new KmipSearch(named.random());
    }

    public ManagedObject create(ClientCall caller, Kind kind, long bits, Details details) {
        KmipView view = new KmipView(caller, named);
        caller.require(Right.CREATE);
        KeySpec spec = new KeySpec(kind == Kind.PRIVATE_KEY ? KeyType.RSA : KeyType.AES, bits);
        if (kind == Kind.SECRET_DATA || kind == Kind.PUBLIC_KEY || !spec.canBeGenerated()) {
            throw Fault.KEY_SIZE_RANGE.because(
                    "only AES keys of 128, 192 or 256 bits and RSA keys of 2048, 3072 or 4096 bits can be created");
        }
        RunningCall.slow();
        return add(
                view,
                details,
                label -> spec.generate(
                        label,
                        Set.of(KeyUsage.DECRYPT),
                        sealed(),
                        Template.builder().put(Cka.CKA_PRIVATE, true)));
    }

    public ManagedObject createPair(ClientCall caller, long bits, Details ofPrivate, Details ofPublic) {
        // Checked first, so that a refusal leaves no key.
        byte[] encoded = KmipDetails.checked(ofPublic);
        KmipView view = new KmipView(caller, named);
        ofPublic.name().ifPresent(name -> requireFree(view, name));
        ManagedObject key = create(caller, Kind.PRIVATE_KEY, bits, ofPrivate);
        NamedKeys.retrying(() -> {
            HsmObject half = view.require(key.otherHalf().orElseThrow());
            change(
                    view,
                    half,
                    KmipChanges.annotate(half, encoded, Optional.empty(), search.indexing(view, half, ofPublic)),
                    "");
            return true;
        });
        return key;
    }

    public ManagedObject register(ClientCall caller, Kind kind, byte[] value, Details details) {
        KmipView view = new KmipView(caller, named);
        caller.require(Right.CREATE);
        caller.require(Right.FETCH);
        boolean isBytes = kind == (KmipDetails.statesAlgorithm(details) ? Kind.SYMMETRIC_KEY : Kind.SECRET_DATA);
        boolean isAes = kind == Kind.SYMMETRIC_KEY && !isBytes;
        boolean fits = isAes
                ? new KeySpec(KeyType.AES, (long) Byte.SIZE * value.length).canBeGenerated()
                : isBytes && value.length > 0 && value.length <= LONGEST_SECRET;
        if (!fits) {
            throw Fault.KEY_SIZE_RANGE.because("only keys and secrets of 1 byte to 32 KiB can be registered");
        }
        Template.Builder secret = sealed().put(Cka.CKA_CLASS, Cko.CKO_SECRET_KEY)
                .put(Cka.CKA_KEY_TYPE, isAes ? Ckk.CKK_AES : Ckk.CKK_GENERIC_SECRET)
                .put(Cka.CKA_VALUE, value);
        KeyUsage.permitSecretKey(isAes ? Set.of(KeyUsage.DECRYPT) : Set.of(), secret);
        return add(view, details, label -> NamedChange.create(label, secret.build(), Optional.empty()));
    }

    private static Template.Builder sealed() {
        return Template.builder()
                .put(Cka.CKA_PRIVATE, true)
                .put(Cka.CKA_SENSITIVE, true)
                .put(Cka.CKA_EXTRACTABLE, false);
    }

    private ManagedObject add(KmipView view, Details details, Function<String, NamedChange> addition) {
        ClientCall caller = view.caller();
        AttributeSet marks = KmipKey.marks(caller.client().name(), caller.has(Right.FETCH)).toBuilder()
                .put(KmipKey.DETAILS, KmipDetails.checked(details))
                .build();
        UUID id = Identities.dated(named.random(), named.clock());
        String label = label(view, details.name().orElseGet(id::toString));
        NamedKeys.retrying(() -> {
            NamedKey unused = VersionedKeys.unused(caller, label);
            details.name().ifPresent(name -> requireFree(view, name));
            // The client could rename the other versions along with its own.
            if (!unused.versions().stream().allMatch(version -> view.owns(version.key()))) {
                throw Reason.LABEL_TAKEN.because("a key with that name already exists");
            }
            return named.apply(
                    caller.session(), Authority.KMIP, unused, KmipChanges.add(addition.apply(label), id, marks));
        });
        return view.describe(view.require(id));
    }

    private static String label(KmipView view, String name) {
        return view.prefix()
                        .orElseThrow(() -> view.caller()
                                .refuse("has no prefix for its keys: give it one, such as --keys '"
                                        + view.caller().client().name() + "/*'"))
                + name;
    }

    /** A key keeps its name when it gets another label, or goes to the archive. */
    private void requireFree(KmipView view, String name) {
        if (search.named(view, new Details(Optional.of(name), List.of())).stream()
                .anyMatch(HsmObject::holdsSecret)) {
            throw Reason.LABEL_TAKEN.because("a key with that name already exists");
        }
    }

    public ManagedObject describe(ClientCall caller, UUID id) {
        KmipView view = new KmipView(caller, named);
        return view.describe(view.require(id));
    }

    public Located locate(ClientCall caller, Query query, long offset, long limit) {
        return search.locate(new KmipView(caller, named), query, offset, limit);
    }

    public Fetched fetch(ClientCall caller, UUID id) {
        KmipView view = new KmipView(caller, named);
        return NamedKeys.retrying(() -> {
            HsmObject key = view.require(id);
            if (!key.holdsSecret()) {
                return new Fetched(view.describe(key), key.attributes().bytes(Cka.CKA_PUBLIC_KEY_INFO));
            }
            caller.require(Right.FETCH);
            return new Fetched(
                    view.describe(key),
                    held.fetch(
                            caller.session(),
                            key,
                            caller.client().name(),
                            caller.credential().id()));
        });
    }

    /** See {@link UnfetchableKeys}. */
    public List<String> unfetchable(Session session, Optional<ActivePolicy> policy, List<Client> clients) {
        return UnfetchableKeys.of(session, policy, clients, named.clock().instant());
    }

    public void changeState(ClientCall caller, UUID id, State state, String reason) {
        KmipView view = new KmipView(caller, named);
        // Activating finishes a creation.
        if (state != State.ACTIVE || !caller.has(Right.CREATE)) {
            caller.require(state == State.DESTROYED ? Right.DESTROY : Right.EDIT);
        }
        NamedKeys.retrying(() -> {
            HsmObject key = state == State.DESTROYED ? view.withTrash(id) : view.require(id);
            if (view.owns(key) || view.state(key) != state) {
                change(view, key, KmipChanges.move(id, state), reason);
            }
            return true;
        });
    }

    public void edit(ClientCall caller, UUID id, long revision, Details details) {
        KmipView view = new KmipView(caller, named);
        caller.require(Right.EDIT);
        byte[] encoded = KmipDetails.checked(details);
        HsmObject key = KmipView.unarchived(view.require(id));
        if (key.version() != revision) {
            throw NamedKeys.conflict();
        }

        Optional<String> name =
                details.name().filter(given -> !view.details(key).name().equals(details.name()));
        // The halves of a pair can share a name.
        if (key.holdsSecret()
                || !name.equals(
                        view.otherHalf(key).flatMap(half -> view.details(half).name()))) {
            name.ifPresent(given -> requireFree(view, given));
        }
        change(
                view,
                key,
                KmipChanges.annotate(
                        key,
                        encoded,
                        name.filter(given -> key.holdsSecret()).map(given -> label(view, given)),
                        search.indexing(view, key, details)),
                "");
    }

    private void change(KmipView view, HsmObject key, Change change, String reason) {
        if (!view.owns(key)) {
            throw view.caller()
                    .refuse("has not created the key " + KeyWording.quoted(key)
                            + ", so it cannot change it: use `ferrohsm key`");
        }
        named.applyForClient(view.caller().session(), Authority.KMIP, NamedKey.of(view.access(), key), change, reason);
    }
}
