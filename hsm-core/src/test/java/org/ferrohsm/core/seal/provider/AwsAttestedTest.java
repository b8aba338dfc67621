// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal.provider;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.HashMap;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.crypto.engine.Engines;
import org.junit.jupiter.api.Test;

class AwsAttestedTest extends WithCloudDouble {
    @Test
    void only_a_denial_of_access_shows_that_the_key_needs_evidence() throws IOException {
        write("aws", "[default]\naws_access_key_id = AKIA1\naws_secret_access_key = s3cret\n");
        SealConfig config = new SealConfig(write("kms.conf", AWS + "credentials-file = aws\n"));
        AwsAttested seal =
                new AwsAttested(config, new KmsClient(config, new HashMap<>(), settings), settings, new Engines());
        Runnable check = () -> seal.requireEvidenceIsNeeded(new byte[] {1}, "test");

        failures.add(Answer.of(400, "{'__type':'AccessDeniedException'}"));
        check.run();
        failures.add(Answer.of(400, "{'__type':'DisabledException'}"));
        assertEquals(
                Fault.DEVICE_ERROR, assertThrows(HsmException.class, check::run).fault());
        assertEquals(
                Fault.ACTION_PROHIBITED,
                assertThrows(HsmException.class, check::run).fault());
    }
}
