// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.kubernetes;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.Noun;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.remote.ServiceClient;
import org.ferrohsm.core.boot.Machine;
import org.ferrohsm.core.http.Proxies;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The noun, with its verbs. */
@Command(name = "kubernetes", description = "what the Helm chart runs in its pods", synopsisSubcommandLabel = "VERB")
public final class KubernetesCommand implements Noun {
    @Override
    public List<Callable<Integer>> verbs(Invocation run) {
        return List.of(new Check(run), new Init(run), new Setup(run), new Wait(run));
    }

    /** A verb about one release, in the pod's namespace. */
    abstract static class ReleaseVerb extends Verb {
        @Parameters(paramLabel = "RELEASE", description = "the name of the Helm release")
        String name = "";

        ReleaseVerb(Invocation invocation) {
            super(invocation);
        }

        abstract ExitCode run(Release release);

        @Override
        protected final ExitCode run() {
            return run(new Release(new ApiServer(invocation.environment(), Folders.OF_POD.account()), name));
        }
    }

    @Command(name = "check", description = "checks new values, and that the cluster has what they need")
    static final class Check extends ReleaseVerb {
        Check(Invocation invocation) {
            super(invocation);
        }

        @Override
        ExitCode run(Release release) {
            if (!invocation.environment().getOrDefault("MESH_PROXY", "").isEmpty()) {
                invocation.remark(
                        "A service mesh has added a proxy to this pod. Unless that is a native sidecar, this job"
                                + " never ends: see \"Service meshes\" in docs/operate/kubernetes-platforms.md.");
            }
            Proxies proxies = invocation.config().proxies();
            invocation.settings().checkServiceSettings();
            new Preflight(release, Folders.OF_POD, proxies)
                    .check(Plan.read(release.require(release.configMap("hooks"))));
            return ExitCode.OK;
        }
    }

    @Command(
            name = "init",
            description =
                    "creates or restores the store if it is empty, and gives the daemon and the service their files")
    static final class Init extends ReleaseVerb {
        Init(Invocation invocation) {
            super(invocation);
        }

        @Override
        ExitCode run(Release release) {
            Plan plan = release.plan();
            Folders folders = Folders.OF_POD;
            new StorePreparation(release, invocation.config(), folders, invocation::remark).run(plan);
            new Certificates(release, folders, Machine.clock()).update(plan.tls());
            Folders.write(folders.keySet(), release.cluster().keySet());
            PodSetup.copyClients(release, folders);
            return ExitCode.OK;
        }
    }

    @Command(
            name = "setup",
            description =
                    "keeps the token as the values say, and renews certificates and credentials; runs until it is stopped")
    static final class Setup extends ReleaseVerb {
        Setup(Invocation invocation) {
            super(invocation);
        }

        @Override
        ExitCode run(Release release) {
            PodSetup setup = new PodSetup(invocation, release, Folders.OF_POD, Machine.clock(), invocation::remark);
            while (true) {
                ServiceClient.pause(setup.round());
            }
        }
    }

    @Command(name = "wait", description = "waits until a pod has acted on the values, and shows its report")
    static final class Wait extends ReleaseVerb {
        private static final Duration PATIENCE = Duration.ofMinutes(4);
        /** The service looks at its files every two seconds. */
        private static final Duration SERVICE_DELAY = Duration.ofSeconds(3);

        Wait(Invocation invocation) {
            super(invocation);
        }

        @Override
        ExitCode run(Release release) {
            Plan plan = release.plan();
            Instant end = Machine.clock().instant().plus(PATIENCE);
            Status status = release.status();
            while (!status.get(Status.PLAN).equals(plan.digest())) {
                if (Machine.clock().instant().isAfter(end)) {
                    throw new CliException(
                            ExitCode.BUSY,
                            "no pod has acted on the values: see the logs of the containers init, daemon and setup");
                }
                ServiceClient.pause(Duration.ofSeconds(1));
                status = release.status();
            }
            invocation
                    .output()
                    .statement(
                            status.get(Status.REPORT).lines().toList(),
                            Map.of(Status.STATE, status.get(Status.STATE), Status.REPORT, status.get(Status.REPORT)));
            if (status.get(Status.STATE).equals(Status.State.FAILED.toString())) {
                return ExitCode.REFUSED;
            }
            ServiceClient.pause(plan.replicas() > 1 ? plan.interval().plus(SERVICE_DELAY) : SERVICE_DELAY);
            return ExitCode.OK;
        }
    }
}
