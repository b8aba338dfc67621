// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.doctor;

import java.util.List;
import org.ferrohsm.core.admin.FindingOperations.Finding;
import org.ferrohsm.crypto.engine.EngineSource;
import org.ferrohsm.crypto.engine.EngineStatus;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.platform.Host;

/** Looks at the engines that work for this process. */
public final class Contents {
    private Contents() {}

    /** The status of each cryptographic engine. */
    public static List<Finding> engines(Engines engines) {
        return engines.status().stream().map(Contents::engine).toList();
    }

    private static Finding engine(EngineStatus status) {
        String check = "engine";
        if (status.source() == EngineSource.NATIVE_PQ) {
            String engine = status.usable()
                    ? "libferrohsm-pq.so (" + status.version() + ")"
                    : "Bouncy Castle, which is slower than libferrohsm-pq.so. That did not load: " + status.detail();
            boolean exists = status.usable() || Host.classifier().startsWith("linux");
            return Findings.ok(check, "ML-KEM, ML-DSA and SLH-DSA by " + (exists ? engine : "Bouncy Castle"));
        }
        if (status.usable()) {
            return Findings.ok(check, status.source() + " " + status.version());
        }
        if (status.source() == EngineSource.ACCP && Host.classifier().startsWith("windows")) {
            return Findings.ok(check, "ACCP does not exist for Windows, so Java's own engines sign");
        }
        String detail = status.source() + " is not usable: " + status.detail();
        return status.source() == EngineSource.ACCP
                ? Findings.warning(
                        check, detail, "signing is slower without it. It needs Linux with glibc on x86_64 or aarch64")
                : Findings.error(check, detail, "use a Java whose java.security lists its own providers");
    }
}
