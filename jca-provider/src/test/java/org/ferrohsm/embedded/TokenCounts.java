// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.embedded;

import java.security.Key;
import org.ferrohsm.core.FullCollection;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.jca.key.OpaqueKey;
import org.ferrohsm.jca.token.Token;

/**
 * What the core in this process holds for the provider.
 *
 * @param sessions open sessions
 * @param objects session objects
 * @param heap bytes of the Java heap in use
 */
public record TokenCounts(int sessions, int objects, long heap) {
    private static final int MOST_COLLECTIONS = 100;

    /** Of the token that has {@code key}, when no more than {@code objects} are left or after many collections. */
    public static TokenCounts settled(Key key, int objects) {
        Token token = ((OpaqueKey) key).reference().token();
        TokenCounts counts = collected(token);
        for (int i = 0; i < MOST_COLLECTIONS && counts.objects > objects; i++) {
            counts = collected(token);
        }
        return counts;
    }

    private static TokenCounts collected(Token token) {
        long heap = FullCollection.run();
        Template objects = Template.builder().put(Cka.CKA_TOKEN, false).build();
        return token.call(session -> {
            Session core = ((LocalSession) session).core();
            return new TokenCounts(
                    core.application().sessions(core.slot()).size(), session.search(objects).length, heap);
        });
    }
}
