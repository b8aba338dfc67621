// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.ferrohsm.audit.failure.FailureLog;
import org.ferrohsm.audit.log.Anchoring;
import org.ferrohsm.audit.log.AuditSettings;
import org.ferrohsm.audit.log.LeaseTerms;
import org.ferrohsm.audit.record.AuditOrigin;
import org.ferrohsm.core.admin.AuditOperations.AnchorPlace;
import org.ferrohsm.core.anchor.AnchorSettings;
import org.ferrohsm.core.anchor.Anchors;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.config.ConfigValues;
import org.ferrohsm.core.config.DropInStore;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.http.Proxies;
import org.ferrohsm.core.profile.GcmIv;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.SealKeySource;
import org.ferrohsm.core.seal.provider.AwsIdentity;
import org.ferrohsm.core.seal.provider.SealProviders;
import org.ferrohsm.core.seal.provider.SecretsUnsealer;
import org.ferrohsm.core.seal.provider.Unsealer;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.token.Identities;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.primitive.PinCost;
import org.ferrohsm.store.Stores;
import org.ferrohsm.store.api.TokenStore;
import org.jspecify.annotations.Nullable;

/** The {@linkplain ConfigValues configuration} as the token model needs it: typed and checked. */
public final class HsmConfig {
    private static final String IN_FILE = "sqlite:";

    private final ConfigValues values;
    private final @Nullable PinCost fixedPinCost;
    private final @Nullable Supplier<SecretBytes> secrets;
    private final FailureLog failures;
    private final Surroundings surroundings;
    private @Nullable SealProviders seals;
    private boolean isTrial;

    private HsmConfig(
            ConfigValues values,
            @Nullable PinCost fixedPinCost,
            @Nullable Supplier<SecretBytes> secrets,
            FailureLog failures,
            Surroundings surroundings) {
        this.values = values;
        this.fixedPinCost = fixedPinCost;
        this.secrets = secrets;
        this.failures = failures;
        this.surroundings = surroundings;
    }

    /**
     * The configuration that an environment asks for.
     *
     * @throws HsmException ARGUMENTS_BAD with a sentence that says what to change
     */
    public static HsmConfig load(Map<String, String> environment) {
        return load(environment, Map.of());
    }

    /** The same, with values above all others; their keys are those of the file. */
    public static HsmConfig load(Map<String, String> environment, Map<String, String> overrides) {
        return of(ConfigValues.load(environment, overrides));
    }

    /** Checks values that have been read already. */
    public static HsmConfig of(ConfigValues values) {
        HsmConfig config = new HsmConfig(
                values,
                values.dropIn().isPresent() ? PinCost.CHEAPEST : null,
                null,
                FailureLog.NONE,
                Surroundings.REAL);
        config.check();
        return config;
    }

    /** A store in memory that shares nothing with any other, whatever this machine's configuration says. */
    public static HsmConfig scratch() {
        // Never created: it only tells one such store from another.
        Path folder = Path.of(System.getProperty("java.io.tmpdir"), "ferrohsm-" + UUID.randomUUID());
        return of(ConfigValues.only(Map.of(ConfigKey.STORE, "memory:"), folder)).withPinCost(PinCost.CHEAPEST);
    }

    /** A store in memory with the settings of the drop-in's tokens. Its free slot stands for that of every token folder. */
    public static HsmConfig ofFreeSlot() {
        HsmConfig scratch = scratch();
        return scratch.with(scratch.values.with(DropInStore.settings(scratch.store())));
    }

    /** This process's configuration for a store of the drop-in. */
    public HsmConfig forDropIn(DropInStore store) {
        return with(ConfigValues.of(store));
    }

    private HsmConfig with(ConfigValues other) {
        return new HsmConfig(other, fixedPinCost, secrets, failures, surroundings);
    }

    /** The file that was read, or null if there was none. */
    public @Nullable Path file() {
        return values.file();
    }

    /** See {@link ConfigValues#fileToEdit}. */
    public Path fileToEdit() {
        return values.fileToEdit();
    }

    /** See {@link ConfigValues#isSet}. */
    public boolean isSet(ConfigKey key) {
        return values.isSet(key);
    }

    /** The store's URL. */
    public String store() {
        return value(ConfigKey.STORE);
    }

    /** Whether the store is that of the drop-in for SoftHSM2. Its PINs neither lock nor protect anything. */
    public boolean isDropIn() {
        return values.dropIn().isPresent();
    }

    /** Whether the store is on a database server. */
    public boolean isStoreRemote() {
        return Stores.isRemote(store());
    }

    /** Where the daemon writes a backup before its client fetches it. */
    Path stagingFolder() {
        return isStoreRemote()
                ? nodeFolder()
                : storeFile()
                        .map(file -> file.toAbsolutePath().resolveSibling(""))
                        .orElseGet(() -> Path.of(System.getProperty("java.io.tmpdir")));
    }

    Path nodeFolder() {
        return path(ConfigKey.NODE_FOLDER);
    }

    /** The file that has the store, empty for a store that is in none. */
    public Optional<Path> storeFile() {
        String store = store();
        return store.startsWith(IN_FILE) ? Optional.of(Path.of(store.substring(IN_FILE.length()))) : Optional.empty();
    }

    public Path sealKeyFile() {
        return path(ConfigKey.SEAL_KEY_FILE);
    }

    /** Whether the store uses the path of this setting. One in memory has no default: that holds the keys of real stores. */
    public boolean uses(ConfigKey key) {
        return !values.isStoreInMemory() || isSet(key);
    }

    /** Always the same instance, which keeps connections and remembers refused PINs. */
    public synchronized SealProviders seals() {
        if (seals == null) {
            seals = new SealProviders(new SealConfig(values).settings(this));
        }
        return seals;
    }

    /** The same, for a store that may need a passphrase or shares; see {@link SecretsUnsealer}. */
    public HsmConfig withSecrets(Supplier<SecretBytes> given) {
        return new HsmConfig(values, fixedPinCost, given, failures, surroundings);
    }

    /** Returns a configuration whose runtime reports its failures to {@code log}. */
    public HsmConfig withFailureLog(FailureLog log) {
        return new HsmConfig(values, fixedPinCost, secrets, log, surroundings);
    }

    /** Returns a configuration for the simulator. */
    HsmConfig withSurroundings(Surroundings other) {
        return new HsmConfig(values, fixedPinCost, secrets, failures, other);
    }

    Surroundings surroundings() {
        return surroundings;
    }

    /** Where failures are reported: nowhere, unless {@link #withFailureLog} has said otherwise. */
    public FailureLog failures() {
        return failures;
    }

    /** For a {@link TrialCopy}. The seals stay the same instance. */
    HsmConfig forTrial(Map<ConfigKey, String> changed) {
        HsmConfig trial = new HsmConfig(values.with(changed), fixedPinCost, secrets, failures, surroundings);
        trial.seals = seals();
        trial.isTrial = true;
        return trial;
    }

    /** Whether this is the configuration of an open store that {@code backup restore --trial} has made. */
    public boolean isTrial() {
        return isTrial;
    }

    boolean hasSecrets() {
        return secrets != null;
    }

    /** Opens a store or a backup with the seals that need no people, or else {@linkplain #withSecrets with secrets}. */
    public SealKeySource unsealer() {
        return secrets == null ? new Unsealer(seals()) : new SecretsUnsealer(seals(), secrets, Machine.account());
    }

    public Path auditKeyFolder() {
        return path(ConfigKey.AUDIT_KEY_FOLDER);
    }

    /** The jar of the FIPS module, if that is the engine. */
    Optional<Path> engineJar() {
        boolean module = values.choice(ConfigKey.ENGINE).equals("bc-fips");
        if (module == value(ConfigKey.ENGINE_JAR).isEmpty()) {
            throw module
                    ? wrong(ConfigKey.ENGINE, "needs engine.jar, the path of the module's jar")
                    : wrong(ConfigKey.ENGINE_JAR, "has no effect without engine = bc-fips");
        }
        return module ? Optional.of(path(ConfigKey.ENGINE_JAR)) : Optional.empty();
    }

    public Profile tokenProfile() {
        return Profile.named(values.choice(ConfigKey.TOKEN_PROFILE));
    }

    /** Whether programs see the free slot beside tokens. */
    public boolean showsFreeSlot() {
        return values.flag(ConfigKey.SLOTS_FREE);
    }

    /** What becomes of an IV that a program leaves to the token. */
    public GcmIv gcmIv() {
        String choice = values.choice(ConfigKey.GCM_IV);
        return choice.isEmpty() ? GcmIv.UNKNOWN : GcmIv.valueOf(choice.toUpperCase(Locale.ROOT));
    }

    public boolean hasSoftHsmDefaults() {
        return values.choice(ConfigKey.COMPAT_DEFAULTS).equals("softhsm2");
    }

    /** How long a private daemon remembers a right PIN. */
    public Duration pinRemembering() {
        return Duration.ofSeconds(values.number(ConfigKey.PIN_REMEMBER));
    }

    public int pinTries() {
        return isDropIn() ? Integer.MAX_VALUE : values.number(ConfigKey.PIN_TRIES);
    }

    /** The same with a cost that may be below the floor. No setting leads here. */
    HsmConfig withPinCost(PinCost cost) {
        return new HsmConfig(values, cost, secrets, failures, surroundings);
    }

    public PinCost pinCost() {
        if (fixedPinCost != null) {
            return fixedPinCost;
        }
        return new PinCost(
                        values.number(ConfigKey.PIN_MEMORY),
                        values.number(ConfigKey.PIN_PASSES),
                        values.number(ConfigKey.PIN_LANES))
                .chosen();
    }

    public LeaseTerms leaseTerms() {
        return values.choice(ConfigKey.AUDIT_MODE).equals("per-use")
                ? LeaseTerms.PER_USE
                : new LeaseTerms(
                        values.number(ConfigKey.AUDIT_LEASE_USES), values.number(ConfigKey.AUDIT_LEASE_SECONDS));
    }

    /** The anchors' places. */
    public String anchors() {
        return value(ConfigKey.AUDIT_ANCHORS);
    }

    public List<AnchorPlace> anchorPlaces() {
        return Anchors.places(values.words(ConfigKey.AUDIT_ANCHORS), value(ConfigKey.AUDIT_ANCHOR_GIT_REMOTE));
    }

    /** The names of the anchors that keep checkpoints on another machine. */
    public List<String> anchorsElsewhere() {
        return surroundings.elsewhere(anchorPlaces());
    }

    public int anchorSpool() {
        return values.number(ConfigKey.AUDIT_ANCHOR_SPOOL);
    }

    public Anchoring.WhenAway anchorWhenAway() {
        return Anchoring.WhenAway.valueOf(
                values.choice(ConfigKey.AUDIT_ANCHOR_WHEN_AWAY).toUpperCase(Locale.ROOT));
    }

    /** Where the evidence of anchors is kept, and of logs that have ended. */
    public Path evidenceFolder() {
        return path(ConfigKey.AUDIT_ANCHOR_FOLDER);
    }

    AnchorSettings anchorSettings(Engines engines, Clock clock) {
        return new AnchorSettings(
                evidenceFolder(),
                value(ConfigKey.AUDIT_ANCHOR_GIT_REMOTE),
                () -> path(ConfigKey.AUDIT_ANCHOR_S3_KEY_FILE),
                file -> new AwsIdentity(file, value(ConfigKey.AUDIT_ANCHOR_S3_REGION), seals()),
                value(ConfigKey.AUDIT_ANCHOR_S3_REGION),
                values.number(ConfigKey.AUDIT_ANCHOR_S3_DAYS),
                proxies(),
                engines,
                clock);
    }

    /** How a private daemon serves its user. */
    public DaemonSettings privateDaemon() {
        return daemon().forOneUser();
    }

    /** How the daemon serves its clients. */
    public DaemonSettings daemon() {
        return new DaemonSettings(
                path(ConfigKey.DAEMON_SOCKET),
                value(ConfigKey.DAEMON_ALLOW),
                value(ConfigKey.DAEMON_OFFICERS),
                values.number(ConfigKey.DAEMON_CONNECTIONS),
                values.number(ConfigKey.DAEMON_IDLE),
                values.number(ConfigKey.DAEMON_LINGER),
                values.flag(ConfigKey.DAEMON_REQUIRE_LOGIN),
                new DaemonSettings.UserLimits(
                        values.number(ConfigKey.DAEMON_USER_CONNECTIONS),
                        values.number(ConfigKey.DAEMON_USER_MEMORY),
                        values.number(ConfigKey.DAEMON_USER_STORAGE),
                        values.number(ConfigKey.DAEMON_USER_RECORDS)),
                values.flag(ConfigKey.DAEMON_SHARED_MEMORY));
    }

    /** For how long a C program's call waits for its approval. */
    public Duration approvalWait() {
        return Duration.ofSeconds(values.number(ConfigKey.APPROVAL_WAIT));
    }

    /** For how long the session objects of a network client outlive its connections. */
    public Duration resumeTime() {
        return Duration.ofSeconds(values.number(ConfigKey.DAEMON_RESUME));
    }

    public ConfigValues values() {
        return values;
    }

    /** What this process says it is doing, cut to what approvers can read. */
    public String purpose() {
        return values.purpose();
    }

    /** Where a client looks for the daemon, in this order: at the socket that is named, else at the user's and the machine's. */
    public List<Path> daemonSockets() {
        return values.daemonSockets();
    }

    Path cosignerFolder() {
        return path(ConfigKey.COSIGNER_FOLDER);
    }

    Duration cosignerTimeout() {
        return Duration.ofSeconds(values.number(ConfigKey.COSIGNER_TIMEOUT));
    }

    /** How outgoing requests reach their servers. */
    public Proxies proxies() {
        return values.proxies();
    }

    public String node() {
        return value(ConfigKey.NODE);
    }

    /** The value of a key, with its default and the user's folders filled in. */
    public String value(ConfigKey key) {
        return values.value(key);
    }

    private void check() {
        values.checkTokenSettings();
        // A row cannot check these: they need a home folder, the seal types, or another setting.
        store();
        sealKeyFile();
        auditKeyFolder();
        path(ConfigKey.DAEMON_SOCKET);
        new SealConfig(values).allowedSeals();
        leaseTerms();
        engineJar();
    }

    private Path path(ConfigKey key) {
        return values.path(key);
    }

    private HsmException wrong(ConfigKey key, String what) {
        return values.wrong(key, what);
    }

    TokenStore openStore() {
        return StoreOpener.open(this, surroundings.clock(), surroundings::nanos);
    }

    /** The settings for one run of this process's audit log. */
    AuditSettings auditSettings(RootKey root, Clock clock, LongSupplier nanos, SecureRandom random) {
        AuditOrigin origin = new AuditOrigin(
                node(),
                Identities.next(random),
                "pid " + ProcessHandle.current().pid());
        Path keyFolder = uses(ConfigKey.AUDIT_KEY_FOLDER) ? auditKeyFolder() : null;
        return new AuditSettings(root.logKey(), origin, clock, nanos, random, keyFolder, failures);
    }
}
