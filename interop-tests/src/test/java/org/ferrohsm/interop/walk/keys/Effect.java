// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.keys;

/** What a move is meant to do, whichever door it takes. */
enum Effect {
    /** Creates a key. On a name in use it is refused, or creates the next version. */
    ADD,
    /** The same, but does nothing if the token has the key already. */
    ADD_IF_MISSING,
    /** Destroys the current key, and puts another in its place. */
    REPLACE,
    ROTATE,
    /** Transit's rotation, which leaves the older version active. */
    ADD_VERSION,
    ACTIVATE(Item.ACTIVE, Item.PLANNED),
    SUSPEND(Item.SUSPENDED, Item.ACTIVE),
    RESUME(Item.ACTIVE, Item.SUSPENDED),
    RETIRE(Item.RETIRED, Item.ACTIVE, Item.SUSPENDED),
    COMPROMISE(Item.COMPROMISED, Item.ACTIVE, Item.SUSPENDED, Item.RETIRED),
    ARCHIVE(Item.ARCHIVED, Item.RETIRED),
    RECALL(Item.RETIRED, Item.ARCHIVED),
    TRASH(Item.TRASHED, Item.SUSPENDED, Item.RETIRED, Item.COMPROMISED, Item.ARCHIVED),
    RESTORE("", Item.TRASHED),
    PURGE("", Item.TRASHED),
    DESTROY,
    RENAME,
    RETAG,
    CERTIFY,
    UNCERTIFY,
    REPAIR,
    /** Changes what a key may do, but not its state. */
    RESTRICT,
    /** Changes whatever is due, each key in a transaction of its own. */
    JOB,
    /** One PKCS#11 call, which knows nothing of names and versions. */
    RAW;

    /** The state that it leads to, if it always leads to one. */
    final String to;

    private final String from;

    Effect() {
        this("");
    }

    Effect(String to, String... from) {
        this.to = to;
        this.from = String.join(" ", from);
    }

    /** Whether it can be applied to a version in this state. */
    boolean fits(Item key) {
        return from.isEmpty() ? key.isVisible() : from.contains(key.state());
    }

    boolean adds() {
        return compareTo(ADD_VERSION) <= 0;
    }

    boolean rotates() {
        return this == ROTATE || this == ADD_VERSION;
    }

    /** Whether it changes the state of a value, which all copies share. */
    boolean changesCopies() {
        return this == SUSPEND || this == RESUME || this == RETIRE || this == COMPROMISE;
    }
}
