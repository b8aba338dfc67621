// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.doctor;

import java.util.ArrayList;
import java.util.List;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.core.admin.StoreOperations;
import org.ferrohsm.core.admin.StoreOperations.TokenCheck;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.crypto.engine.EngineSource;
import org.ferrohsm.crypto.engine.EngineStatus;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.platform.Host;

/** Looks at what an open store holds, and at the engines that work for it. */
public final class Contents {
    private final StoreOperations store;

    public Contents(StoreOperations store) {
        this.store = store;
    }

    /** The status of each cryptographic engine. */
    public static List<Finding> engines(Engines engines) {
        return engines.status().stream().map(Contents::engine).toList();
    }

    /** Whether what the tokens hold is what was written, and whether their PINs can be used. */
    public List<Finding> tokens(List<Token> tokens) {
        List<Finding> findings = new ArrayList<>();
        try {
            List<TokenCheck> all = store.check();
            findings.add(Finding.ok("store", store.location().store() + ", " + all.size() + " tokens"));
            all.forEach(token -> findings.add(contents(token)));
            if (isTrialCopy()) {
                findings.add(Finding.warning(
                        "store",
                        "this is a trial copy, which sends nothing to webhooks, anchors or backup.to",
                        "to put a store into service, run `ferrohsm backup restore` without --trial"));
            }
        } catch (HsmException e) {
            if (e.fault() != Fault.ACTION_PROHIBITED) {
                throw e;
            }
            findings.add(Finding.ok("store", "not checked: " + e.getMessage()));
        }
        tokens.forEach(token -> findings.add(pins(token)));
        return findings;
    }

    private boolean isTrialCopy() {
        return SealFindings.ifAvailable(() -> store.installation().database()).stream()
                .anyMatch(fact -> fact.name().equals("trial copy"));
    }

    private static Finding engine(EngineStatus status) {
        String check = "engine";
        if (status.source() == EngineSource.NATIVE_PQ) {
            String engine = status.usable()
                    ? "libferrohsm-pq.so (" + status.version() + ")"
                    : "Bouncy Castle, which is slower than libferrohsm-pq.so. That did not load: " + status.detail();
            boolean exists = status.usable() || Host.classifier().startsWith("linux");
            return Finding.ok(check, "ML-KEM, ML-DSA and SLH-DSA by " + (exists ? engine : "Bouncy Castle"));
        }
        if (status.usable()) {
            return Finding.ok(check, status.source() + " " + status.version());
        }
        if (status.source() == EngineSource.ACCP && Host.classifier().startsWith("windows")) {
            return Finding.ok(check, "ACCP does not exist for Windows, so Java's own engines sign");
        }
        String detail = status.source() + " is not usable: " + status.detail();
        return status.source() == EngineSource.ACCP
                ? Finding.warning(
                        check, detail, "signing is slower without it. It needs Linux with glibc on x86_64 or aarch64")
                : Finding.error(check, detail, "use a Java whose java.security lists its own providers");
    }

    private static Finding contents(TokenCheck token) {
        String check = "slot:" + token.slot();
        if (token.problem().isEmpty()) {
            return Finding.ok(check, PlainText.quoted(token.label()) + ", " + token.objects() + " objects intact");
        }
        return Finding.error(
                check, token.problem().get(), "restore the store from a backup; other tokens can still be used");
    }

    private static Finding pins(Token token) {
        String check = "slot:" + token.slot() + " PINs";
        String detail = "user PIN " + token.userPin() + ", SO PIN " + token.soPin();
        if (token.userPin().equals("locked")) {
            return Finding.error(check, detail, "ferrohsm token unlock --token slot:" + token.slot());
        }
        if (token.soPin().equals("locked")) {
            return Finding.warning(
                    check,
                    detail,
                    "as the store's owner: ferrohsm token reset-tries --token slot:" + token.slot()
                            + "; a second officer (ferrohsm user add NAME --so) also helps if the PIN is forgotten");
        }
        if (token.userPin().equals("not set")) {
            return Finding.warning(check, detail, "ferrohsm token unlock --token slot:" + token.slot() + " sets it");
        }
        return Finding.ok(check, detail);
    }
}
