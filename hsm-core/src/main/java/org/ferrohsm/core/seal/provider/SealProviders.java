// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal.provider;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.SealOperations;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.http.HttpSender;
import org.ferrohsm.core.seal.PassphraseProvider;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.SealKey;
import org.ferrohsm.core.seal.SealKeyFile;
import org.ferrohsm.core.seal.SealKeySource;
import org.ferrohsm.core.seal.SealProvider;
import org.ferrohsm.core.seal.SealSlot;
import org.ferrohsm.core.seal.SealType;
import org.ferrohsm.core.seal.SecretLines;
import org.ferrohsm.core.seal.slip39.Share;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.engine.Engines;

/** Finds the provider of a seal in this machine's configuration. For many threads. */
public final class SealProviders {
    /** What a unit gives the daemon in place of a credential that systemd cannot load. It is too short to be one. */
    public static final String NO_CREDENTIAL = "unavailable";

    private static final int SHORTEST_PASSPHRASE = 12;

    private final SealSettings settings;
    private final Engines engines = new Engines();
    private final Map<String, HttpSender> senders = new ConcurrentHashMap<>();
    private final Map<String, Instant> expiries = new ConcurrentHashMap<>();
    private final Set<String> refusedPins = new HashSet<>();
    private final AttestedSeals attested;
    private final SealKeySource defaultKey;
    private final SealProvider defaultSeal;

    public SealProviders(SealSettings settings) {
        this.settings = settings;
        this.attested = new AttestedSeals(settings, engines, senders);
        Path file = settings.keyFile();
        if (file == null) {
            MemorySealKey key = new MemorySealKey(SecretBytes.random(SealKey.LENGTH, engines.random()));
            defaultKey = key;
            defaultSeal = key;
        } else {
            defaultKey = settings.isKeyFileShared() ? SealKeyFile.shared(file) : new SealKeyFile(file);
            defaultSeal = settings.isKeyFileShared()
                    ? new FileProvider(file, SealKeyFile.shared(file))
                    : new FileProvider(file);
        }
    }

    SealKeySource defaultKey() {
        return defaultKey;
    }

    /** Whether a seal's key ends with this process. */
    public boolean isInMemory(SealSlot slot) {
        return settings.keyFile() == null && slot.name().equals(SealSlot.DEFAULT);
    }

    /** Whether a seal that is configured here starts a program, which gets this process's environment. True if that is unknown. */
    public boolean mayRunProgram() {
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(settings.folder().get(), "*.conf")) {
            for (Path file : files) {
                SealConfig config = new SealConfig(file);
                if (config.has(CredentialSource.COMMAND)
                        || SealType.named(config.text("type", "file")).runsProgram()) {
                    return true;
                }
            }
            return false;
        } catch (NoSuchFileException e) {
            return false;
        } catch (IOException | HsmException e) {
            return true;
        }
    }

    /** A seal that is not stored yet, and what protects it. */
    public record NewSeal(SealSlot slot, String location) {
        /** For approvers and the audit log. */
        public String describe() {
            return "the " + slot.type() + " seal " + slot.name() + " (" + location + ")";
        }
    }

    /** The type of a new seal: the one that is asked for, or else the one in its file. */
    public SealType typeOf(String name, Optional<String> asked) {
        return SealType.named(asked.orElseGet(
                () -> name.equals(SealSlot.DEFAULT) ? "file" : config(name).text("type")));
    }

    /** Makes a seal and checks that it opens. {@code secret} is its passphrase, all its shares, or empty. */
    public NewSeal create(String name, SealType type, SecretBytes secret, RootKey root) {
        requireAllowed(name, type);
        return type.isAttested()
                ? attested.create(name, type, trial(name, type), root, false)
                : createOrdinary(name, type, secret, root);
    }

    /** Makes an attested seal without opening it. */
    public NewSeal createElsewhere(String name, SealType type, RootKey root) {
        requireAllowed(name, type);
        if (!type.isAttested()) {
            throw Fault.ARGUMENTS_BAD.because(
                    "only guardian and aws-attested seals can be added without opening them: leave out --elsewhere");
        }
        return attested.create(name, type, trial(name, type), root, true);
    }

    /** Makes the successor of a seal, and checks that it opens unless it is for the evidence of other machines. */
    public NewSeal replace(SealSlot old, SecretBytes secret, RootKey root) {
        return old.type().isAttested()
                        && attested.elsewhere(old.name(), trial(old.name(), old.type()))
                                .isPresent()
                ? createElsewhere(old.name(), old.type(), root)
                : create(old.name(), old.type(), secret, root);
    }

    /** Whether this machine's file for an attested seal names the key that the seal was made with. */
    public boolean namesKeyOf(SealSlot slot) {
        return !config(slot.name()).isEmpty() && trial(slot.name(), slot.type()).made(slot);
    }

    private void requireAllowed(String name, SealType type) {
        if (SealSlot.requireName(name).equals(SealSlot.DEFAULT) && type != SealType.FILE) {
            throw Fault.ARGUMENTS_BAD.because("the name default is reserved for seal.key.file: choose another");
        }
        if (!settings.allowed().allows(type)) {
            throw Fault.ACTION_PROHIBITED.because(settings.allowed() + " does not allow the type " + type);
        }
    }

    private NewSeal createOrdinary(String name, SealType type, SecretBytes secret, RootKey root) {
        List<Share> shares = new ArrayList<>();
        try (SecretLines given = SecretLines.of(secret)) {
            SealProvider provider = switch (type) {
                case PASSPHRASE -> passphrase(newPassphrase(given.lines()));
                case SHARES -> {
                    given.lines().forEach(line -> shares.add(Share.parse(line)));
                    yield new SharesProvider(shares);
                }
                default -> automatic(name, type);
            };
            SealSlot slot = SealSlot.create(name, type, provider, root, engines.random());
            if (!settings.allowed().allows(slot)) {
                throw Fault.ACTION_PROHIBITED.because(settings.allowed() + " does not allow " + provider.location());
            }
            return new NewSeal(slot, provider.location());
        } finally {
            shares.forEach(Share::close);
        }
    }

    private static SecretBytes newPassphrase(List<SecretBytes> lines) {
        if (lines.size() != 1 || lines.get(0).length() < SHORTEST_PASSPHRASE) {
            throw Fault.ARGUMENTS_BAD.because("a passphrase must be one line of at least " + SHORTEST_PASSPHRASE
                    + " characters, because anybody with a copy of the store can try to guess it");
        }
        if (Share.resembles(lines.get(0))) {
            throw Fault.ARGUMENTS_BAD.because("this passphrase would be mistaken for a share: choose another");
        }
        return lines.get(0);
    }

    /** Tests a seal by opening it: a service can be healthy and still refuse to decrypt. */
    public SealOperations.Check check(SealSlot slot) {
        try {
            if (!settings.allowed().allows(slot)) {
                return new SealOperations.Check(
                        slot.name(),
                        SealOperations.Health.FAILED,
                        settings.allowed() + " does not allow it, so the store would not open after a restart");
            }
            if (slot.type().isManual()) {
                return new SealOperations.Check(slot.name(), SealOperations.Health.MANUAL, needs(slot));
            }
            if (belongsToAnotherMachine(slot)) {
                return new SealOperations.Check(
                        slot.name(), SealOperations.Health.ELSEWHERE, "not configured on this machine");
            }
            if (slot.type().isAttested()) {
                AttestedProvider provider = trial(slot.name(), slot.type());
                SealOperations.Check check = attested.check(slot, provider);
                expiries.compute(slot.name(), (name, old) -> provider.expiry().orElse(null));
                return check;
            }
            SealProvider provider = automatic(slot.name(), slot.type());
            slot.open(provider).close();
            Optional<Instant> expiry = askExpiry(provider);
            expiries.compute(slot.name(), (name, old) -> expiry.orElse(null));
            return new SealOperations.Check(slot.name(), SealOperations.Health.OK, provider.location());
        } catch (HsmException e) {
            return new SealOperations.Check(slot.name(), SealOperations.Health.FAILED, String.valueOf(e.getMessage()));
        }
    }

    /** Whether the seal is bound to a machine, and has no settings on this one. */
    public boolean belongsToAnotherMachine(SealSlot slot) {
        try {
            return (slot.type() == SealType.TPM || slot.type().isAttested())
                    && config(slot.name()).isEmpty();
        } catch (HsmException e) {
            // Trying the seal reports settings that cannot be read.
            return false;
        }
    }

    private static Optional<Instant> askExpiry(SealProvider provider) {
        try {
            return provider.expiry();
        } catch (HsmException e) {
            // A token may be allowed to decrypt, but not to look itself up.
            return Optional.empty();
        }
    }

    /** When a seal's credentials expire, as the last successful {@link #check} has found. */
    public Optional<Instant> expiry(SealSlot slot) {
        return Optional.ofNullable(expiries.get(slot.name()));
    }

    /** See {@link SealProvider#warnings}. A seal that cannot be used here has none: {@link #check} reports it. */
    public List<String> warnings(SealSlot slot) {
        try {
            return slot.type().isManual()
                    ? List.of()
                    : Stream.concat(
                                    automatic(slot.name(), slot.type()).warnings().stream(),
                                    attested.warnings(slot).stream())
                            .toList();
        } catch (HsmException e) {
            return List.of();
        }
    }

    /** See {@link SealOperations#recovery}. */
    public SealOperations.Recovery recovery(SealSlot slot) {
        if (isInMemory(slot)) {
            return new SealOperations.Recovery(slot.name(), false, "ends with this process", List.of());
        }
        if (slot.type().isAttested()) {
            return new SealOperations.Recovery(
                    slot.name(), false, "works only on a machine whose evidence is accepted", List.of());
        }
        if (!slot.type().isPortable()) {
            String device = slot.type() == SealType.TPM ? "TPM" : "credential";
            return new SealOperations.Recovery(
                    slot.name(), false, "works only on the machine with its " + device, List.of());
        }
        if (slot.type().isManual()) {
            return new SealOperations.Recovery(slot.name(), true, needs(slot), List.of());
        }
        try {
            List<Path> files = files(slot);
            String device = switch (slot.type()) {
                case FILE -> "";
                case PKCS11 -> "its HSM, and ";
                default ->
                    config(slot.name()).has("identity") || config(slot.name()).has(CredentialSource.COMMAND)
                            ? "its key service, an identity that may use the key, and "
                            : "its key service, and ";
            };
            return new SealOperations.Recovery(
                    slot.name(),
                    true,
                    files.stream()
                            .map(file -> file + (Files.exists(file) ? "" : SealOperations.Recovery.MISSING))
                            .collect(Collectors.joining(", ", "needs " + device, "")),
                    files.stream().filter(Files::exists).map(Path::toString).toList());
        } catch (HsmException e) {
            return new SealOperations.Recovery(slot.name(), true, "has to be repaired: " + e.getMessage(), List.of());
        }
    }

    private List<Path> files(SealSlot slot) {
        if (slot.name().equals(SealSlot.DEFAULT)) {
            return List.of(Objects.requireNonNull(settings.keyFile()).toAbsolutePath());
        }
        SealConfig config = config(slot.name());
        if (slot.type() != SealType.FILE) {
            return config.files();
        }
        Path key = FileProvider.of(config, slot.name()).file();
        return Stream.concat(Stream.of(key), config.isEmpty() ? Stream.empty() : config.files().stream())
                .toList();
    }

    /** The files on this machine whose secrets open a seal. A seal that cannot be used here has none. */
    public List<Path> secretFiles(SealSlot slot) {
        try {
            return switch (slot.type()) {
                case PASSPHRASE, SHARES -> List.of();
                case FILE -> isInMemory(slot) ? List.of() : files(slot).subList(0, 1);
                case CREDENTIAL ->
                    List.of(Path.of(automatic(slot.name(), slot.type()).location()));
                default -> config(slot.name()).secretFiles().toList();
            };
        } catch (HsmException e) {
            return List.of();
        }
    }

    /** The token with which a transit or guardian seal logs in; empty for other types, and if it cannot be read. */
    public Optional<String> transitToken(String name, SealType type) {
        try {
            return type == SealType.TRANSIT || type == SealType.GUARDIAN
                    ? Optional.of(config(name).token("token-file"))
                    : Optional.empty();
        } catch (HsmException e) {
            return Optional.empty();
        }
    }

    /** What people have to enter for a manual seal. */
    static String needs(SealSlot slot) {
        return "needs "
                + (slot.type() == SealType.SHARES ? ShareDigests.of(slot).describe() : "its passphrase");
    }

    public RootPin pin() {
        return settings.pin();
    }

    AttestedSeals attested() {
        return attested;
    }

    SealSettings settings() {
        return settings;
    }

    SealProvider passphrase(SecretBytes passphrase) {
        return new PassphraseProvider(passphrase, settings.cost(), engines.random());
    }

    SealProvider automatic(String name, SealType type) {
        if (name.equals(SealSlot.DEFAULT)) {
            return defaultSeal;
        }
        SealConfig config = config(name, type);
        return switch (type) {
            case FILE -> FileProvider.of(config, name);
            case CREDENTIAL -> new CredentialProvider(config, settings.credentials(), engines.random());
            case TPM -> new TpmProvider(config);
            case PKCS11 -> new Pkcs11Provider(config, name, refusedPins, engines.random());
            case TRANSIT -> new TransitProvider(config, new KmsClient(config, senders, settings), settings);
            case AWS -> new AwsProvider(config, new KmsClient(config, senders, settings), settings);
            case GCP -> new GcpProvider(config, new KmsClient(config, senders, settings), engines, settings);
            case AZURE -> new AzureProvider(config, new KmsClient(config, senders, settings), settings);
            case GUARDIAN, AWS_ATTESTED -> attested.provider(config, type, false);
            case PASSPHRASE, SHARES -> throw new IllegalArgumentException(type + " needs a secret");
        };
    }

    /** An attested seal that is only tried. */
    private AttestedProvider trial(String name, SealType type) {
        return attested.provider(config(name, type), type, true);
    }

    private SealConfig config(String name, SealType type) {
        SealConfig config = config(name);
        boolean usesDefaults = config.isEmpty() && (type == SealType.FILE || type == SealType.CREDENTIAL);
        // Otherwise a changed store could send one service's credentials to another.
        if (!usesDefaults && !config.text("type").equals(type.toString())) {
            throw config.wrong("has type = " + config.text("type") + ", but the seal's type is " + type);
        }
        return config;
    }

    private SealConfig config(String name) {
        return new SealConfig(settings.folder().get().resolve(SealSlot.requireName(name) + ".conf"));
    }
}
