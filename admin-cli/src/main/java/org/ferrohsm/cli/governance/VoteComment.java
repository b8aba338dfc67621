// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.governance;

import java.util.Objects;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.governance.RequestView.Seen;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.core.admin.DataChecksum;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.governance.approval.FileList;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.governance.approval.Vote;
import org.ferrohsm.core.governance.policy.GovernedOperation;

/**
 * The comment of a vote on a signature: what came of the comparison, then the approver's own words. The log has it that way. The
 * pages have the same in {@code comparison.js}.
 */
final class VoteComment {
    private VoteComment() {}

    /** Shortens {@code typed} if both do not fit, and says so. */
    static String of(Invocation invocation, Seen seen, Verdict verdict, String typed) {
        String whole = (statement(seen, verdict) + " " + typed).strip();
        if (whole.length() <= Vote.LONGEST_COMMENT) {
            return whole;
        }
        int end = Vote.LONGEST_COMMENT - 1;
        String cut = whole.substring(0, Character.isLowSurrogate(whole.charAt(end)) ? end - 1 : end) + "\u2026";
        invocation.remark("Your comment is too long to follow the result of the comparison, so the vote says "
                + PlainText.quoted(cut) + ".");
        return cut;
    }

    private static String statement(Seen seen, Verdict verdict) {
        Request request = seen.shown().request();
        if (request.subject().operation() != GovernedOperation.SIGN
                || request.subject().data() == null) {
            return "";
        }
        return seen.compared()
                .map(each -> each.matches() ? "I compared the data: it matches." : "My comparison did not match.")
                .orElse(verdict == Verdict.APPROVE && isAboutFiles(request) ? "I did not compare the data." : "");
    }

    /** Other signatures are those of certificates, which the request's headline describes. */
    private static boolean isAboutFiles(Request request) {
        return FileList.isSubjectOf(request)
                || DataChecksum.in(request.description()).isPresent()
                || Objects.equals(request.subject().mechanism(), Ckm.CKM_ML_DSA_EXTERNAL_MU);
    }
}
