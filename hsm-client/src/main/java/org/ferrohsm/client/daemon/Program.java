// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client.daemon;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.HexFormat;
import org.ferrohsm.core.config.CallerSettings;
import org.ferrohsm.core.config.ConfigValues;

/**
 * What this process tells a daemon of itself.
 *
 * @param name as audit records name who acted
 * @param purpose what the program says it is doing, for approvers
 */
public record Program(String name, String purpose, CallerSettings settings) {
    private static final int INSTANCE_BYTES = 16;

    /** A class path can be long, and the daemon keeps no more. */
    private static final int LONGEST_NAME = 128;

    /** One that leaves all settings to the daemon. */
    public Program(String name, String purpose) {
        this(name, purpose, CallerSettings.NONE);
    }

    /** With the purpose and the settings of its own configuration. */
    public static Program of(String name, ConfigValues config) {
        return new Program(name, config.purpose(), CallerSettings.of(config));
    }

    /** The daemon treats connections with the same introduction as one application. */
    public byte[] newIntroduction() {
        byte[] instance = new byte[INSTANCE_BYTES];
        new SecureRandom().nextBytes(instance);
        return introduction(HexFormat.of().formatHex(instance), "");
    }

    /** Its instance only has to differ within this process, and SecureRandom takes longer to load than a command's calls take. */
    byte[] newCommandIntroduction() {
        return introduction(Long.toHexString(System.nanoTime()), "command=1\n");
    }

    private byte[] introduction(String instance, String moreLines) {
        String text = "ferrohsm=1\nnotices=1\npid=" + ProcessHandle.current().pid()
                + "\napplication="
                + name.substring(0, Math.min(name.length(), LONGEST_NAME)).replace('\n', ' ')
                + "\ninstance=" + instance
                + "\npurpose=" + purpose.replace('\n', ' ').replace('\0', ' ')
                + "\n" + settings.lines() + moreLines + "\0";
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
