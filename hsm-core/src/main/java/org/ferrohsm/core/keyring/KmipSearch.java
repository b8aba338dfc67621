// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.KmipOperations.Details;
import org.ferrohsm.core.admin.KmipOperations.Located;
import org.ferrohsm.core.admin.KmipOperations.Query;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.named.NamedKey;
import org.ferrohsm.core.named.ValueIndex;
import org.ferrohsm.core.named.Version;
import org.ferrohsm.core.token.Identities;
import org.ferrohsm.core.token.StateRoot;
import org.ferrohsm.core.token.Term;
import org.ferrohsm.core.token.TermIndex;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.core.token.TokenKeys;
import org.ferrohsm.crypto.engine.RunningCall;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KmipKey;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.store.api.StoreWriter;
import org.jspecify.annotations.Nullable;

/** Locate. Clients read an empty answer as "no such key", so a key that cannot be opened makes it fail instead. */
final class KmipSearch {
    /** How many keys of each term are read to choose the rarest. */
    private static final int FEW = 16;

    /** Keeps pages small among 100,000 keys. SQLite reads all of a large entry each time that a search passes it. */
    private static final int LEVELS = 4;

    /** With this many candidates, and this fraction of the token's objects, opening all objects in one pass is faster. */
    private static final int MANY = 64;

    private static final int SCANNED_FRACTION = 8;

    private record Answer(ByteBuffer question, List<UUID> ids) {}

    private record Candidates(KmipView view, List<UUID> indexed, List<UUID> damaged) {
        Stream<HsmObject> matching(Details details) {
            return indexed.stream()
                    .flatMap(id -> {
                        RunningCall.checkpoint();
                        return Stream.ofNullable(view.access().load(id));
                    })
                    .filter(key -> has(view, key, details));
        }

        /** A damaged object could be a match, and loading it says what is wrong. */
        void requireNoDamage() {
            damaged.forEach(view.access()::load);
        }
    }

    /** Clients read a long answer in pages of 16. */
    private static final class Cache {
        volatile @Nullable Answer last;
    }

    private final TermIndex index;

    KmipSearch(SecureRandom random) {
        index = new TermIndex("kmip-", LEVELS, KmipSearch::terms, random);
    }

    Located locate(KmipView view, Query query, long offset, long limit) {
        if (offset < 0 || limit < 0) {
            throw Fault.ARGUMENTS_BAD.because("the offset and the limit cannot be negative");
        }
        List<UUID> ids = query.details().name().isPresent() ? matches(view, query) : remembered(view, query);
        return new Located(ids.stream().skip(offset).limit(limit).toList(), ids.size());
    }

    private List<UUID> remembered(KmipView view, Query query) {
        TokenAccess access = view.access();
        Cache cache = view.caller().cache(Cache.class, Cache::new);
        byte[] stamp = access.store().read(tx -> StateRoot.stamp(tx, access.token()));
        ByteBuffer question = ByteBuffer.wrap(Binding.of(query.kind() + " " + query.state())
                .with(KmipDetails.encode(query.details()))
                .with(stamp)
                .bytes());
        Answer answer = cache.last;
        if (answer == null || !answer.question.equals(question)) {
            answer = new Answer(question, matches(view, query));
            cache.last = answer;
        }
        return answer.ids;
    }

    private List<UUID> matches(KmipView view, Query query) {
        Details details = query.details();
        Predicate<HsmObject> isWanted =
                key -> (query.kind().isEmpty() || query.kind().equals(KmipView.kind(key)))
                        && (query.state().isEmpty() || query.state().get() == view.state(key));
        Stream<UUID> ids = details.name().isPresent()
                ? namedOrLabelled(view, details).stream().filter(isWanted).map(HsmObject::id)
                : having(view, details, isWanted);
        return ids.sorted(Comparator.<UUID>comparingLong(
                                id -> Identities.created(id).orElse(0L))
                        .thenComparing(id -> id))
                .toList();
    }

    private List<HsmObject> namedOrLabelled(KmipView view, Details details) {
        List<HsmObject> own = named(view, details);
        if (!own.isEmpty() || !details.attributes().isEmpty()) {
            return own;
        }
        return details.name()
                .flatMap(name -> view.prefix().map(prefix -> labelled(view, prefix + name)))
                .orElse(own);
    }

    /**
     * The client's own keys with these details, which include a name. Damage is only reported if there is none, so that it does not
     * stop the use of sound keys. A damaged second key of that name, which only a restore can bring, is then left out.
     */
    List<HsmObject> named(KmipView view, Details details) {
        Candidates candidates =
                candidates(view, terms(view.caller().client().name(), details).get(1));
        List<HsmObject> keys = candidates.matching(details).toList();
        if (keys.isEmpty()) {
            candidates.requireNoDamage();
        }
        return keys;
    }

    /** The keys that have this name now, and perhaps others that have had it. */
    Stream<HsmObject> withName(TokenAccess access, String client, String name) {
        Term term = terms(client, new Details(Optional.of(name), List.of())).get(1);
        return index.findPrivate(access, List.of(term), Integer.MAX_VALUE).get(0).stream()
                .flatMap(id -> ValueIndex.open(access, id).stream());
    }

    /** The same without a name. They are opened one at a time, since all of them may not fit in memory. */
    private Stream<UUID> having(KmipView view, Details details, Predicate<HsmObject> isWanted) {
        List<Term> terms = terms(view.caller().client().name(), details);
        // The first is that of all the client's keys.
        List<Term> narrow = terms.size() == 1 ? terms : terms.subList(1, terms.size());
        Term term = rarest(view.access(), narrow);
        Optional<List<UUID>> scanned = isCommon(view.access(), term)
                ? view.access().scan().findPrivate(key -> has(view, key, details) && isWanted.test(key))
                : Optional.empty();
        if (scanned.isPresent()) {
            return scanned.get().stream();
        }
        Candidates candidates = candidates(view, term);
        candidates.requireNoDamage();
        return candidates.matching(details).filter(isWanted).map(HsmObject::id);
    }

    /** Whether it is the client's own key, is not in the trash, and has these details. */
    private static boolean has(KmipView view, HsmObject key, Details details) {
        return view.owns(key)
                && !KmipView.isTrashed(key)
                && KmipDetails.includes(KmipDetails.of(key.attributes()), details);
    }

    /** Counting the objects takes longer with each, so a rare term does without. */
    private boolean isCommon(TokenAccess access, Term term) {
        return hasAtLeast(access, term, MANY)
                && hasAtLeast(access, term, (int)
                        (access.store().read(tx -> tx.countObjects(access.token())) / SCANNED_FRACTION));
    }

    private boolean hasAtLeast(TokenAccess access, Term term, int keys) {
        return index.findPrivate(access, List.of(term), keys).get(0).size() >= keys;
    }

    private Candidates candidates(KmipView view, Term term) {
        List<List<UUID>> found = index.findPrivate(view.access(), List.of(term, TermIndex.DAMAGED), Integer.MAX_VALUE);
        return new Candidates(view, found.get(0), found.get(1));
    }

    /** The index can have a key twice, so a short sample only chooses the term, and may not be all of its keys. */
    private Term rarest(TokenAccess access, List<Term> terms) {
        if (terms.size() == 1) {
            return terms.get(0);
        }
        List<List<UUID>> samples = index.findPrivate(access, terms, FEW);
        return terms.get(samples.indexOf(Collections.min(samples, Comparator.comparingInt(List::size))));
    }

    /** The keys from other interfaces that have this label. */
    private static List<HsmObject> labelled(KmipView view, String label) {
        NamedKey key = NamedKey.read(view.access(), label);
        if (key.damage().isPresent()) {
            throw key.damage().get();
        }
        return key.objects().stream()
                .filter(each -> view.isShared(each)
                        && !KmipView.isTrashed(each)
                        && Version.labelOf(each).equals(label))
                .toList();
    }

    /** What makes a key findable by its new details, in the transaction that stores them. */
    Consumer<StoreWriter> indexing(KmipView view, HsmObject key, Details details) {
        Details before = KmipDetails.of(key.attributes());
        Details added = new Details(
                details.name().filter(name -> !before.name().equals(details.name())),
                details.attributes().stream()
                        .filter(each -> !KmipDetails.includes(before, new Details(Optional.empty(), List.of(each))))
                        .toList());
        List<Term> terms = terms(view.caller().client().name(), added);
        TokenKeys keys = view.access().keys();
        return tx -> index.amend(tx, keys, key.id(), terms.subList(1, terms.size()));
    }

    private static List<Term> terms(HsmObject key) {
        return KmipKey.is(key.attributes())
                ? terms(KmipKey.client(key.attributes()), KmipDetails.of(key.attributes()))
                : List.of();
    }

    /** The client's, the name's if there is one, and one for each attribute. */
    private static List<Term> terms(String client, Details details) {
        List<Term> terms =
                new ArrayList<>(List.of(Term.of("client", 0, Binding.of(client).bytes())));
        details.name()
                .ifPresent(name -> terms.add(
                        Term.of("name", 0, Binding.of(client).with(utf8(name)).bytes())));
        details.attributes()
                .forEach(each -> terms.add(Term.of(
                        "attribute",
                        0,
                        Binding.of(client)
                                .with(utf8(each.name()))
                                .with(each.value())
                                .bytes())));
        return terms;
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
