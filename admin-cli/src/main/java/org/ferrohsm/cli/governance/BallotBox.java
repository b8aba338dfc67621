// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.governance;

import java.util.UUID;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.Requests;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.RequestWording;
import org.ferrohsm.core.governance.approval.Vote;

/** Where an approver reads requests and hands in votes: this machine's store, or the service. */
interface BallotBox {
    ShownRequest fetch(UUID id);

    /** Hands in a vote, and tells the approver where the request stands afterwards. */
    void cast(Invocation invocation, UUID id, Vote vote);

    /** The requests of a token in this machine's store. */
    record Local(Requests requests) implements BallotBox {
        @Override
        public ShownRequest fetch(UUID id) {
            return ShownRequest.in(requests, requests.find(id).orElseThrow(() -> RequestChoice.unknown(id.toString())));
        }

        @Override
        public void cast(Invocation invocation, UUID id, Vote vote) {
            RequestRecord after = requests.vote(id, vote);
            String missing = RequestWording.missing(after, requests.voters(after.request()));
            invocation.remark("Request " + id + " is " + RequestText.name(after.state())
                    + (missing.isEmpty() ? "." : ": " + missing + "."));
        }
    }
}
