// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.platform;

import static java.nio.file.attribute.AclEntryPermission.READ_ATTRIBUTES;
import static java.nio.file.attribute.AclEntryPermission.READ_DATA;
import static java.nio.file.attribute.AclEntryPermission.WRITE_ACL;
import static java.nio.file.attribute.AclEntryPermission.WRITE_DATA;
import static org.ferrohsm.platform.Access.Limit.NO_WORLD_WRITE;
import static org.ferrohsm.platform.Access.Limit.PRIVATE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.UserPrincipal;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Wine keeps no real ACLs, so these are made up. Their principals compare by SID, as those of the JDK do. */
class WindowsAclTest {

    private record Principal(String getName, String sid) implements UserPrincipal {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Principal principal && principal.sid.equals(sid);
        }

        @Override
        public int hashCode() {
            return sid.hashCode();
        }
    }

    private static final Principal ANN = new Principal("PC\\ann", "S-1-5-21-1-2-3-1001");
    private static final Principal BOB = new Principal("PC\\bob", "S-1-5-21-1-2-3-1002");
    private static final Principal ADMINISTRATORS = new Principal("VORDEFINIERT\\Administratoren", "S-1-5-32-544");
    private static final Principal USERS = new Principal("NT AUTHORITY\\Authenticated Users", "S-1-5-11");

    private static AclEntry allow(Principal who, AclEntryPermission... what) {
        return AclEntry.newBuilder()
                .setType(AclEntryType.ALLOW)
                .setPrincipal(who)
                .setPermissions(what)
                .build();
    }

    private static WindowsAcl seenByAnn(Principal owner, AclEntry... entries) {
        return new WindowsAcl(ANN, owner, List.of(entries), false);
    }

    @Test
    void the_user_and_the_administrators_in_any_language_leave_a_file_private() {
        assertTrue(seenByAnn(
                        ADMINISTRATORS,
                        allow(ANN, WRITE_DATA),
                        allow(ADMINISTRATORS, WRITE_DATA),
                        allow(USERS, READ_ATTRIBUTES))
                .isWithin(PRIVATE));
    }

    @Test
    void a_reader_is_named_with_the_command_that_removes_it() {
        WindowsAcl acl = seenByAnn(ANN, allow(ANN, WRITE_DATA), allow(USERS, READ_DATA));

        assertFalse(acl.isWithin(PRIVATE));
        assertTrue(acl.isWithin(NO_WORLD_WRITE));
        assertEquals("owned by PC\\ann, with access for NT AUTHORITY\\Authenticated Users", acl.description());
        assertEquals(
                "icacls key /inheritance:r /remove:g \"NT AUTHORITY\\Authenticated Users\" /grant:r PC\\ann:F",
                acl.remedy(PRIVATE, "key"));
    }

    @Test
    void whoever_can_change_the_acl_or_has_generic_rights_can_write() {
        assertFalse(seenByAnn(ANN, allow(BOB, WRITE_ACL)).isWithin(NO_WORLD_WRITE));
        assertFalse(seenByAnn(ANN, allow(BOB)).isWithin(NO_WORLD_WRITE));
    }

    @Test
    void another_user_may_own_the_log_only_of_a_store_that_others_can_write() {
        WindowsAcl own = seenByAnn(ANN, allow(ANN, WRITE_DATA), allow(USERS, READ_DATA));

        assertFalse(own.admitsOwner(BOB));
        assertTrue(own.admitsOwner(ANN) && own.admitsOwner(ADMINISTRATORS));
        assertTrue(seenByAnn(BOB, allow(BOB, WRITE_DATA)).admitsOwner(BOB));
        assertTrue(seenByAnn(ANN, allow(BOB, WRITE_DATA)).admitsOwner(BOB));
    }

    @Test
    void a_missing_acl_admits_everybody() {
        assertFalse(seenByAnn(ANN).isWithin(NO_WORLD_WRITE));
    }

    @Test
    void an_entry_that_is_only_handed_down_does_not_count() {
        AclEntry handedDown = AclEntry.newBuilder(allow(USERS, WRITE_DATA))
                .setFlags(AclEntryFlag.INHERIT_ONLY)
                .build();

        assertTrue(seenByAnn(ANN, allow(ANN, WRITE_DATA), handedDown).isWithin(PRIVATE));
    }

    @Test
    void another_users_file_is_accepted_by_an_administrator_but_not_by_a_guest_of_that_user() {
        assertTrue(seenByAnn(BOB, allow(BOB, WRITE_DATA), allow(ADMINISTRATORS, WRITE_DATA))
                .isWithin(PRIVATE));
        assertFalse(seenByAnn(BOB, allow(ANN, READ_DATA)).isWithin(PRIVATE));
    }
}
