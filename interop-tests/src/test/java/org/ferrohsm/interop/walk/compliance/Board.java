// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.compliance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.core.admin.GovernanceOperations;
import org.ferrohsm.core.boot.TestTokens;
import org.ferrohsm.core.governance.ApproverFiles;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.governance.approval.Vote;
import org.ferrohsm.core.governance.people.ApproverKey;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.Node;

/** Two approvers, who approve what a node is asked to do. */
final class Board {
    static final List<String> NAMES = List.of("ann", "ben");

    private final Map<String, ApproverKey> approvers = new HashMap<>();
    private final Path folder;

    /** Makes their key files in a folder. */
    Board(Node node, Path folder) throws IOException {
        this.folder = folder;
        for (String name : NAMES) {
            ApproverFiles.write(folder.resolve(name), Node.PIN);
            approvers.put(
                    name,
                    ApproverKey.open(new Engines(), Files.readString(folder.resolve(name)), TestTokens.pin(Node.PIN)));
        }
    }

    void enrol(Node node, String asOfficer) {
        NAMES.forEach(name -> node.run(
                        "approver enroll " + name + " --group board --public {}.pub" + asOfficer, folder.resolve(name))
                .succeeded());
    }

    Answer approved(Node node, Clock clock, String line) {
        Answer first = node.run(line);
        assertEquals(17, first.code(), line + ": " + first.text());
        NAMES.forEach(name -> vote(node, clock, name));
        return node.run(line).succeeded();
    }

    /** Approves what is pending in the first token, apart from reviews. The command would date its votes today. */
    void vote(Node node, Clock clock, String name) {
        try (Cryptoki daemon = node.connect()) {
            GovernanceOperations governance = daemon.administration().governance();
            long session = daemon.open(0).handle();
            governance.requests(session).stream()
                    .map(RequestRecord::decode)
                    .filter(record -> record.state() == RequestState.PENDING)
                    .map(RequestRecord::request)
                    .filter(request -> request.subject().operation() != GovernedOperation.REVIEW)
                    .forEach(request -> governance.vote(
                            session,
                            request.id(),
                            Vote.cast(
                                            request.digest(),
                                            Verdict.APPROVE,
                                            Objects.requireNonNull(approvers.get(name)),
                                            clock.millis())
                                    .encode()));
        }
    }
}
