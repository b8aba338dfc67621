// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package example.libraries;

import com.fasterxml.jackson.core.JsonFactory;
import example.common.Checks;
import java.security.Provider;
import org.ferrohsm.jca.FerroHsmProvider;

/** Uses the token next to old libraries of its own. The argument is the class of its Bouncy Castle provider. */
public final class Main {
    public static void main(String[] arguments) throws Exception {
        Provider bouncyCastle = Checks.provider(arguments[0]);
        Checks.sign(new FerroHsmProvider(), bouncyCastle);
        Checks.expect("3.36.0", Checks.sqliteVersion());
        Checks.expect("2.13.5", new JsonFactory().version().toString());
        System.out.println("works with " + bouncyCastle);
    }
}
