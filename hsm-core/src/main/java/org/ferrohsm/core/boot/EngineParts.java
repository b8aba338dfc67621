// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.core.admin.ServiceOperations.CheckResult;
import org.ferrohsm.core.admin.StoreOperations.JarDigest;
import org.ferrohsm.core.admin.StoreOperations.SelfTestReport;
import org.ferrohsm.core.config.NamedCode;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.engine.FipsModule;
import org.ferrohsm.crypto.mechanism.MechanismTable;
import org.ferrohsm.crypto.mechanism.family.Families;
import org.ferrohsm.crypto.mechanism.family.SelfTests;
import org.ferrohsm.crypto.primitive.PrimitiveChecks;

/** What computes for an open store, and its self-tests. */
record EngineParts(Engines engines, MechanismTable mechanisms, SelfTests selfTests) {
    static EngineParts of(HsmConfig config, FailedSelfTests failures) {
        try {
            PrimitiveChecks.beforeOpeningStore();
        } catch (HsmException e) {
            failures.note(
                    e.fault() == Fault.DEVICE_ERROR ? PrimitiveChecks.WRONG_RESULT : String.valueOf(e.getMessage()));
            throw e;
        }
        Optional<Path> jar = config.engineJar();
        jar.ifPresent(named -> NamedCode.check(config.values().file(), "engine.jar"));
        Engines engines = jar.isPresent() ? new Engines(new FipsModule(jar.get())) : new Engines();
        engines.errorState().onFailure(failures::note);
        MechanismTable mechanisms = Families.table(engines);
        return new EngineParts(engines, mechanisms, new SelfTests(engines, mechanisms));
    }

    /** Damaged jars are only reported: an upgrade may be replacing them while this process runs. */
    SelfTestReport report() {
        List<CheckResult> checks = new ArrayList<>(selfTests.all());
        List<JarDigest> jars = new ArrayList<>();
        JarDigests.ofInstallation().ifPresent(installed -> {
            checks.add(new CheckResult("jars", installed.problem()));
            jars.addAll(installed.jars());
        });
        engines.errorState()
                .reason()
                .ifPresent(reason -> checks.add(new CheckResult("error state", Optional.of(reason))));
        FipsModule module = engines.module();
        if (module == null) {
            return new SelfTestReport("default", Optional.empty(), checks, jars);
        }
        jars.add(new JarDigest(String.valueOf(module.jar().getFileName()), module.sha256()));
        return new SelfTestReport(module.name(), module.certificate(), checks, jars);
    }
}
