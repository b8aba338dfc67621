// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.policy;

import java.util.List;

/** A policy's decision on one operation, with the rules that led to it. */
public sealed interface Decision {
    /** E.g. {@code rule "release" (line 12)}, or that no rule covers it and the default holds. */
    String reason();

    /**
     * It may happen.
     *
     * @param limits how often; empty where nothing is counted
     */
    record Allow(String reason, List<UseLimit> limits) implements Decision {}

    /** It may not. */
    record Deny(String reason) implements Decision {}

    /** It may once it has been approved. */
    record NeedsApproval(String reason, List<UseLimit> limits, ApprovalTerms terms) implements Decision {}

    /**
     * Modules must be asked first. They can only narrow it.
     *
     * @param otherwise what holds if none of them objects
     */
    record AsksModules(List<Question> questions, Decision otherwise) implements Decision {
        @Override
        public String reason() {
            return otherwise.reason() + "; a module decides on each call, and may deny it"
                    + (mayAskForApproval() ? " or ask for approval" : "");
        }

        public boolean mayAskForApproval() {
            return questions.stream().anyMatch(question -> question.module().approval() != null);
        }
    }

    /** What a rule's module is asked about. */
    record Question(PolicyRule rule, RuleModule module, Ask ask) {}

    /** A copy with more in its reason. */
    default Decision noting(String note) {
        String reason = reason() + "; " + note;
        if (this instanceof NeedsApproval needs) {
            return new NeedsApproval(reason, needs.limits(), needs.terms());
        }
        if (this instanceof AsksModules asks) {
            return new AsksModules(asks.questions(), asks.otherwise().noting(note));
        }
        return this instanceof Allow allow ? new Allow(reason, allow.limits()) : new Deny(reason);
    }

    /** A copy with the approval of the policy's administration, unless it denies. */
    default Decision withAdministration(ApprovalTerms administration, String why) {
        if (this instanceof NeedsApproval needs) {
            return new NeedsApproval(
                    why + ", and " + needs.reason(),
                    needs.limits(),
                    needs.terms().withAdministration(administration));
        }
        return this instanceof AsksModules asks
                ? new AsksModules(asks.questions(), asks.otherwise().withAdministration(administration, why))
                : and(administration, why);
    }

    /** A copy with the approval of more people, unless it denies. */
    default Decision and(ApprovalTerms more, String why) {
        if (this instanceof NeedsApproval needs) {
            return new NeedsApproval(
                    why + ", and " + needs.reason(),
                    needs.limits(),
                    needs.terms().and(more));
        }
        if (this instanceof AsksModules asks) {
            return new AsksModules(asks.questions(), asks.otherwise().and(more, why));
        }
        return this instanceof Allow allow ? new NeedsApproval(why, allow.limits(), more) : this;
    }
}
