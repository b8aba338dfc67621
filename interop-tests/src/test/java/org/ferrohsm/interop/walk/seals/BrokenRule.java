// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.seals;

import org.ferrohsm.interop.walk.Answer;

/** Ends a walk. Two walks have found the same fault if they have broken the same rule. */
final class BrokenRule extends AssertionError {
    final String rule;

    BrokenRule(String rule, String details) {
        super(rule + ": " + details);
        this.rule = rule;
    }

    static Answer unlessDone(String rule, Answer answer) {
        if (!answer.done()) {
            throw new BrokenRule(rule, answer.text());
        }
        return answer;
    }
}
