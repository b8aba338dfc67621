// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin;

import java.util.List;
import java.util.Optional;
import org.ferrohsm.core.secret.SecretBytes;

/**
 * The seals of the store, any one of which opens it. A sealed daemon answers {@link #status}, {@link #check} and {@link
 * #unseal}. Only the store's owner can change seals, with the approval of every token that has a policy.
 *
 * <p>A {@code secret} is a passphrase, SLIP-39 shares on a line each, or empty.
 */
public interface SealOperations {
    /** One seal. It needs {@code threshold} of its {@code shares}, of which some are {@code entered}; all 0 for other types. */
    record Seal(String name, String type, String fingerprint, long threshold, long shares, long entered) {}

    /** Whether the store is still waiting for one of its seals. */
    record Status(boolean sealed, List<Seal> seals) {

        /** What is wrong with this combination of seals. A key file needs no second seal, because it can be copied. */
        public Optional<Weakness> weakness() {
            List<Seal> files =
                    seals.stream().filter(seal -> seal.type().equals("file")).toList();
            if (files.isEmpty() && seals.size() == 1) {
                return Optional.of(new Weakness(
                        "if the only seal is lost, so are the store and its backups", "ferrohsm seal add NAME"));
            }
            if (files.isEmpty() || files.size() == seals.size()) {
                return Optional.empty();
            }
            boolean othersNeedPeople = seals.stream()
                    .allMatch(seal -> List.of("file", "shares", "passphrase").contains(seal.type()));
            String risk = "a key file still opens the store without any of the other seals";
            return Optional.of(
                    othersNeedPeople
                            ? new Weakness(
                                    risk + "; to start unattended without it, first add a KMS or a TPM",
                                    "ferrohsm seal add NAME")
                            : new Weakness(
                                    risk, "ferrohsm seal remove " + files.get(0).name()));
        }
    }

    /** A risk, and the command that ends it. */
    record Weakness(String text, String command) {}

    /** Whether a seal would open the store now. */
    enum Health {
        OK,
        FAILED,
        /** It needs people, so it was not tried. */
        MANUAL,
        /** It needs another machine's TPM or evidence. */
        ELSEWHERE
    }

    /** The result of trying a seal; {@code detail} is its location or its problem. */
    record Check(String name, Health health, String detail) {}

    /** The root key. While it is {@code rotating}, the one before it is still valid, and about {@code done} of {@code total} rows have the new one. */
    record RootStatus(long version, boolean rotating, long done, long total) {
        /** Describes a rotation that has not ended. */
        public String unfinished() {
            return "rotation to root key " + version + " has re-encrypted "
                    + (total == 0 ? "no" : done + " of about " + total) + " rows, and root key "
                    + (version - 1) + " stays valid until it ends";
        }
    }

    /**
     * What a seal {@code needs} to open a backup, in words.
     *
     * @param portable whether it can do so on another machine
     * @param files those of which the operator has to keep a copy
     */
    record Recovery(String name, boolean portable, String needs, List<String> files) {
        /** Follows the name of a file in {@code needs} that is not among {@code files}. */
        public static final String MISSING = " (missing on this machine)";

        public boolean lacksFile() {
            return needs.contains(MISSING);
        }
    }

    Status status();

    RootStatus root();

    /** Identifies the current root key, for the setting {@code seal.root}. */
    String rootFingerprint();

    /** Tries every seal that needs no people. For officers. */
    List<Check> check();

    /** What it takes to restore a backup with each seal. Contacts no device or service. For officers. */
    List<Recovery> recovery();

    /** A sentence for each way in which the seals protect less than they seem to, or will stop working. For officers. */
    List<String> warnings();

    /** Enters a passphrase or shares. Does nothing if the store is open. */
    Status unseal(SecretBytes secret);

    /** Adds a seal. Without a {@code type}, the seal's configuration file has it. */
    void add(String name, Optional<String> type, SecretBytes secret);

    /** Adds an attested seal without opening it, on a machine that cannot make its evidence. */
    void addElsewhere(String name);

    /** Gives a seal a new key, protected by the provider's current key or by a new {@code secret}. */
    void rotate(String name, SecretBytes secret);

    /** Adds a seal of shares, or {@code replaces} the shares of one. Approvers see the {@code holders}, one for each share. */
    void putShares(String name, boolean replaces, List<String> holders, SecretBytes shares);

    /** Records who holds the shares of a seal that was made without their names. It needs no approval, and replaces no name. */
    void nameHolders(String name, List<String> holders);

    /** Who holds the shares of a seal; empty if the store does not know. For officers. */
    List<String> holders(String name);

    /** Removes a seal, provided that another one, which is not bound to a machine, opens: by itself, or with {@code secret}. */
    void remove(String name, SecretBytes secret);

    /** Starts to replace the root key. Every seal has to open, except attested ones for other machines: {@code secret} has the passphrases and shares of all that need people. */
    void rotateRoot(SecretBytes secret);

    /** Re-encrypts some rows under the new root key. Call it until the rotation has ended, with pauses for other writers. */
    RootStatus reencrypt();
}
