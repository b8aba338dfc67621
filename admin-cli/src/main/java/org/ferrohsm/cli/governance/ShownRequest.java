// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.governance;

import java.util.List;
import java.util.Optional;
import org.ferrohsm.cli.command.Requests;
import org.ferrohsm.cli.input.Account;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.change.RequestFile;
import org.ferrohsm.core.governance.people.People;

/**
 * A request, and what is known about it here.
 *
 * @param file the request, with the text of its change if it has one
 * @param record its state and votes, which a file does not have
 * @param user the name of the requester's account, if the request comes from this machine's store
 */
record ShownRequest(RequestFile file, Optional<RequestRecord> record, People people, Optional<String> user) {
    static ShownRequest of(RequestFile file) {
        return new ShownRequest(file, Optional.empty(), People.NOBODY, Optional.empty());
    }

    /** A request of this machine's store. */
    static ShownRequest in(Requests requests, RequestRecord record) {
        String account = record.request().subject().requester().account();
        return new ShownRequest(
                requests.file(record.request()),
                Optional.of(record),
                requests.voters(record.request()),
                Account.name(account));
    }

    Request request() {
        return file.request();
    }

    /**
     * What a change or a new policy would do, a line for each item.
     *
     * @throws org.ferrohsm.core.fault.HsmException DATA_INVALID if its text is missing, altered or unknown
     */
    List<String> difference() {
        return file.difference().stream().map(Object::toString).toList();
    }
}
