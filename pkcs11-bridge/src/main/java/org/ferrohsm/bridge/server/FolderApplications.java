// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import org.ferrohsm.bridge.handler.Applications;
import org.ferrohsm.bridge.handler.Attachment;
import org.ferrohsm.core.boot.FolderApplication;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.config.DropInStore;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.text.Printable;

/**
 * The applications of the daemon that serves all of a user's token folders (ADR 114). The daemon's own store only answers for the free
 * slot. Each application there gets a view of the folder that its program has named, for as long as it lives.
 */
final class FolderApplications {
    private final Map<Application, FolderApplication> open = new ConcurrentHashMap<>();

    /** Adds the folder to each of these applications. */
    Applications around(Applications applications) {
        return who -> {
            DropInStore folder = new DropInStore(folderOf(who.folder()));
            Attachment own = applications.attach(who);
            try {
                return new Hold(own, open.computeIfAbsent(own.application(), program -> begin(own, folder)));
            } catch (RuntimeException e) {
                own.leave();
                throw e;
            }
        };
    }

    /** A program with other mounts may mean another folder by the same path, so it also says which one it sees there. */
    private static Path folderOf(String line) {
        String[] words = line.split(" ", 3);
        if (words.length < 3) {
            throw Fault.GENERAL_ERROR.because("this daemon serves only the drop-in for SoftHSM2");
        }
        try {
            Path folder = Path.of(words[2]);
            Map<String, Object> found = Files.readAttributes(folder, "unix:dev,ino");
            boolean isSame = Long.valueOf(Long.parseUnsignedLong(words[0])).equals(found.get("dev"))
                    && Long.valueOf(Long.parseUnsignedLong(words[1])).equals(found.get("ino"));
            if (isSame && folder.isAbsolute()) {
                return folder;
            }
            throw new IOException("it sees another folder at that path");
        } catch (IOException | IllegalArgumentException e) {
            throw Fault.GENERAL_ERROR.because(
                    "the daemon cannot use the token folder " + Printable.line(words[2]) + " (" + e.getMessage()
                            + "): it needs a path in UTF-8 that is the same for the program and the daemon",
                    e);
        }
    }

    private static FolderApplication begin(Attachment own, DropInStore folder) {
        HsmRuntime free = own.runtime();
        Application program = own.application();
        return new FolderApplication(
                free.config().forDropIn(folder),
                () -> new FolderApplication.Part(free, program, 0),
                runtime -> runtime.newApplication(program.caller(), program.quota(), program.purpose()),
                false);
    }

    private final class Hold implements Attachment {
        private final Attachment own;
        private final Application program;
        private final Optional<FolderApplication> folder;

        Hold(Attachment own, FolderApplication folder) {
            this.own = own;
            this.program = own.application();
            this.folder = Optional.of(folder);
        }

        @Override
        public Optional<FolderApplication> folder() {
            return folder;
        }

        @Override
        public HsmRuntime runtime() {
            return own.runtime();
        }

        @Override
        public Application application() {
            return own.application();
        }

        @Override
        public OptionalLong slotEvent() {
            return own.slotEvent();
        }

        @Override
        public boolean isAbandoned() {
            return own.isAbandoned();
        }

        @Override
        public void end() {
            closeAfter(own::end);
        }

        @Override
        public void leave() {
            closeAfter(own::leave);
        }

        /** The folder is at rest before C_Finalize returns. */
        private void closeAfter(Runnable leaving) {
            try {
                leaving.run();
            } finally {
                if (program.isClosed()) {
                    open.remove(program);
                    folder.ifPresent(FolderApplication::close);
                }
            }
        }
    }
}
