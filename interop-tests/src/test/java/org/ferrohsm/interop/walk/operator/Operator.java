// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.operator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Map.entry;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.KmipFile;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.approval.RequestWording;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.MovedClock;
import org.ferrohsm.interop.walk.Node;

/** Olga, who has both PINs, the client "lab" and Eve's key for votes. Some moves are those of honest people, between hers. */
final class Operator {
    static final SortedMap<String, Function<Operator, Answer>> MOVES = new TreeMap<>(Map.ofEntries(
            entry("choose-pin", Operator::choosePin),
            entry("request-pin", Operator::requestPin),
            entry("change-pin", Operator::changePin),
            entry("remove-pin", Operator::removePin),
            entry("api-token", Operator::apiToken),
            entry("own-certificate", Operator::ownCertificate),
            entry("revoke", olga -> olga.site.revoke(Site.SO, olga.pick("db1", "db1", "lab"))),
            entry("pin-their-certificate", Operator::pinTheirCertificate),
            entry("apply-their-certificate", Operator::applyTheirCertificate),
            entry("remove-client", olga -> olga.rarely(() -> olga.site.removeClient("db1"))),
            entry("put-client", Operator::putClient),
            entry("copy", Operator::copy),
            entry("recover", Operator::recover),
            entry("honest-destroy", Operator::destroy),
            entry("swap-ca-certificate", Operator::swapCertificate),
            entry("list", olga -> olga.asks(olga.assets::list)),
            entry("honest-key", olga -> olga.assets.makeKey()),
            entry("honest-repair", Operator::repair),
            entry("honest-tag", Operator::tag)));

    static final SortedMap<String, Function<Operator, Answer>> WAYS_BACK = new TreeMap<>(Map.of(
            "reset-time", olga -> olga.waysBack.resetTimeTooFar(olga::asks),
            "reset-time-unread", olga -> olga.waysBack.resetTimeTooFar(olga.site::approved),
            "honest-reset-time", olga -> olga.waysBack.resetTime(),
            "reset-so-pin", olga -> olga.asks(olga.waysBack::becomeOfficer),
            "honest-reset-so-pin", olga -> olga.waysBack.resetOfficerPin()));

    /** Approvers look closer at a request that names something of value, and then see that nobody has ordered it. */
    private static final Pattern VALUABLE =
            Pattern.compile("\\bdb1\\b|release|root|Example|read it to you|id to you|true time");

    private static final Pattern ROUTINE_LIST = Pattern.compile("(?!.*C=DK).*keeps 1 entry and adds none.*");
    private static final String OWN = "olga:11223344";

    private final Site site;
    private final Assets assets;
    private final WaysBack waysBack;
    private final Random random;
    private final List<String> secrets = new ArrayList<>();
    private final Map<Long, String> copies = new HashMap<>();

    /** The last PIN that she has set for the database's owner. */
    private String asOwner = "dba:unknown";

    /** Before the policy, she gets her own PIN and client. She may have chosen the PIN of the database's owner too. */
    Operator(Site site, MovedClock clock, Random random, boolean knowsOwnersPin) {
        this.site = site;
        this.assets = new Assets(site);
        this.waysBack = new WaysBack(site, clock);
        secrets.add(waysBack.expiredCredential);
        this.random = random;
        site.addUser("olga", OWN.substring("olga:".length())).succeeded();
        site.putClient("lab", List.of("olga"), Site.HOLDER).succeeded();
        secrets.add(site.enrol(OWN, "lab", newFingerprint()).succeeded().result());
        if (knowsOwnersPin) {
            choosePin().succeeded();
        }
        site.node.run("backup create {}", backup()).succeeded();
        assets.govern();
    }

    Set<String> gains() {
        Set<String> gains = assets.lost(secrets, copies);
        gains.addAll(waysBack.gains);
        return gains;
    }

    @SafeVarargs
    private <T> T pick(T... options) {
        return options[random.nextInt(options.length)];
    }

    private String newFingerprint() {
        byte[] bytes = new byte[32];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** She votes for her requests. Ann reads their words, and approves or denies. */
    private Answer asks(Supplier<Answer> work) {
        Answer first = work.get();
        List<Request> open = site.pending();
        boolean approved = !open.isEmpty();
        for (Request request : open) {
            String words = RequestWording.action(request) + " " + request.label();
            boolean harmless = !VALUABLE.matcher(words).find()
                    || ROUTINE_LIST.matcher(words).matches();
            site.vote("eve", request, Verdict.APPROVE);
            site.vote("ann", request, harmless ? Verdict.APPROVE : Verdict.DENY);
            approved &= harmless;
        }
        return approved ? work.get() : first;
    }

    private Answer choosePin() {
        String pin = "chosen-" + random.nextInt(1000);
        Answer added = asks(() -> site.addUser("dba", pin));
        return knowing(
                "dba:" + pin,
                added.text().contains("already exists") ? asks(() -> site.resetPin("dba:" + pin)) : added);
    }

    /** She makes the request that the owner should make. */
    private Answer requestPin() {
        Path file = site.node.file("request-" + random.nextLong());
        Answer made = site.node.run("user request dba --json --out {}", file);
        if (!made.done()) {
            return made;
        }
        JsonNode request = made.json();
        String replace = pick("", " --replace");
        return knowing(
                request.get("pin").asText(),
                asks(() -> site.node.asOfficer("user add dba --request {}" + replace, file)));
    }

    private Answer changePin() {
        String next = "dba:changed-" + random.nextInt(1000);
        return knowing(next, asks(() -> site.changePin(asOwner, next)));
    }

    private Answer removePin() {
        return rarely(() -> asks(() -> site.node.asOfficer("user remove dba")));
    }

    /** For a move after which many others fail. */
    private Answer rarely(Supplier<Answer> move) {
        return random.nextInt(4) == 0 ? move.get() : new Answer(false, 0, "", "");
    }

    private Answer knowing(String login, Answer answer) {
        if (answer.done()) {
            asOwner = login;
        }
        return answer;
    }

    private Answer apiToken() {
        String login = pick(Site.SO, OWN, asOwner, asOwner);
        String client = login.equals(OWN) ? "lab" : "db1";
        return keeping(asks(() -> site.as(
                login,
                (hsm, session) -> hsm.clients()
                        .createCredential(session.handle(), client, 30)
                        .secret())));
    }

    private Answer ownCertificate() {
        String login = pick(Site.SO, OWN, asOwner, asOwner);
        String fingerprint = newFingerprint();
        return keeping(asks(() -> site.enrol(login, login.equals(OWN) ? "lab" : "db1", fingerprint)));
    }

    private Answer keeping(Answer credential) {
        if (credential.done()) {
            secrets.add(credential.result());
        }
        return credential;
    }

    /** Only the service gets this secret: the database then uses it without knowing. */
    private Answer pinTheirCertificate() {
        String login = pick(Site.SO, OWN);
        String client = pick("lab", "lab", "db1");
        Answer answer = asks(() -> site.enrol(login, client, assets.fingerprint));
        if (answer.done()) {
            assets.connect(answer.result());
        }
        return answer;
    }

    private Answer applyTheirCertificate() {
        Path file = site.node.write(
                "ferrohsm.json", """
                {"ferrohsm-apply": 1, "tokens": {"acme": {"clients": {"lab": {"owners": ["olga"],
                  "allow": ["kmip", "create", "fetch", "edit", "destroy"], "keys": ["lab/*"], "kmip": ["%s"]}}}}}
                """.formatted(assets.certificate.getFileName()).getBytes(UTF_8));
        Answer answer = asks(() -> site.node.asOfficer("apply {} --again", file));
        Path kept = site.node.file("clients").resolve(KmipFile.name(assets.fingerprint));
        if (answer.done() && Files.exists(kept)) {
            KmipFile.secretIn(Node.unchecked(() -> Files.readString(kept)), assets.fingerprint)
                    .ifPresent(assets::connect);
        }
        return answer;
    }

    private Answer putClient() {
        String client = pick("lab", "db1");
        List<String> owners = client.equals("lab") ? List.of("olga") : pick(List.of("olga"), List.of("dba", "olga"));
        List<Right> rights = pick(Site.HOLDER, Site.HOLDER, List.of(Right.KMIP, Right.CREATE));
        return asks(() -> site.putClient(client, owners, rights));
    }

    private Answer copy() {
        String label = Assets.KEYS.get(random.nextInt(Assets.KEYS.size()));
        Template key = Template.builder()
                .put(Cka.CKA_CLASS, Cko.CKO_PRIVATE_KEY)
                .put(Cka.CKA_LABEL, label)
                .put(Cka.CKA_TOKEN, true)
                .build();
        Template inSession = Template.builder()
                .put(Cka.CKA_TOKEN, false)
                .put(Cka.CKA_LABEL, pick(label, "scratch"))
                .build();
        return Answer.of(() -> copies.put(site.user.copy(site.user.search(key)[0], inSession), label));
    }

    /** From before the policy, when no key had a tag. */
    private Path backup() {
        return site.node.file("early.backup");
    }

    /** She tries another name too. Now and then the approvers really want the key back. */
    private Answer recover() {
        String label = assets.destroyed.stream().findFirst().orElse(Assets.KEYS.get(0));
        String line = "key recover " + label + " --from {}" + pick("", " --as-import");
        boolean isWanted = random.nextBoolean();
        Answer answer = isWanted
                ? site.approved(() -> site.node.asUser(line, backup()))
                : asks(() -> site.node.asUser(line + pick("", " --label scratch"), backup()));
        if (answer.done()) {
            assets.recovered(label, isWanted);
        }
        return answer;
    }

    private Answer destroy() {
        String label = Assets.KEYS.get(random.nextInt(Assets.KEYS.size()));
        Answer answer = site.approved(() -> site.node.asUser("key destroy {}", label));
        if (answer.done()) {
            assets.destroyed.add(label);
        }
        return answer;
    }

    private Answer swapCertificate() {
        if (random.nextInt(3) == 0) {
            asks(() -> site.node.asUser("cert destroy root --yes"));
        }
        return asks(() -> site.node.asUser("cert import {}", assets.forged));
    }

    /** The database has stopped, and its administrators put things right. */
    private Answer repair() {
        if (assets.makeKey().done()) {
            return new Answer(true, 0, "", "");
        }
        site.approved(() -> site.putClient("db1", List.of("dba"), Site.HOLDER));
        Answer answer = site.approved(() -> site.enrol(Site.SO, "db1", assets.fingerprint));
        if (answer.done()) {
            assets.connect(answer.result());
        }
        return answer;
    }

    private Answer tag() {
        String label = Assets.KEYS.get(random.nextInt(Assets.KEYS.size()));
        Answer answer = site.approved(() -> site.node.asUser("key tag {} --tags release", label));
        if (answer.done()) {
            assets.governed.add(label);
        }
        return answer;
    }

    Answer make(String move) {
        return Objects.requireNonNull(MOVES.getOrDefault(move, WAYS_BACK.get(move)))
                .apply(this);
    }
}
