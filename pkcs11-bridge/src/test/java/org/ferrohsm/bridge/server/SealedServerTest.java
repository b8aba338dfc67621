// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.bridge.client.Reply;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmHost;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.boot.HsmSeals;
import org.ferrohsm.core.seal.SecretLines;
import org.ferrohsm.core.seal.slip39.Slip39;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.wire.Bytes;
import org.ferrohsm.wire.Call;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SealedServerTest {
    @Test
    void a_program_that_connects_to_a_sealed_daemon_is_served_once_two_people_have_unsealed_it(@TempDir Path folder)
            throws IOException {
        HsmConfig config = HsmConfig.load(Map.of("FERROHSM_CONF", "/dev/null", "HOME", folder.toString()));
        SecretLines shares = Slip39.generate(2, 3, new SecureRandom());
        new HsmSeals(config).initialize("paper", Optional.of("shares"), shares.text(), "test");
        try (RunningServer server = new RunningServer(
                        folder,
                        System::nanoTime,
                        unused -> HsmHost.start(config, line -> {}, System::nanoTime),
                        "daemon.allow = 61001 61002");
                Client program = server.connect().introduced("program")) {
            for (int holder = 0; holder < 2; holder++) {
                assertEquals("CKR_DEVICE_ERROR", slots(program).returnValue());
                try (Client person = server.connectAs(61001L + holder).introduced("")) {
                    assertEquals(
                            "CKR_DEVICE_ERROR",
                            person.call(Call.C_Administer, Bytes.of().text("service.checkReady"))
                                    .returnValue());
                    assertEquals(
                            "CKR_ACTION_PROHIBITED",
                            person.call(Call.C_Administer, Bytes.of().text("seals.check"))
                                    .returnValue());
                    byte[] share = shares.lines().get(holder).use(byte[]::clone);
                    person.call(
                                    Call.C_Administer,
                                    Bytes.of().text("seals.unseal").bytes(share))
                            .ok();
                    person.call(Call.C_Finalize, Bytes.of()).ok();
                }
            }
            assertEquals("CKR_OK", slots(program).returnValue());
        }
    }

    @Test
    void a_daemon_that_cannot_get_a_new_root_key_accepts_clients_who_unseal_it(@TempDir Path folder)
            throws IOException {
        HsmConfig config = HsmConfig.load(
                Map.of("FERROHSM_CONF", "/dev/null", "HOME", folder.toString()),
                Map.of("pin.argon2.memory-kib", "19456", "pin.argon2.passes", "2"));
        SecretBytes shares = Slip39.generate(2, 2, new SecureRandom()).text();
        try (HsmRuntime other = HsmRuntime.open(config);
                RunningServer server = new RunningServer(
                        folder, System::nanoTime, unused -> HsmHost.open(config), "daemon.allow = 61001")) {
            Application owner = other.newApplication("owner");

            other.seals().add(owner, "paper", Optional.of("shares"), shares);
            other.seals().remove(owner, "default", shares);
            other.seals().rotation().start(owner, shares);
            other.seals().rotation().step(owner);
            try (Client person = server.connectAs(61001L).introduced("")) {
                assertEquals("CKR_DEVICE_ERROR", slots(person).returnValue());
                byte[] secret = shares.use(byte[]::clone);
                person.call(Call.C_Administer, Bytes.of().text("seals.unseal").bytes(secret))
                        .ok();
                assertEquals("CKR_OK", slots(person).returnValue());
            }
        }
    }

    private static Reply slots(Client client) throws IOException {
        return client.call(Call.C_GetSlotList, Bytes.of().octet(0).u32(16));
    }
}
