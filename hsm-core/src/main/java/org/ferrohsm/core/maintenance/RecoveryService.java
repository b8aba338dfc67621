// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.maintenance;

import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.ferrohsm.audit.search.EventLog;
import org.ferrohsm.core.admin.RecoveryOperations.Choice;
import org.ferrohsm.core.admin.RecoveryOperations.Missing;
import org.ferrohsm.core.admin.RecoveryOperations.Recovered;
import org.ferrohsm.core.admin.RecoveryOperations.StoredEntry;
import org.ferrohsm.core.admin.RecoveryOperations.StoredObject;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.named.KeyRecovery;
import org.ferrohsm.core.named.NamedKeys;
import org.ferrohsm.core.seal.EarlierRoots;
import org.ferrohsm.core.seal.SealKeySource;
import org.ferrohsm.core.seal.provider.Ceremony;
import org.ferrohsm.core.seal.provider.SealProviders;
import org.ferrohsm.core.seal.rotation.LayeredStore;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.KeyBindings;
import org.ferrohsm.core.token.Transactions;
import org.ferrohsm.crypto.engine.RunningCall;
import org.ferrohsm.store.api.StoreException;

/** Takes a source from each application that asks, and recovers keys from it. The daemon opens no path that a client names. */
public final class RecoveryService {
    private final LayeredStore store;
    private final SealProviders seals;
    private final NamedKeys named;
    private final EventLog log;
    private final Function<X509Certificate, Optional<String>> revocations;
    private final Path folder;
    private final LongSupplier nanos;
    private final Map<Application, RecoverySource> sources = new ConcurrentHashMap<>();

    /** Keeps temporary files on the volume of {@code folder}. */
    public RecoveryService(
            LayeredStore store,
            SealProviders seals,
            NamedKeys named,
            EventLog log,
            Function<X509Certificate, Optional<String>> revocations,
            Path folder,
            LongSupplier nanos) {
        this.store = store;
        this.seals = seals;
        this.named = named;
        this.log = log;
        this.revocations = revocations;
        this.folder = folder;
        this.nanos = nanos;
    }

    public void begin(Session session) {
        admit(session);
        discard(session.application());
        sources.put(
                session.application(),
                new RecoverySource(store, folder, session.access().token()));
    }

    public void addFile(Session session, String source, byte[] part, boolean isLast, SecretBytes secrets) {
        add(session, secrets, (to, roots) -> to.addFile(source, part, isLast, roots));
    }

    public void addRows(
            Session session,
            String source,
            byte[] root,
            List<StoredObject> objects,
            List<StoredEntry> entries,
            SecretBytes secrets) {
        add(session, secrets, (to, roots) -> to.addRows(source, root, objects, entries, roots));
    }

    private void add(Session session, SecretBytes secrets, BiConsumer<RecoverySource, SealKeySource> addition) {
        with(session, source -> {
            try (Ceremony ceremony = new Ceremony(seals, nanos)) {
                addition.accept(source, new EarlierRoots(store.keys(), secrets, ceremony.with(secrets, "")));
                return true;
            } catch (StoreException e) {
                throw Transactions.fault(e);
            }
        });
    }

    public Missing missing(Session session, long from, boolean asImport) {
        return with(session, source -> recovery(session, source).missing(from, asImport));
    }

    public Recovered recover(Session session, Choice choice) {
        return with(session, source -> recovery(session, source).recover(choice));
    }

    private KeyRecovery recovery(Session session, RecoverySource source) {
        if (!source.lost().hasToken()) {
            throw Fault.TOKEN_NOT_PRESENT.because(
                    "the source does not have this token, and a key can only be recovered into the token that it came from: choose that token with --token");
        }
        return new KeyRecovery(
                named, session, log, new KeyBindings(store.innerKey(), named.random()), source.lost(), revocations);
    }

    private <T> T with(Session session, Function<RecoverySource, T> work) {
        admit(session);
        RecoverySource source = sources.get(session.application());
        if (source == null || !source.lost().token().equals(session.access().token())) {
            throw Fault.OPERATION_NOT_INITIALIZED.because("no recovery has begun for this token");
        }
        RunningCall.slow();
        synchronized (source) {
            return work.apply(source);
        }
    }

    private static void admit(Session session) {
        session.application().caller().requireOfficer("look into a backup, or recover keys");
        NamedKeys.requireUser(session);
    }

    /** Forgets what the applications that have ended have handed over. */
    public void discardOrphaned() {
        sources.keySet().stream().filter(Application::isClosed).forEach(this::discard);
    }

    private void discard(Application application) {
        RecoverySource source = sources.remove(application);
        if (source != null) {
            source.close();
        }
    }
}
