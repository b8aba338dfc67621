// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.http.Proxies;
import org.ferrohsm.core.text.SmallText;
import org.ferrohsm.platform.Feature;
import org.ferrohsm.platform.Host;
import org.ferrohsm.platform.Locations;
import org.jspecify.annotations.Nullable;

/**
 * The configuration: {@code key = value} lines, of which none is needed. It is the file that FERROHSM_CONF names, else the
 * user's, else the machine's; FERROHSM_STORE, FERROHSM_MODE, FERROHSM_REMOTE and FERROHSM_SOCKET stand above its
 * {@code store}, {@code mode}, {@code remote} and {@code daemon.socket}. Unknown keys are refused.
 *
 * <p>All programs share the file, so each checks only the settings of the parts that it runs.
 */
public final class ConfigValues {
    private static final String FILE = "ferrohsm.conf";
    private static final Path MACHINE_SOCKET = Path.of("/run/ferrohsm/daemon.sock");
    private static final String MEMORY = "memory:";
    private static final int LONGEST_PURPOSE = 200;
    private static final Map<String, ConfigKey> VARIABLES = Map.of(
            "CREDENTIALS_DIRECTORY",
            ConfigKey.SEAL_CREDENTIALS_FOLDER,
            "FERROHSM_STORE",
            ConfigKey.STORE,
            "FERROHSM_MODE",
            ConfigKey.MODE,
            "FERROHSM_PURPOSE",
            ConfigKey.APPROVAL_PURPOSE,
            "FERROHSM_REMOTE",
            ConfigKey.REMOTE,
            "FERROHSM_SOCKET",
            ConfigKey.DAEMON_SOCKET);

    private final Folders folders;
    private final @Nullable Path file;
    private final Map<ConfigKey, String> values;
    private final Map<String, String> environment;
    private final @Nullable DropInStore dropIn;

    private ConfigValues(
            Folders folders,
            @Nullable Path file,
            Map<ConfigKey, String> values,
            Map<String, String> environment,
            @Nullable DropInStore dropIn) {
        this.environment = environment;
        this.dropIn = dropIn;
        this.folders = folders;
        this.file = file;
        this.values = values;
    }

    /** Reads the configuration. {@code overrides} has the same keys as the file, and takes precedence. */
    public static ConfigValues load(Map<String, String> environment, Map<String, String> overrides) {
        Optional<DropInStore> dropIn = DropInStore.named(
                overrides.getOrDefault(ConfigKey.STORE.key(), environment.getOrDefault("FERROHSM_STORE", "")));
        if (dropIn.isPresent()) {
            return of(dropIn.get());
        }
        Folders folders = Folders.of(environment, System.getProperty("user.home"));
        Places places = new Places(folders);
        Path file = file(environment, folders);
        Map<ConfigKey, String> values = new EnumMap<>(ConfigKey.class);
        if (file != null) {
            ConfigFile.parse(file.toString(), read(file))
                    .forEach((key, line) -> values.put(key, places.inFile(line.where(), key, line.setting())));
        }
        Map<ConfigKey, String> given = new EnumMap<>(ConfigKey.class);
        VARIABLES.forEach((variable, key) -> {
            String value = environment.getOrDefault(variable, "");
            if (!value.isEmpty()) {
                given.put(key, places.given(variable, key, value));
            }
        });
        override(values, given);
        given.clear();
        overrides.forEach((name, value) -> {
            ConfigKey key = ConfigFile.key("the options", name);
            given.put(key, places.given(name, key, value));
        });
        override(values, given);
        ConfigValues config = new ConfigValues(folders, file, values, environment, null);
        config.choice(ConfigKey.MODE);
        return config;
    }

    /** A store in memory that replaces a lasting one does not inherit that store's keys, anchors and backups. */
    private static void override(Map<ConfigKey, String> values, Map<ConfigKey, String> given) {
        if (MEMORY.equals(given.get(ConfigKey.STORE)) && !MEMORY.equals(values.get(ConfigKey.STORE))) {
            values.remove(ConfigKey.SEAL_KEY_FILE);
            values.remove(ConfigKey.AUDIT_KEY_FOLDER);
            values.remove(ConfigKey.AUDIT_ANCHORS);
            values.remove(ConfigKey.BACKUP_TO);
        }
        values.putAll(given);
    }

    /** These settings alone: no file and no variable is read, and every default path is in {@code folder}. */
    public static ConfigValues only(Map<ConfigKey, String> settings, Path folder) {
        return only(settings, folder, null);
    }

    /** The settings of a drop-in's store. */
    public static ConfigValues of(DropInStore store) {
        return only(store.settings(), store.folder(), store);
    }

    private static ConfigValues only(Map<ConfigKey, String> settings, Path folder, @Nullable DropInStore dropIn) {
        Optional<Path> own = Optional.of(folder);
        return new ConfigValues(
                new Folders(new Locations(own, own, own, folder, folder), "localhost"),
                null,
                Map.copyOf(settings),
                Map.of(),
                dropIn);
    }

    /** The same with these values, which are taken as they are. An empty one puts the default back. */
    public ConfigValues with(Map<ConfigKey, String> changed) {
        Map<ConfigKey, String> all = new EnumMap<>(ConfigKey.class);
        all.putAll(values);
        changed.forEach((key, value) -> all.compute(key, (same, old) -> value.isEmpty() ? null : value));
        return new ConfigValues(folders, file, all, environment, dropIn);
    }

    /** Present if the store is that of the drop-in for SoftHSM2. No file, option or other variable has then been read. */
    public Optional<DropInStore> dropIn() {
        return Optional.ofNullable(dropIn);
    }

    /** Whether {@link #value} fails for this key, because the store is the drop-in's. */
    public boolean refuses(ConfigKey key) {
        return dropIn != null && DropInStore.refuses(key);
    }

    /** Fails if the store is the drop-in's. {@code what} is code or an address in a row of the store, such as "a webhook". */
    public void requireOrdinaryStore(String what) {
        if (dropIn != null) {
            throw dropIn.refusal(what);
        }
    }

    /** Whether the store ends with this process. */
    public boolean isStoreInMemory() {
        return MEMORY.equals(values.get(ConfigKey.STORE));
    }

    /** Checks the numbers and choices of the token model and the daemon. */
    public void checkTokenSettings() {
        values.keySet().stream().filter(key -> !key.isForService()).forEach(this::check);
    }

    /** Checks the numbers and choices of the HTTP service. */
    public void checkServiceSettings() {
        values.keySet().stream().filter(ConfigKey::isForService).forEach(this::check);
    }

    /** The file that was read, or null if there was none. */
    public @Nullable Path file() {
        return file;
    }

    /** The file that was read or, if there was none, the one that would be read if it were created. */
    public Path fileToEdit() {
        Locations locations = folders.locations();
        return file != null
                ? file
                : locations.config().orElse(locations.machine()).resolve(FILE);
    }

    /** Whether the file, a variable or an option gives this key a value. */
    public boolean isSet(ConfigKey key) {
        return values.containsKey(key);
    }

    /** Whether the file has a key, and not only a program's options. It reads the file again. */
    public boolean isInFile(ConfigKey key) {
        return file != null && ConfigFile.parse(file.toString(), read(file)).containsKey(key);
    }

    boolean isChanged(ConfigKey key) {
        return !values.getOrDefault(key, key.byDefault()).equals(key.byDefault());
    }

    /** What this process says it is doing, cut to what approvers can read. */
    public String purpose() {
        String purpose = value(ConfigKey.APPROVAL_PURPOSE);
        return purpose.substring(0, Math.min(purpose.length(), LONGEST_PURPOSE));
    }

    /**
     * Where a client looks for the daemon, in this order: at the socket that is named, else at the user's and the machine's.
     *
     * @throws org.ferrohsm.core.fault.HsmException FUNCTION_NOT_SUPPORTED on a platform without daemons
     */
    public List<Path> daemonSockets() {
        Host.refusal(Feature.DAEMON).ifPresent(why -> {
            throw Fault.FUNCTION_NOT_SUPPORTED.because(why);
        });
        Path first = path(ConfigKey.DAEMON_SOCKET);
        return values.containsKey(ConfigKey.DAEMON_SOCKET)
                ? List.of(first)
                : DefaultSockets.of(first, MACHINE_SOCKET, value(ConfigKey.MODE), isSet(ConfigKey.STORE));
    }

    /** The file of a network client, if this machine is one. */
    public Optional<Path> remote() {
        return value(ConfigKey.REMOTE).isEmpty() ? Optional.empty() : Optional.of(path(ConfigKey.REMOTE));
    }

    /** The variables that the configuration was read with. A set-user-ID program has none. */
    public Map<String, String> environment() {
        return environment;
    }

    /** How outgoing requests reach their servers. */
    public Proxies proxies() {
        return new Proxies(
                value(ConfigKey.PROXY),
                value(ConfigKey.PROXY_BYPASS),
                value(ConfigKey.PROXY_PASSWORD_FILE),
                environment);
    }

    /** The value of a key, with its default and the user's folders filled in. It fails for a key that the store {@link #refuses}. */
    public String value(ConfigKey key) {
        if (refuses(key)) {
            requireOrdinaryStore("anything that needs " + key.key());
        }
        return folders.expand(values.getOrDefault(key, key.byDefault()));
    }

    /** The words of a list. A folder that is filled in stays one word, although a Windows user's often has a space. */
    public List<String> words(ConfigKey key) {
        return Stream.of(values.getOrDefault(key, key.byDefault()).split("\\s+", -1))
                .filter(word -> !word.isEmpty())
                .map(folders::expand)
                .toList();
    }

    /** The path that a key names. */
    public Path path(ConfigKey key) {
        try {
            return Path.of(value(key));
        } catch (InvalidPathException e) {
            throw wrong(key, "is not a valid path");
        }
    }

    /** The value of a number, which is in its range. */
    public int number(ConfigKey key) {
        return Integer.parseInt(checked(key));
    }

    /** The value of a choice: one of its words, or its default. */
    public String choice(ConfigKey key) {
        return checked(key);
    }

    private String checked(ConfigKey key) {
        String value = value(key);
        Optional<String> objection = key.rule().objection(value);
        if (objection.isPresent()) {
            throw wrong(key, objection.get());
        }
        return value;
    }

    /** The value of a setting that is true or false. */
    public boolean flag(ConfigKey key) {
        return choice(key).equals("true");
    }

    /** The failure for a value that cannot be used. */
    public HsmException wrong(ConfigKey key, String what) {
        return Fault.ARGUMENTS_BAD.because("the setting " + key.key() + " = " + value(key) + " " + what);
    }

    private void check(ConfigKey key) {
        ValueRule rule = key.rule();
        if (rule.isCheckedOnLoading() && rule.kind() == ValueRule.Kind.NUMBER) {
            number(key);
        } else if (rule.isCheckedOnLoading() && rule.kind() == ValueRule.Kind.CHOICE) {
            choice(key);
        }
    }

    private static @Nullable Path file(Map<String, String> environment, Folders folders) {
        String named = environment.get("FERROHSM_CONF");
        if (named != null && !named.isEmpty()) {
            return Path.of(named);
        }
        Path machine = folders.locations().machine().resolve(FILE);
        Path own =
                folders.locations().config().map(folder -> folder.resolve(FILE)).orElse(machine);
        if (Files.exists(own)) {
            return own;
        }
        return Files.exists(machine) ? machine : null;
    }

    private static String read(Path file) {
        try {
            return SmallText.read(file);
        } catch (IOException e) {
            throw Fault.ARGUMENTS_BAD.because(
                    "the configuration file " + file
                            + " cannot be read: check its path and permissions, or set FERROHSM_CONF to another file",
                    e);
        }
    }
}
