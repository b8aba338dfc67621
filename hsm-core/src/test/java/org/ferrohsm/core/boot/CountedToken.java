// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.ferrohsm.core.admin.NamedKeyOperations;
import org.ferrohsm.core.admin.local.LocalAdministration;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.profile.ProfileRules;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenStore;
import org.ferrohsm.store.fixture.ForwardingStore;

/** A user's session in a runtime that has just started, as a command's has. It counts what is read from the store. */
public final class CountedToken implements AutoCloseable {
    public static final String SO_PIN = "so-1234";
    static final String PIN = "user-1234";

    public final HsmRuntime hsm;
    public final Application application;
    public final Session session;
    public final NamedKeyOperations named;
    public final UUID id;

    /** Why every commit fails, if it does. */
    public Optional<StoreException.Kind> refusal = Optional.empty();

    private long queries;
    private long rows;

    public record Cost(long queries, long rows) {}

    /** Creates the store and its token if they do not exist. */
    public CountedToken(Path store) {
        HsmConfig config = config(store);
        TokenStore counted = new Counting(raw(store));
        hsm = RuntimeOpener.open(
                config, counted, config.unsealer(), Clock.systemUTC(), System::nanoTime, ProfileRules::of);
        application = hsm.newApplication("test");
        if (hsm.store().read(StoreReader::tokens).isEmpty()) {
            TestTokens.create(hsm, application, "counted", Profile.DEFAULT, SO_PIN, PIN);
        }
        session = hsm.sessions()
                .open(application, hsm.slots().slotIds(true)[0], Ckf.CKF_SERIAL_SESSION | Ckf.CKF_RW_SESSION);
        hsm.sessions().login(session, Cku.CKU_USER, TestTokens.pin(PIN));
        named = new LocalAdministration(hsm, application).operations().named();
        id = session.access().token();
    }

    /** The stores of one folder share a seal key. */
    private static HsmConfig config(Path store) {
        Path folder = store.resolveSibling("home");
        return TestTokens.withCheapPins(HsmConfig.load(
                Map.of("HOME", folder.toString(), "FERROHSM_STORE", "sqlite:" + store),
                Map.of("seal.key.file", store.resolveSibling("seal.key").toString())));
    }

    public static TokenStore raw(Path store) {
        return StoreOpener.open(config(store), Clock.systemUTC(), System::nanoTime);
    }

    public Cost cost(Runnable work) {
        queries = 0;
        rows = 0;
        work.run();
        return new Cost(queries, rows);
    }

    @Override
    public void close() {
        refusal = Optional.empty();
        hsm.close();
    }

    private final class Counting extends ForwardingStore {
        Counting(TokenStore store) {
            super(store);
        }

        @Override
        public <T> T read(Function<? super StoreReader, T> work) {
            return store.read(tx -> work.apply(counted(StoreReader.class, tx)));
        }

        @Override
        public <T> T write(Function<? super StoreWriter, T> work) {
            if (refusal.isPresent()) {
                throw new StoreException(refusal.get(), "the store takes no write", null);
            }
            return store.write(tx -> work.apply(counted(StoreWriter.class, tx)));
        }

        private <T> T counted(Class<T> kind, T tx) {
            return kind.cast(Proxy.newProxyInstance(
                    kind.getClassLoader(), new Class<?>[] {kind}, (proxy, method, given) -> {
                        try {
                            // A scan reads its pages through this proxy, so that its rows are counted too.
                            if (method.getName().equals("forEachObject")) {
                                return InvocationHandler.invokeDefault(proxy, method, given);
                            }
                            Object answer = method.invoke(tx, given);
                            if (method.getDeclaringClass() == StoreReader.class) {
                                queries++;
                                rows += answer instanceof List<?> list ? list.size() : 1;
                            }
                            return answer;
                        } catch (InvocationTargetException e) {
                            throw e.getCause();
                        }
                    }));
        }
    }
}
