// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.ferrohsm.core.fixture.GovernedToken.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.Administration;
import org.ferrohsm.core.admin.ClientOperations.Client;
import org.ferrohsm.core.admin.ClientOperations.NewCredential;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.FindingOperations.Finding;
import org.ferrohsm.core.admin.IssuerOperations.IssuerSettings;
import org.ferrohsm.core.admin.TokenOperations.TimeReport;
import org.ferrohsm.core.admin.local.LocalAdministration;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.fixture.SteppedTime;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.service.ObjectService;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.object.KeyStatus;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The way back from a clock that was a year ahead gives back what the wrong time took, and nothing more. */
class TimeResetTest {
    private static final Duration YEAR = Duration.ofDays(365);
    private static final String POLICY = """
            {"ferrohsm-policy": 3, "version": 2, "default": "allow",
             "administration": {"approvals": [{"group": "officers", "count": 1}]},
             "lifecycle": [{"trash": "P30D"}],
             "rules": [
               {"name": "release", "keys": {"tags": ["release"]}, "operations": ["sign"],
                "approvals": [{"group": "release", "count": 1}],
                "break-glass": {"approvals": [{"group": "officers", "count": 1}], "after": "PT1H"}},
               {"name": "slow", "keys": {"tags": ["slow"]}, "operations": ["sign"],
                "rate": {"uses": 2, "per": "P1D"}}]}
            """;

    @TempDir
    Path folder;

    private final SteppedTime time = new SteppedTime();
    private GovernedToken governed;
    private Administration admin;
    private Session user;
    private Session officer;
    private long release;

    @BeforeEach
    void open() {
        governed = new GovernedToken(new HsmFixture(folder, Map.of(), time, time::nanos));
        HsmRuntime hsm = governed.fixture.hsm;
        Application own = hsm.newApplication("officer");
        admin = new LocalAdministration(hsm, own).operations();
        officer = hsm.sessions().open(own, governed.slot, Ckf.CKF_SERIAL_SESSION | Ckf.CKF_RW_SESSION);
        hsm.sessions().login(officer, Cku.CKU_SO, HsmFixture.pin(HsmFixture.SO_PIN));
        governed.apply(officer, POLICY, governed.olga);
        user = governed.user();
        release = governed.key(user, "release", "release");
        Client shop = new Client("shop", List.of("dev"), List.of(Right.SIGN), List.of("web"), List.of(), List.of());
        approved(() -> {
            admin.clients().put(officer.handle(), shop, false);
            return true;
        });
    }

    @AfterEach
    void close() {
        governed.close();
    }

    private <T> T approved(Supplier<T> work) {
        governed.approve(refused(() -> assertNotNull(work.get())), governed.olga);
        return work.get();
    }

    private NewCredential credential(long days) {
        return approved(() -> admin.clients().createCredential(officer.handle(), "shop", days));
    }

    private void use(NewCredential credential) {
        admin.service().identify(credential.secret());
    }

    private long daysLeft(NewCredential credential) {
        return admin.clients().list(officer.handle()).get(0).credentials().stream()
                .filter(each -> each.id().equals(credential.info().id()))
                .map(each -> Duration.ofMillis(each.expires() - time.millis()).toDays())
                .findFirst()
                .orElseThrow();
    }

    /** One request is enough to store the wrong time. */
    private void jump(Duration ahead, Runnable meanwhile) {
        time.steps(ahead);
        meanwhile.run();
        refused(() -> governed.sign(user, release, "during the jump " + time.millis()));
        time.steps(ahead.negated());
    }

    private TimeReport reset() {
        return admin.tokens().resetTime(officer.handle(), false);
    }

    private String words(UUID request) {
        return String.valueOf(governed.request(request).request().description());
    }

    private List<Finding> findings() {
        return admin.findings().examine(Optional.empty()).stream()
                .filter(each -> each.text().contains("ahead of this machine's clock"))
                .toList();
    }

    @Test
    void a_credential_is_refused_with_the_cause_until_approvers_who_have_seen_it_set_the_time_back() {
        NewCredential old = credential(1);
        NewCredential token = credential(90);
        use(token);
        time.passes(Duration.ofDays(2));
        jump(YEAR, () -> {});

        for (int call = 0; call < 2; call++) {
            assertFault(Fault.PIN_INCORRECT, () -> use(token), "365 days ahead");
        }
        assertEquals(1, findings().size());
        assertEquals(
                1, admin.tokens().resetTime(officer.handle(), true).revived().size());
        UUID request = refused(this::reset);
        assertTrue(words(request).contains(token.info().id() + " of shop until 2027-04-15"), words(request));
        assertFalse(words(request).contains(old.info().id()));
        time.passes(Duration.ofMinutes(20));
        governed.approve(request, governed.olga);
        reset();

        use(token);
        assertFault(Fault.PIN_INCORRECT, () -> use(old), "has expired");
        assertEquals(List.of(), findings());
        assertFalse(reset().isNeeded());
    }

    @Test
    void credentials_that_were_made_at_the_wrong_time_get_the_days_that_were_asked_for() {
        NewCredential before = credential(300);
        List<NewCredential> during = new ArrayList<>();
        jump(Duration.ofDays(30), () -> during.add(credential(90)));
        time.passes(Duration.ofDays(10));
        NewCredential after = credential(90);
        time.passes(Duration.ofDays(10));
        approved(this::reset);

        assertEquals(
                List.of(280L, 70L, 80L),
                Stream.of(before, during.get(0), after).map(this::daysLeft).toList());
    }

    @Test
    void approvers_also_see_a_revived_credential_that_was_made_while_the_time_was_a_little_ahead() {
        jump(Duration.ofMinutes(1), () -> {});
        NewCredential token = credential(90);
        jump(YEAR, () -> {});

        UUID request = refused(this::reset);
        assertTrue(words(request).contains(token.info().id() + " of shop until"), words(request));
        time.passes(Duration.ofMinutes(20));
        governed.approve(request, governed.olga);
        reset();
        use(token);
    }

    @Test
    void a_credential_that_is_made_before_the_reset_does_not_remove_those_that_it_revives() {
        NewCredential token = credential(90);
        jump(YEAR, () -> {});
        credential(90);
        approved(this::reset);

        use(token);
    }

    @Test
    void an_approval_does_not_fit_a_clock_that_has_gone_back_further() {
        NewCredential old = credential(1);
        time.passes(Duration.ofDays(2));
        jump(YEAR, () -> {});
        UUID request = refused(this::reset);
        governed.approve(request, governed.olga);
        time.steps(Duration.ofDays(-2));

        UUID other = refused(this::reset);
        assertNotEquals(request, other);
        assertTrue(words(other).contains(old.info().id()));
    }

    @Test
    void a_clock_that_is_behind_the_votes_is_refused() {
        long truth = time.millis();
        time.steps(Duration.ofDays(-40));
        UUID request = refused(this::reset);
        byte[] digest = governed.request(request).request().digest();
        governed.governance().vote(governed.token, request, governed.olga.vote(digest, Verdict.APPROVE, truth));

        assertFault(Fault.FUNCTION_REJECTED, this::reset, "olga voted at");
    }

    @Test
    void open_approvals_end_and_a_delay_begins_again() {
        jump(YEAR, () -> {});
        UUID granted = refused(() -> governed.sign(user, release, "granted"));
        governed.approve(granted, governed.alice);
        UUID waiting = refused(() -> governed.sign(user, release, "urgent"));
        time.passes(Duration.ofMinutes(59));
        approved(this::reset);
        time.passes(Duration.ofMinutes(2));

        assertEquals(RequestState.SUPERSEDED, governed.request(waiting).state());
        assertNotEquals(granted, refused(() -> governed.sign(user, release, "granted")));
        UUID again = refused(() -> governed.sign(user, release, "urgent"));
        assertFault(
                Fault.FUNCTION_REJECTED,
                () -> governed.approve(again, governed.olga),
                "waited for the rule's break-glass delay");
    }

    @Test
    void the_review_of_an_emergency_outlasts_a_jump_of_eleven_years() {
        UUID urgent = refused(() -> governed.sign(user, release, "urgent"));
        time.passes(Duration.ofMinutes(61));
        governed.approve(urgent, governed.olga);
        governed.sign(user, release, "urgent");
        jump(YEAR.multipliedBy(11), () -> {});
        approved(this::reset);

        assertEquals(
                List.of(GovernedOperation.REVIEW),
                governed.governance().requests(governed.token).stream()
                        .map(record -> record.request().subject().operation())
                        .toList());
    }

    @Test
    void a_limit_keeps_its_uses_until_its_period_has_passed() {
        long slow = governed.key(user, "slow", "slow");
        jump(YEAR, () -> List.of("one", "two").forEach(data -> governed.sign(user, slow, data)));
        assertTrue(approved(this::reset).corrected().toString().contains("limits"));

        assertFalse(reset().isNeeded());
        time.passes(Duration.ofHours(23));
        assertFault(Fault.FUNCTION_REJECTED, () -> governed.sign(user, slow, "three"), "2 uses");
        time.passes(Duration.ofHours(2));
        governed.sign(user, slow, "three");
    }

    @Test
    void a_key_that_went_to_the_trash_at_the_wrong_time_stays_there_for_its_full_time_and_no_longer() {
        long key = governed.key(user, "old", "");
        ObjectService objects = governed.fixture.hsm.objects();
        jump(YEAR, () -> objects.destroy(user, key));
        approved(this::reset);
        Template trashed = Template.builder().put(KeyStatus.HIDDEN, "trashed").build();
        Runnable purge = () -> objects.destroy(user, objects.search(user, trashed)[0]);

        time.passes(Duration.ofDays(29));
        assertFault(Fault.FUNCTION_REJECTED, purge::run, "in the trash until");
        time.passes(Duration.ofDays(2));
        purge.run();
    }

    @Test
    void an_issuer_that_was_made_at_the_wrong_time_counts_from_the_reset() {
        IssuerSettings settings =
                new IssuerSettings("id", "https://id.example", "ES256", List.of("app"), 3600, 86_400, 60);
        jump(
                YEAR,
                () -> approved(() -> {
                    admin.issuers().create(officer.handle(), settings);
                    return true;
                }));
        approved(this::reset);

        admin.issuers().list(officer.handle()).get(0).keys().forEach(key -> assertEquals(time.millis(), key.since()));
    }

    @Test
    void a_user_cannot_set_the_time_back() {
        jump(YEAR, () -> {});
        Administration ofUser = new LocalAdministration(governed.fixture.hsm, user.application()).operations();

        assertFault(Fault.USER_NOT_LOGGED_IN, () -> ofUser.tokens().resetTime(user.handle(), false), "only the SO");
    }
}
