// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
import java.nio.file.Path;
import java.util.List;
import org.ferrohsm.client.daemon.DaemonCryptoki;
import org.ferrohsm.core.admin.ClientOperations.Client;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.secret.SecretBytes;

/** AddClients SOCKET COUNT [ISSUER...]: prints the API tokens of new clients. The command line would start two JVMs for each. */
public class AddClients {
    public static void main(String[] arguments) {
        try (var daemon = new DaemonCryptoki(List.of(Path.of(arguments[0])), "check", "")) {
            var session = daemon.open(daemon.tokens().get(0).slot());
            session.login(Cku.CKU_SO, SecretBytes.adopt(System.getenv("SO_PIN").getBytes()));
            var clients = daemon.administration().clients();
            var issuers = List.of(arguments).subList(2, arguments.length);
            for (int i = 0; i < Integer.parseInt(arguments[1]); i++) {
                String name = "build-" + i;
                clients.put(session.handle(), new Client(name, List.of("olga"), List.of(Right.values()), List.of("*"), issuers, List.of()), false);
                System.out.println(clients.createCredential(session.handle(), name, 90).secret());
            }
        }
    }
}
