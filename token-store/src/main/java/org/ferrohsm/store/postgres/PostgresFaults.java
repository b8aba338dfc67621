// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.postgres;

import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.sql.SQLException;
import java.util.Objects;
import java.util.regex.Pattern;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreException.Kind;

/** Turns the driver's exceptions into messages that say what to do. */
final class PostgresFaults {
    /** SQLSTATE: connection errors, a shutdown, a session that was idle for too long, a server that has become a standby. */
    private static final Pattern SESSION_ENDED = Pattern.compile("08...|57P..|25P0[34]|25006");

    private PostgresFaults() {}

    static boolean endsSession(SQLException failure) {
        return failure.getSQLState() == null
                || SESSION_ENDED.matcher(failure.getSQLState()).matches();
    }

    static StoreException of(String host, SQLException failure) {
        String state = Objects.requireNonNullElse(failure.getSQLState(), "");
        Kind kind = switch (state) {
            case "53100" -> Kind.FULL;
            case "55P03", "40P01", "53300" -> Kind.BUSY;
            case "XX001", "XX002", "42P01", "42703" -> Kind.DAMAGED;
            default -> Kind.INACCESSIBLE;
        };
        String advice = switch (state) {
            case "53100" -> "free some space on the database server";
            case "55P03", "40P01" -> "another session held the store's lock for too long, so try again";
            case "53300" -> "raise max_connections";
            case "28000", "28P01", "08004" ->
                "check the user, password-file and sslmode in the store's URL, and pg_hba.conf";
            case "3D000" -> "create the database first";
            case "42P01" ->
                "if a connection pooler sends reads to other servers, connect directly; otherwise restore the store from a backup";
            case "42501" ->
                "the database's owner can do this, or grant a node's rights with `ferrohsm store migrate --grant ROLE`";
            default ->
                kind == Kind.DAMAGED ? "restore the store from a backup" : "check the server and the connection to it";
        };
        return new StoreException(
                kind, "Cannot use PostgreSQL at " + host + " (" + reason(host, failure) + "); " + advice, failure);
    }

    private static String reason(String host, SQLException failure) {
        if (failure.getCause() instanceof SocketTimeoutException) {
            return "no answer in time";
        }
        // The driver's own message would blame a TCP port.
        if (PostgresUrl.isUnixSocket(host) && failure.getCause() instanceof SocketException cause) {
            return String.valueOf(cause.getMessage());
        }
        // The driver ends with a full stop, and sometimes with advice of its own.
        return String.valueOf(failure.getMessage()).replaceFirst("(?s)\\.( Check .*)?$", "");
    }

    /** {@code problem} continues a sentence about the server. */
    static StoreException refusal(String host, String problem) {
        return new StoreException(Kind.INACCESSIBLE, "PostgreSQL at " + host + " " + problem, null);
    }
}
