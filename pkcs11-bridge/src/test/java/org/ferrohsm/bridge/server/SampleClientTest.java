// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.OptionalLong;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.store.api.StoreReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SampleClientTest {
    @Test
    void the_warm_up_reads_a_public_key_and_leaves_no_record_or_session(@TempDir Path folder) throws IOException {
        try (RunningServer server = new RunningServer(folder)) {
            HsmRuntime runtime = server.host.runtime();
            SampleClient client = new SampleClient(server.around, 0);
            assertEquals(0, client.readPublicKey());

            createPublicKey(runtime);
            OptionalLong lastRecord = runtime.store().read(StoreReader::lastAudit);
            assertEquals(1, client.readPublicKey());
            assertEquals(lastRecord, runtime.store().read(StoreReader::lastAudit));
            assertFalse(runtime.hasSessions());
            assertEquals("", server.said());
        }
    }

    private static void createPublicKey(HsmRuntime runtime) {
        Application application = runtime.newApplication("the test");
        runtime.objects()
                .create(
                        runtime.sessions().open(application, 0, Ckf.CKF_SERIAL_SESSION | Ckf.CKF_RW_SESSION),
                        Template.builder()
                                .put(Cka.CKA_CLASS, Cko.CKO_PUBLIC_KEY)
                                .put(Cka.CKA_KEY_TYPE, Ckk.CKK_EC_MONTGOMERY)
                                .put(Cka.CKA_EC_PARAMS, new byte[] {6, 3, 43, 101, 110})
                                .put(Cka.CKA_EC_POINT, Arrays.copyOf(new byte[] {9}, 32))
                                .put(Cka.CKA_TOKEN, true)
                                .put(Cka.CKA_PRIVATE, false)
                                .build());
        runtime.closeApplication(application);
    }
}
