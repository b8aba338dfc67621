// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client.remote;

import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.ferrohsm.client.daemon.Program;
import org.ferrohsm.core.config.RemoteFile;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.wire.Call;

/** How one address of a client's file answers. */
public sealed interface NodeCheck {
    String address();

    /** The node is trusted, is ready, and accepts the credential. {@code certificateEnds} is the earliest end in its chain. */
    record Ready(
            String address,
            String node,
            String client,
            Duration roundTrip,
            Instant certificateEnds,
            Instant credentialEnds)
            implements NodeCheck {}

    record Failed(String address, String why) implements NodeCheck {}

    /**
     * Asks every address of every node.
     *
     * @throws HsmException ARGUMENTS_BAD if the file cannot be used
     */
    static List<NodeCheck> of(Path file, Duration timeout, LongSupplier nanos) {
        Dialer dialer = new Dialer(file, nanos);
        List<NodeCheck> checks = new ArrayList<>();
        for (RemoteFile.Node node : Stream.concat(dialer.file().nodes().stream(), dialer.file().standby().stream())
                .toList()) {
            try {
                dialer.addresses(node, Deadline.never(nanos))
                        .forEach(address -> checks.add(ask(dialer, address, Deadline.after(timeout, nanos))));
            } catch (IOException e) {
                checks.add(failed(node, e));
            }
        }
        return checks;
    }

    private static NodeCheck ask(Dialer dialer, Dialer.Address address, Deadline deadline) {
        try (Connection connection = dialer.connect(address, Deadline.never(deadline.nanos()))) {
            Attachment.Welcome welcome = new Attachment(
                            dialer.file().credential(), new Program("doctor", "").newIntroduction(), 1, 0)
                    .send(connection, false, 0, deadline);
            return new Ready(
                    address.toString(),
                    welcome.node(),
                    welcome.client(),
                    roundTrip(connection, deadline),
                    firstEnd(connection.chain(), dialer.file().authorities()),
                    welcome.credentialEnds());
        } catch (IOException | HsmException e) {
            return failed(address, e);
        }
    }

    /** The earliest in a chain and its root. Of several roots with one name, the last counts. */
    private static Instant firstEnd(List<X509Certificate> chain, List<X509Certificate> authorities) {
        X500Principal issuer = chain.get(chain.size() - 1).getIssuerX500Principal();
        Optional<X509Certificate> root = authorities.stream()
                .filter(each -> each.getSubjectX500Principal().equals(issuer))
                .max(Comparator.comparing(X509Certificate::getNotAfter));
        return Stream.concat(chain.stream(), root.stream())
                .map(each -> each.getNotAfter().toInstant())
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    /** The best of a few, since the first ones run cold code. */
    private static Duration roundTrip(Connection connection, Deadline deadline) throws IOException {
        long best = Long.MAX_VALUE;
        for (int i = 0; i < 5; i++) {
            long began = deadline.nanos().getAsLong();
            connection
                    .exchange(Request.of(Call.C_GetInfo, out -> {}), 0, deadline::hasPassed)
                    .close();
            best = Math.min(best, deadline.nanos().getAsLong() - began);
        }
        return Duration.ofNanos(best);
    }

    private static NodeCheck failed(Object address, Exception failure) {
        return new Failed(
                address.toString(), Objects.requireNonNullElse(failure.getMessage(), "the connection was closed"));
    }
}
