// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.platform;

import static java.nio.file.attribute.AclEntryPermission.APPEND_DATA;
import static java.nio.file.attribute.AclEntryPermission.DELETE;
import static java.nio.file.attribute.AclEntryPermission.DELETE_CHILD;
import static java.nio.file.attribute.AclEntryPermission.READ_ACL;
import static java.nio.file.attribute.AclEntryPermission.READ_ATTRIBUTES;
import static java.nio.file.attribute.AclEntryPermission.SYNCHRONIZE;
import static java.nio.file.attribute.AclEntryPermission.WRITE_ACL;
import static java.nio.file.attribute.AclEntryPermission.WRITE_DATA;
import static java.nio.file.attribute.AclEntryPermission.WRITE_OWNER;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.UserPrincipal;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Judges a file's ACL. Entries that deny are ignored, and every group counts as the whole world, so a doubt ends in a refusal.
 *
 * @param self the account of this process
 */
record WindowsAcl(UserPrincipal self, UserPrincipal owner, List<AclEntry> entries, boolean isFolder) implements Access {

    /** SYSTEM, Administrators and TrustedInstaller can take any file, like root. The last two stand for the owner. */
    private static final List<String> TRUSTED = List.of(
            "S-1-5-18",
            "S-1-5-32-544",
            "S-1-5-80-956008885-3418522649-1831038044-1853292631-2271478464",
            "S-1-3-0",
            "S-1-3-4");

    private static final Set<AclEntryPermission> HARMLESS = Set.of(READ_ATTRIBUTES, READ_ACL, SYNCHRONIZE);
    private static final Set<AclEntryPermission> WRITING =
            Set.of(WRITE_DATA, APPEND_DATA, DELETE, DELETE_CHILD, WRITE_ACL, WRITE_OWNER);

    /** Looked up once, because a domain's account can take a call to its controller. */
    private static final AtomicReference<@Nullable List<UserPrincipal>> GRANTEES = new AtomicReference<>();

    static WindowsAcl of(Path path) throws IOException {
        AclFileAttributeView view = view(path);
        return new WindowsAcl(grantees().get(0), view.getOwner(), view.getAcl(), Files.isDirectory(path));
    }

    static AclFileAttributeView view(Path path) {
        return Files.getFileAttributeView(path, AclFileAttributeView.class);
    }

    /** With its domain, because a machine can have the name of one of its users. */
    static String userName() {
        return ProcessHandle.current().info().user().orElse(System.getProperty("user.name"));
    }

    /** Full control for this account, SYSTEM and Administrators. A folder hands that down. */
    static List<AclEntry> privateEntries(boolean isFolder) throws IOException {
        Set<AclEntryFlag> flags =
                isFolder ? Set.of(AclEntryFlag.FILE_INHERIT, AclEntryFlag.DIRECTORY_INHERIT) : Set.of();
        return grantees().stream()
                .map(principal -> AclEntry.newBuilder()
                        .setType(AclEntryType.ALLOW)
                        .setPrincipal(principal)
                        .setPermissions(EnumSet.allOf(AclEntryPermission.class))
                        .setFlags(flags)
                        .build())
                .toList();
    }

    /** This account comes first. */
    private static List<UserPrincipal> grantees() throws IOException {
        List<UserPrincipal> known = GRANTEES.get();
        if (known == null) {
            known = new ArrayList<>(List.of(lookUp(userName())));
            for (String name : List.of("NT AUTHORITY\\SYSTEM", "BUILTIN\\Administrators")) {
                try {
                    known.add(lookUp(name));
                } catch (UserPrincipalNotFoundException e) {
                    // Windows translates these names, and Java cannot look up a SID. The file is no less private.
                }
            }
            GRANTEES.set(known);
        }
        return known;
    }

    private static UserPrincipal lookUp(String name) throws IOException {
        return FileSystems.getDefault().getUserPrincipalLookupService().lookupPrincipalByName(name);
    }

    /** Names depend on the language, and all that Java shows of a SID is its hash code. No user chooses a SID. */
    boolean isTrusted(UserPrincipal principal) {
        return principal.equals(self) || TRUSTED.stream().anyMatch(sid -> sid.hashCode() == principal.hashCode());
    }

    @Override
    public boolean isWithin(Limit limit) {
        // Java shows a missing ACL, which admits everybody, as an empty one.
        return !entries.isEmpty() && others(limit).isEmpty() && !hasForeignOwner();
    }

    /**
     * An owner can change the ACL. So another user's file is accepted only from where root would stand on Linux: when this account
     * gets in as an administrator, and not because the owner has let it in.
     */
    private boolean hasForeignOwner() {
        return !isTrusted(owner)
                && granting().anyMatch(entry -> entry.principal().equals(self));
    }

    /** Whether a file of that owner may get this one's contents. An owner can always let itself in. */
    boolean admitsOwner(UserPrincipal other) {
        return isTrusted(other) || other.equals(owner) || !isWithin(Limit.NO_OTHER_WRITER);
    }

    private Stream<AclEntry> granting() {
        return entries.stream()
                .filter(entry ->
                        entry.type() == AclEntryType.ALLOW && !entry.flags().contains(AclEntryFlag.INHERIT_ONLY));
    }

    private List<String> others(Limit limit) {
        return granting()
                .filter(entry ->
                        !isTrusted(entry.principal()) && !entry.principal().equals(owner))
                .filter(entry -> exceeds(entry.permissions(), limit))
                .map(entry -> name(entry.principal()))
                .distinct()
                .toList();
    }

    /** Java shows generic rights as no permission at all. */
    private static boolean exceeds(Set<AclEntryPermission> granted, Limit limit) {
        return granted.isEmpty()
                || ((limit == Limit.PRIVATE || limit == Limit.NO_WORLD_READ)
                        ? !HARMLESS.containsAll(granted)
                        : !Collections.disjoint(granted, WRITING));
    }

    /** Everyone has no domain, and an account that is gone has only its SID. */
    private static String name(UserPrincipal principal) {
        return principal.getName().replaceFirst("^\\\\", "").replaceFirst("^S-1-", "*S-1-");
    }

    @Override
    public String description() {
        List<String> others = entries.isEmpty() ? List.of("Everyone") : others(Limit.PRIVATE);
        return "owned by " + name(owner) + (others.isEmpty() ? "" : ", with access for " + String.join(", ", others));
    }

    @Override
    public String remedy(Limit limit, String quotedPath) {
        if (hasForeignOwner()) {
            return "takeown /f " + quotedPath;
        }
        return "icacls " + quotedPath + " /inheritance:r"
                + others(limit).stream()
                        .map(other -> " /remove:g " + WindowsShell.quote(other))
                        .collect(Collectors.joining())
                + " /grant:r "
                + WindowsShell.quote(name(isTrusted(owner) ? self : owner) + (isFolder ? ":(OI)(CI)F" : ":F"));
    }
}
