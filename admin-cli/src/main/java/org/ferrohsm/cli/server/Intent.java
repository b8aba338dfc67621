// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.server;

import static org.ferrohsm.cli.setup.Questions.wrong;

import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.server.InitState.Item;
import org.ferrohsm.cli.setup.Questions;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.config.ConfigKey;

/**
 * What one run is to bring about, from the machine, the safe, the options and the answers.
 *
 * @param present the configuration that the machine has
 * @param config what the daemon will make of the wanted one
 */
record Intent(ConfigText present, Wanted wanted, HsmConfig config, Store store) {
    /** What is to become of the store. */
    enum Store {
        KEEP,
        CREATE,
        RESTORE
    }

    /** Changes the {@code state} in memory only. {@code named} is the URL of {@code --store}, or empty. */
    static Intent collect(
            ServerSystem system, ServerOptions options, Questions questions, InitState state, String named) {
        Layout layout = system.layout();
        if (Files.exists(layout.daemonConfig())) {
            throw wrong("the daemon would read " + layout.daemonConfig() + " instead of " + layout.config()
                    + ": move it away");
        }
        ConfigText present = ConfigText.read(layout.config());
        boolean isNew = !state.has(Item.CONFIGURED);
        Wanted wanted = new Wanted(present);
        if (options.safe != null) {
            Safe safe = Safe.named(options.safe, layout);
            if (isNew) {
                wanted.settings = safe.settings(system, wanted.warnings);
            }
            safe.putBack(wanted, state, isNew);
        }
        Interview interview = new Interview(questions, isNew && options.safe == null);
        SettingsChoice settings = new SettingsChoice(system, options, interview, wanted);
        settings.takeSettings();
        if (!named.isEmpty()) {
            wanted.settings = wanted.settings.with(ConfigKey.STORE, named);
        }
        HsmConfig early = layout.load(wanted.settings.text());
        Store store = store(
                system,
                options,
                state,
                early,
                !wanted.settings.get(ConfigKey.STORE).equals(present.get(ConfigKey.STORE)));

        SealChoice seals = new SealChoice(system, options, interview, state, wanted);
        settings.askAddress();
        seals.takeSeal(early);
        seals.askHolders(store == Store.KEEP || Handover.hasShares(state));
        settings.askPlaces();
        settings.takePeople();
        settings.addDefaults();
        if (options.heap != null) {
            if (!options.heap.matches("(?i)(1[3-9]\\d|12[89]|[2-9]\\d\\d|[1-9]\\d{3,5})m|[1-9]\\d{0,2}g")) {
                throw wrong("--heap takes a size of 128m or more, such as 512m or 2g");
            }
            state.set(Item.HEAP, options.heap);
        }
        HsmConfig config = layout.load(wanted.settings.text());
        config.values().checkServiceSettings();
        settings.askFiles(config);
        return new Intent(present, wanted, config, store);
    }

    /** What this server lacks for its keys to be safe. */
    List<String> gaps() {
        List<String> gaps = new ArrayList<>();
        if (!config.isSet(ConfigKey.BACKUP_TO)) {
            gaps.add("No place gets the backups (backup.to), so the keys would be lost with this machine.");
        }
        if (config.anchorsElsewhere().isEmpty()) {
            gaps.add(
                    "No anchor on another machine keeps the log's checkpoints (audit.anchors), so no key is protected.");
        }
        return gaps;
    }

    private static Store store(
            ServerSystem system, ServerOptions options, InitState state, HsmConfig config, boolean isAnother) {
        Layout layout = system.layout();
        if (!config.isStoreRemote()
                && config.storeFile()
                        .filter(file -> file.startsWith(layout.home()))
                        .isEmpty()) {
            throw wrong("a server's store is in " + layout.home() + " or in PostgreSQL, not in " + config.store()
                    + ": leave out --store and FERROHSM_STORE, and mount a disk there if you need one");
        }
        if (isAnother && state.has(Item.STORE) && options.restore == null) {
            throw wrong(
                    "this server has another store, and the command replaces none: to move it, see `ferrohsm store copy --help`");
        }
        if (!state.has(Item.STORE) && (options.safe != null || options.restore != null)) {
            state.mark(Item.INHERITS);
        }
        // The password of the database may still be in the safe, so the step itself finds out whether the store is
        // empty.
        boolean isUnknown = !state.has(Item.CONFIGURED) && options.safe != null && config.isStoreRemote();
        boolean exists = isUnknown ? options.restore == null : StoreSetup.exists(system, config, state);
        if (exists) {
            if (options.restore != null && !options.restore.equals(state.get(Item.RESTORE))) {
                throw wrong(
                        "this server has a store, so nothing was restored: to replace it, follow docs/runbooks/backup.md");
            }
            if (!state.has(Item.STORE) && !Handover.hasShares(state)) {
                state.mark(Item.INHERITS);
            }
            return Store.KEEP;
        }
        if (options.restore != null) {
            state.mark(Item.INHERITS).set(Item.RESTORE, options.restore).clear(Item.STORE);
            return Store.RESTORE;
        }
        if (state.has(Item.STORE) || state.has(Item.INHERITS)) {
            throw new CliException(
                    ExitCode.DAMAGED,
                    "the store " + config.store()
                            + " is empty, but this server is for keys that exist: bring back its disk"
                            + " or database, or add --restore PLACE. To begin without those keys, leave out --safe, and delete "
                            + layout.state());
        }
        return Store.CREATE;
    }
}
