// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.PeopleOperations;
import org.ferrohsm.core.admin.PeopleOperations.InvitationInfo;
import org.ferrohsm.core.admin.PeopleOperations.KeyKind;
import org.ferrohsm.core.admin.PeopleOperations.PersonKey;
import org.ferrohsm.core.fault.Fault;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InvitationsTest {
    private Site site;
    private PeopleOperations people;
    private Invitee ann;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        site = new Site(folder);
        people = site.admin.people();
        ann = new Invitee(site, "ann");
    }

    @AfterEach
    void close() throws IOException {
        site.close();
    }

    private Optional<byte[]> officerSees(KeyKind kind) {
        return people.invitations(site.so).get(0).key(kind).orElseThrow().key();
    }

    private InvitationInfo invite(boolean again) {
        return people.invite(site.so, "ann", site.service.url(), false, again);
    }

    @Test
    void the_officer_gets_a_key_only_by_typing_its_fingerprint() {
        assertEquals("received", ann.handInKeyFile().text("keyFile"));
        ann.handInPasskey().expect(200);
        assertEquals(Optional.empty(), officerSees(KeyKind.KEY_FILE));
        for (String wrong : List.of("", "yes", ann.fileFingerprint().substring(0, 20), "0".repeat(24))) {
            Site.assertFault(Fault.SIGNATURE_INVALID, () -> people.confirm(site.so, "ann", wrong));
        }
        people.confirm(
                site.so,
                "ann",
                " " + ann.fileFingerprint().toUpperCase(Locale.ROOT).replaceAll("....", "$0\u00a0"));
        assertArrayEquals(ann.fileKey(), officerSees(KeyKind.KEY_FILE).orElseThrow());
        assertEquals(Optional.empty(), officerSees(KeyKind.PASSKEY));
        assertEquals("confirmed", ann.link.get("invitation").text("keyFile"));
        assertEquals(List.of(), people.keys(site.so));
    }

    @Test
    void neither_the_link_nor_the_log_tells_the_fingerprint_before_it_is_typed() {
        Web auditor = site.client("auditor", "none", Right.AUDIT);
        String shown = ann.handInKeyFile().body()
                + ann.link.get("invitation").body()
                + auditor.get("audit/records").expect(200).body();
        assertTrue(shown.contains("key received"), shown);
        assertFalse(shown.replace(" ", "").contains(ann.fileFingerprint()), shown);
        assertFalse(shown.contains(ann.invitation.secret()), shown);
    }

    @Test
    void a_link_takes_one_key_of_each_kind_and_the_same_key_again() {
        Invitee thief = new Invitee(site, "ann", ann.invitation);
        ann.handInKeyFile().expect(200);
        assertTrue(ann.handInPasskey().json().has("signIn"));
        long before = site.admin.governance().revision();
        thief.handInKeyFile().refused(409, "already taken another key file");
        thief.handInPasskey().refused(409, "already taken another passkey");
        ann.handInKeyFile().expect(200);
        assertFalse(ann.handInPasskey().json().has("signIn"));
        assertEquals(before, site.admin.governance().revision());
    }

    @Test
    void a_link_is_no_credential_and_its_first_sign_in_waits_for_the_enrolment() {
        Web first = site.with(ann.handInPasskey().text("signIn/secret"));
        ann.link.get("requests").expect(401);
        first.get("requests").expect(401);
        people.confirm(site.so, "ann", ann.passkeyFingerprint());
        first.get("requests").expect(401);
        ann.enroll();
        first.get("requests").expect(200);
        assertEquals("enrolled", ann.link.get("invitation").text("passkey"));
    }

    @Test
    void somebody_elses_public_key_gives_no_sign_in() {
        Invitee ida = new Invitee(site, "ida");
        ida.handInPasskey().expect(200);
        ida.handInPasskey(ann.link, site.service.url()).refused(409, "already knows this key");
        ida.enroll("audit");
        people.cancel(site.so, "ida");
        ida.handInPasskey(ann.link, site.service.url()).refused(409, "already knows this key");
    }

    @Test
    void a_malformed_key_or_a_passkey_for_another_site_is_refused() {
        ann.handInPasskey(ann.link, "https://other.example").refused(400, "must be created at " + site.service.url());
        ann.link.post("invitation/key-file", "{'publicKey':'AQID'}").refused(400, "32 bytes");
        ann.link
                .post("invitation/passkey", "{'origin':'%s','id':'AQ==','publicKey':'AQID'}", site.service.url())
                .refused(400, "P-256");
        ann.link
                .post("invitation/key-file", "{'publicKey':'%s'}", "A".repeat(40_000))
                .expect(413);
        assertEquals(List.of(), people.invitations(site.so).get(0).keys());
    }

    @Test
    void inviting_twice_gives_the_same_link_and_again_replaces_it() {
        ann.handInKeyFile();
        long before = site.admin.governance().revision();
        assertEquals(ann.invitation.link(), invite(false).link());
        assertEquals(before, site.admin.governance().revision());
        assertEquals(List.of(), invite(true).keys());
        ann.link.get("invitation").refused(401, "replaced or cancelled");
    }

    @Test
    void after_72_hours_a_link_takes_nothing_and_only_confirmed_keys_stay() {
        Invitee bob = new Invitee(site, "bob");
        site.pass(Duration.ofDays(3).minusMinutes(1));
        ann.handInKeyFile().expect(200);
        ann.handInPasskey().expect(200);
        people.confirm(site.so, "ann", ann.fileFingerprint());
        site.pass(Duration.ofMinutes(1));
        bob.handInKeyFile().refused(401, "expired");
        assertEquals(
                List.of("ann"),
                people.invitations(site.so).stream().map(InvitationInfo::person).toList());
        InvitationInfo next = invite(false);
        assertNotEquals(ann.invitation.secret(), next.secret());
        assertEquals(
                List.of(KeyKind.KEY_FILE),
                next.keys().stream().map(key -> key.kind()).toList());
    }

    @Test
    void removing_a_person_ends_their_invitation() {
        site.admin
                .people()
                .enroll(
                        site.so,
                        List.of(new PersonKey("ann", "ann", ann.fileKey(), List.of("board"), List.of(), List.of())));
        ann.handInPasskey().expect(200);
        people.confirm(site.so, "ann", ann.passkeyFingerprint());
        site.admin.governance().removeApprover(site.so, "ann");
        assertEquals(List.of(), people.invitations(site.so));
        ann.link.get("invitation").expect(401);
    }

    @Test
    void a_link_has_the_address_as_browsers_write_it() {
        assertTrue(people.invite(site.so, "bob", "https://HSM.Example.org:443/", false, false)
                .link()
                .startsWith("https://hsm.example.org/#/invitation/fhsi_0_bob_"));
        Site.assertFault(Fault.ARGUMENTS_BAD, () -> people.invite(site.so, "bob", "hsm.example.org", false, false));
        Site.assertFault(Fault.ARGUMENTS_BAD, () -> people.invite(site.so, "Bob", site.service.url(), false, false));
    }
}
