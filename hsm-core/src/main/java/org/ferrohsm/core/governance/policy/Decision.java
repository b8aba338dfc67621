// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.policy;

import java.util.List;

/** A policy's decision on one operation, with the rules that led to it. */
public sealed interface Decision {
    /**
     * Explains the decision: it names the rules, such as {@code rule "release" (line 12)}, or says that the policy's
     * default applies.
     */
    String reason();

    /**
     * The operation is allowed.
     *
     * @param limits the limits on the number of uses; empty if uses are not counted
     */
    record Allow(String reason, List<UseLimit> limits) implements Decision {}

    /** The operation is denied. */
    record Deny(String reason) implements Decision {}

    /** The operation is allowed once it has been approved. */
    record NeedsApproval(String reason, List<UseLimit> limits, ApprovalTerms terms) implements Decision {}

    /**
     * The decision depends on policy modules, which must be run first. They can only make it stricter.
     *
     * @param otherwise the decision if no module denies the call or asks for approval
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

    /** One operation on which a rule's module must decide. */
    record Question(PolicyRule rule, RuleModule module, Ask ask) {}

    /** Returns a copy with more text appended to its reason. */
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

    /** Returns a copy that also needs the approval of the administration quorum. A denial stays a denial. */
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

    /** Returns a copy that also needs approval on the terms {@code more}. A denial stays a denial. */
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
