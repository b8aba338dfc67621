// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.ferrohsm.cli.setup.Questions.wrong;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.server.InitState.Item;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.seal.HolderNames;
import org.ferrohsm.core.seal.SealSlot;
import org.ferrohsm.core.seal.SealType;

/** Takes the answers about the seal that opens unattended, and about the recovery shares. */
record SealChoice(ServerSystem system, ServerOptions options, Interview interview, InitState state, Wanted wanted) {
    private static final int MOST_SHARES = 16;

    void takeSeal(HsmConfig config) {
        interview.take("--seal", options.seal, system.has("systemd-creds") ? "credential" : "file", text -> {
            try {
                take(text, config.values().path(ConfigKey.SEAL_FOLDER));
            } catch (HsmException e) {
                throw wrong(String.valueOf(e.getMessage()));
            }
        });
    }

    private void take(String text, Path folder) {
        if (text.endsWith(".conf")) {
            takeFile(Path.of(text).toAbsolutePath(), folder);
        } else if (!text.matches("credential|file|tpm|shares")) {
            throw wrong("use credential, file, tpm, shares, or a file NAME.conf as docs/operate/seals.md describes it");
        } else if (text.equals("credential") && !system.has("systemd-creds")) {
            throw wrong("a credential needs systemd 250 or later: choose another seal");
        } else if (!state.get(Item.SEAL_TYPE).equals(text)) {
            String name = text.equals("shares")
                    ? ""
                    : state.has(Item.INHERITS) ? unusedName(text) : text.replace("file", SealSlot.DEFAULT);
            state.set(Item.SEAL, name).set(Item.SEAL_TYPE, text);
            if (text.equals("tpm")) {
                wanted.files.put(folder.resolve(name + ".conf"), "type = tpm\n".getBytes(UTF_8));
            }
        }
    }

    /** A store from another machine has that machine's seal under the usual name, and no seal is replaced. */
    static String unusedName(String type) {
        return type + "-" + HexFormat.of().toHexDigits((short) new SecureRandom().nextInt());
    }

    private void takeFile(Path file, Path folder) {
        String name = SealSlot.requireName(String.valueOf(file.getFileName()).replaceFirst("\\.conf$", ""));
        ConfigText settings = new ConfigText(TextFile.text(file));
        SealType type = SealType.named(settings.get("type"));
        if (type.isManual() || type == SealType.CREDENTIAL || name.equals(StoreSetup.RECOVERY)) {
            throw wrong(file + " must be for a seal that opens unattended, and must not be named " + StoreSetup.RECOVERY
                    + "; for a credential, give just that word");
        }
        Map<Path, byte[]> files = new TreeMap<>(Map.of(folder.resolve(name + ".conf"), TextFile.bytes(file)));
        settings.settings().forEach((key, value) -> {
            if (key.matches(".*-(file|folder)|path")) {
                takeNamed(file, Path.of(value), folder, files);
            }
        });
        boolean isUntried =
                state.get(Item.SEAL).equals(name) && !state.get(Item.SEAL_ADDED).equals(name);
        files.forEach((target, content) -> {
            if (!isUntried && Files.exists(target) && !Disk.has(target, content)) {
                throw wrong(
                        target
                                + " is there with other content, and a seal may need it: edit it there, or choose another name");
            }
        });
        wanted.files.putAll(files);
        state.set(Item.SEAL, name).set(Item.SEAL_TYPE, type.toString());
    }

    /** What a seal's file names by a relative path moves with it. */
    private void takeNamed(Path config, Path named, Path folder, Map<Path, byte[]> files) {
        if (named.isAbsolute()) {
            system.layout().requireVisible(named);
        } else if (named.normalize().startsWith("..")) {
            throw wrong(config + " names " + named + ": put that beside it, or give its whole path");
        } else {
            Path source = config.resolveSibling(named);
            for (Path each : Files.isDirectory(source) ? Disk.filesAndLinks(source.resolve(".")) : List.of(source)) {
                files.put(
                        folder.resolve(config.resolveSibling("").relativize(each))
                                .normalize(),
                        TextFile.bytes(each));
            }
        }
    }

    private static List<String> holders(String text) {
        try {
            return HolderNames.parse(text);
        } catch (HsmException e) {
            throw wrong(String.valueOf(e.getMessage()));
        }
    }

    /** Only a new store gets shares. {@code areMade} says that it has them, so that the answers cannot change. */
    void askHolders(boolean areMade) {
        if (areMade || state.has(Item.INHERITS)) {
            if ((options.holders != null && !holders(options.holders).equals(state.holders()))
                    || (options.threshold != null
                            && !options.threshold.toString().equals(state.get(Item.THRESHOLD)))) {
                throw wrong(
                        "the store has its shares already, and this command replaces no seal: leave out --holders and"
                                + " --threshold, and see `ferrohsm seal rotate --help`");
            }
            return;
        }
        interview.ask(
                "--holders",
                options.holders,
                "Who keeps a recovery share? Name three or more people, with commas",
                null,
                text -> {
                    List<String> names = holders(text);
                    if (names.size() < 2 || names.size() > MOST_SHARES) {
                        throw wrong("name 2 to " + MOST_SHARES + " people");
                    }
                    state.set(Item.HOLDERS, HolderNames.join(names))
                            .set(Item.THRESHOLD, Integer.toString(names.size() / 2 + 1));
                });
        int count = state.holders().size();
        if (options.threshold != null) {
            if (options.threshold < 2 || options.threshold > count) {
                throw wrong("--threshold must be from 2 to " + count + ", the number of holders");
            }
            state.set(Item.THRESHOLD, options.threshold.toString());
        }
        if (state.get(Item.THRESHOLD).equals(Integer.toString(count))) {
            wanted.warnings.add("No share is spare: if one is lost, the others open nothing.");
        }
    }
}
