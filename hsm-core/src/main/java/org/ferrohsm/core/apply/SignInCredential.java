// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.apply;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.ferrohsm.audit.cbor.CborWriter;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.cbor.RowFields;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.access.Clients;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.SignInFile;
import org.ferrohsm.core.governance.Changes;
import org.ferrohsm.core.governance.Registry;
import org.ferrohsm.core.governance.change.Fields;
import org.ferrohsm.core.governance.change.Kind;
import org.ferrohsm.core.governance.people.Approver;
import org.ferrohsm.core.token.PrivateRows;

/** The client and the credential that a file implies if it allows a person to suspend keys (ADR 72). */
public final class SignInCredential {
    /** What the credential's item has in place of a JWT identity. */
    static final Fields PURPOSE = Fields.NONE.with("for", "sign-ins");

    /** Has the ids of the credentials, newest first. */
    private static final String ROW = "sign-in-credentials";

    private SignInCredential() {}

    /** A client needs an owner, and gets the first of those people. {@link #withOwner} may choose another. */
    static void declare(DeclaredToken token) {
        token.people.entrySet().stream()
                .filter(person -> person.getValue().fields().list("allow").contains(Right.SUSPEND.toString()))
                .findFirst()
                .ifPresent(person ->
                        declare(token, person.getKey(), person.getValue().line()));
    }

    static void declare(DeclaredToken token, String owner, SourceLine line) {
        Declared taken =
                token.all(Kind.CLIENT).put(SignInFile.CLIENT, new Declared(Fields.NONE.with("owners", owner), line));
        if (taken != null) {
            throw taken.line()
                    .wrong("the service needs the client " + SignInFile.CLIENT
                            + " for people who can suspend keys: choose another name");
        }
        token.all(Kind.CREDENTIAL).put(SignInFile.CLIENT, new Declared(PURPOSE, line));
    }

    /** Whether a client is this one, and not one with rights that somebody has given the same name. */
    public static boolean isImplied(String name, Fields client) {
        return name.equals(SignInFile.CLIENT) && client.list("allow").isEmpty();
    }

    /** The persons who may suspend keys, in the order of their names. */
    static List<String> people(Collection<Approver> approvers) {
        return approvers.stream()
                .filter(key -> key.allow().contains(Right.SUSPEND.toString()))
                .map(Approver::person)
                .distinct()
                .sorted()
                .toList();
    }

    /** The client with an owner who may suspend keys after the change. The present owner stays, since another needs a new credential. */
    static Fields withOwner(Plan plan, Fields client) {
        List<String> people = people(plan.approvers());
        return plan.held
                .get(Kind.CLIENT, SignInFile.CLIENT)
                .flatMap(held -> Stream.concat(held.list("owners").stream(), people.stream())
                        .filter(people::contains)
                        .findFirst())
                .map(owner -> client.with("owners", owner))
                .orElse(client);
    }

    static boolean isMeant(Fields credential) {
        return credential.list("for").equals(PURPOSE.list("for"));
    }

    /** Empty for every other client. */
    static List<String> ids(Registry.Rows rows, String client) {
        return Optional.of(ROW)
                .filter(row -> client.equals(SignInFile.CLIENT))
                .flatMap(rows::get)
                .map(row -> RowFields.decode(row, fields -> RowFields.words(fields.text(2))))
                .orElse(List.of());
    }

    /** Stores a credential and its file. Earlier ones stay valid, for the nodes that still have their file. */
    static Consumer<Changes.Writer> store(Clients.Prepared made, PrivateRows sealer, long slot, String account) {
        KeptFile file = KeptFile.seal(
                sealer,
                SignInFile.name(slot),
                account,
                SignInFile.text(made.credential().secret()));
        return writer -> {
            Registry.Rows rows = writer.state().rows();
            List<String> ids = new ArrayList<>(List.of(made.credential().info().id()));
            ids.addAll(ids(rows, SignInFile.CLIENT));
            RecordFields row = RowFields.begin();
            row.put(2, String.join(" ", ids));
            writer.put(AuditAction.CLIENT_CHANGE, made.store().apply(rows));
            writer.put(ROW, CborWriter.encode(row.dictionary()));
            writer.put(KeptFile.rowOf(Kind.CREDENTIAL, SignInFile.CLIENT), file.encode());
        };
    }

    /** Does nothing for every other client. */
    static void revoke(Changes.Writer writer, String client) {
        Registry.Rows rows = writer.state().rows();
        for (String id : ids(rows, client)) {
            Clients.revocation(rows, client, id).ifPresent(change -> writer.put(AuditAction.CLIENT_CHANGE, change));
            writer.put(ROW, null);
        }
    }
}
