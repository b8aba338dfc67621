// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.KeyOperations.Transition;
import org.ferrohsm.core.admin.WebhookFile;
import org.ferrohsm.core.admin.WebhookOperations.Message;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.engine.WebSignature;
import org.ferrohsm.rest.http.Json;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class WebhooksTest {
    private static final String POLICY = """
            {"ferrohsm-policy": 3, "version": 1, "default": "allow",
             "administration": {"approvals": [{"group": "board", "count": 1}]},
             "rules": [{"name": "two", "keys": {"tags": ["two"]}, "operations": ["sign"],
                        "approvals": [{"group": "board", "count": 2}],
                        "break-glass": {"approvals": [{"group": "board", "count": 1}], "after": "PT2H"}}]}
            """;
    private static final String HOSTILE = "<!channel> @all `x` [a](https://evil.example) {{DATE(1)}}";

    private record Post(String path, Headers headers, byte[] body) {
        JsonNode json() {
            return Json.parse(body);
        }

        String id() {
            return headers.getFirst("webhook-id");
        }
    }

    private final List<Post> posts = new CopyOnWriteArrayList<>();
    private final List<Post> findingPosts = new CopyOnWriteArrayList<>();
    private final AtomicInteger status = new AtomicInteger(200);
    private HttpServer receiver;
    private Path folder;
    private Site site;
    private Web all;
    private Person ann;
    private Person bob;

    @BeforeEach
    void open(@TempDir Path home) throws IOException {
        receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext("/", exchange -> {
            boolean isFinding =
                    exchange.getRequestHeaders().getFirst("webhook-id").contains("_findings_");
            (isFinding ? findingPosts : posts)
                    .add(new Post(
                            exchange.getRequestURI().getPath(),
                            exchange.getRequestHeaders(),
                            exchange.getRequestBody().readAllBytes()));
            exchange.getResponseHeaders().add("Location", "/elsewhere");
            exchange.sendResponseHeaders(status.get(), -1);
            exchange.close();
        });
        receiver.start();
        folder = Files.createDirectory(home.resolve("clients"));
        site = new Site(home);
        all = site.client("all", "*", Right.values());
        ann = new Person(site, all, "ann", "board", WebSignature.ES256);
        bob = new Person(site, all, "bob", "board", WebSignature.ES256);
        site.pass(Duration.ofSeconds(1));
    }

    @AfterEach
    void close() throws IOException {
        site.close();
        receiver.stop(0);
    }

    private WebhookFile add(String format) throws IOException {
        String url = "http://127.0.0.1:" + receiver.getAddress().getPort() + "/" + format;
        WebhookFile file = WebhookFile.create(site.slot(), format, format, url, Optional.empty(), new SecureRandom());
        site.admin.webhooks().put(site.so, file.webhook(), file.digest());
        Files.writeString(
                folder.resolve(file.fileName()), "\ufeff" + file.text().replace("\n", "\r\n"));
        return file;
    }

    /** Adds the key "release" under a policy, and lets the messages about that pass. */
    private void govern() {
        Runnable apply = () -> site.admin.governance().applyPolicy(site.so, POLICY.getBytes(StandardCharsets.UTF_8));
        ann.vote(String.valueOf(assertThrows(HsmException.class, apply::run).request()), Verdict.APPROVE);
        apply.run();
        all.post("keys", "{'label':'release','type':'ec:P-256','tags':['two']}").expect(201);
        send();
        site.pass(Duration.ofMinutes(3));
    }

    private String ask(String data, String purpose) {
        return all.json("POST", "keys/release/sign", "{'data':'" + data + "'}", "FerroHSM-Purpose", purpose)
                .expect(202)
                .text("request");
    }

    private List<Post> send() {
        posts.clear();
        site.service.webhooks().refresh();
        site.service.webhooks().idle().join();
        return List.copyOf(posts);
    }

    private static List<String> told(List<Post> posts) {
        return posts.stream()
                .map(Post::json)
                .map(json -> json.get("type").asText() + " "
                        + json.at("/data/sentence").asText())
                .toList();
    }

    @Test
    void a_request_is_told_when_it_is_opened_approved_or_denied_and_each_message_is_signed() throws Exception {
        WebhookFile file = add("json");
        govern();
        String request = ask("rel1", "1.4.2");
        ann.vote(request, Verdict.APPROVE);
        bob.vote(request, Verdict.APPROVE);
        all.post("keys/release/sign", "{'data':'rel1'}").expect(200);
        ann.vote(ask("rel2", ""), Verdict.DENY);

        List<Post> sent = send();
        assertEquals(
                List.of(
                        "request.opened all asked to sign with release, saying \"1.4.2\"; not decided yet",
                        "request.approved all asked to sign with release, saying \"1.4.2\", approved by ann and bob; not carried out yet",
                        "request.opened all asked to sign with release; not decided yet",
                        "request.denied all asked to sign with release; denied by ann"),
                told(sent));
        Post first = sent.get(0);
        assertEquals(
                site.service.url() + "/#/requests/" + request,
                first.json().at("/data/url").asText());
        assertEquals(site.runtime.auditLog().id() + "_" + first.json().at("/data/record"), first.id());
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(Base64.getDecoder().decode(file.secret().substring(6)), "HmacSHA256"));
        mac.update((first.id() + "." + first.headers.getFirst("webhook-timestamp") + ".")
                .getBytes(StandardCharsets.UTF_8));
        assertEquals("v1," + Web.base64(mac.doFinal(first.body)), first.headers.getFirst("webhook-signature"));
        assertEquals(List.of(), send());

        var events = all.get("audit/events?key=release&person=olga&outcome=done&kind=requests");
        assertEquals(
                "all signed with release, approved by ann and bob; the request said \"1.4.2\"; checksum "
                        + "c1108290b77800ebdc7e5d52a27d8a83f235c47c741816150bf9e0dd61177d37",
                events.text("items/0/sentence"));
        assertTrue(events.body().contains("\"c1108290b778…\""), events.body());
    }

    /** The findings of credentials that are sent after some time. */
    private List<String> findingsAfter(Duration time) {
        site.pass(time);
        findingPosts.clear();
        send();
        List<String> told = new ArrayList<>();
        findingPosts.forEach(post -> post.json().at("/data/findings").forEach(each -> {
            if (each.get("kind").asText().equals("credential")) {
                told.add(each.get("level").asText() + " " + each.get("subject").asText());
            }
        }));
        return told;
    }

    @Test
    void a_finding_that_lasts_is_told_once_again_each_week_and_when_it_gets_worse() throws IOException {
        add("json");
        site.admin.clients().put(site.so, Site.ownedByOlga("shop", "*", Right.SIGN), false);
        site.admin.clients().createCredential(site.so, "shop", 10);
        Duration minute = Duration.ofMinutes(1);
        assertEquals(List.of(), findingsAfter(minute));
        status.set(503);
        assertEquals(List.of("warning shop api-token"), findingsAfter(minute));
        String id = findingPosts.get(0).id();
        status.set(200);
        assertEquals(List.of(), findingsAfter(minute));
        assertEquals(List.of("warning shop api-token"), findingsAfter(Duration.ofMinutes(10)));
        assertEquals(id, findingPosts.get(0).id());

        assertEquals(List.of(), findingsAfter(Duration.ofDays(6)));
        assertEquals(List.of("warning shop api-token"), findingsAfter(Duration.ofDays(1)));
        assertEquals(List.of(), findingsAfter(Duration.ofDays(4)));
        assertEquals(List.of("error shop api-token"), findingsAfter(minute));
        site.admin.clients().createCredential(site.so, "shop", 90);
        assertEquals(List.of(), findingsAfter(Duration.ofDays(8)));
    }

    @Test
    void each_chat_gets_a_finding_with_its_command() throws IOException {
        for (String format : List.of("slack", "teams", "mattermost")) {
            add(format);
        }
        send();
        findingsAfter(Duration.ofMinutes(1));
        assertEquals(3, findingPosts.size());
        for (Post post : findingPosts) {
            String body = post.json().toString();
            assertTrue(body.contains("never been backed up") && body.contains("ferrohsm backup create FILE"), body);
        }
    }

    @Test
    void a_webhook_begins_with_its_own_addition_and_tells_emergencies() throws IOException {
        Session sue = site.user("sue");
        add("json");
        assertTrue(
                String.join("|", told(send())).matches("change.made [^|]*add the webhook json[^|]*"),
                told(posts).toString());
        govern();
        String request = ask("fire", "");
        site.pass(Duration.ofHours(2));
        ann.vote(request, Verdict.APPROVE);
        all.post("keys/release/sign", "{'data':'fire'}").expect(200);
        all.create("data", "aes:256");
        site.change(sue, "data", Transition.SUSPEND);

        assertEquals(
                List.of(
                        "emergency all asked to sign with release, approved as an emergency by ann; not carried out yet",
                        "emergency An emergency use of release by all needs a review",
                        "emergency sue changed the state of data from active to suspended"),
                told(send()).stream().skip(1).toList());
    }

    @Test
    void a_callers_text_is_no_mention_or_link_in_any_chat() throws IOException {
        for (String format : List.of("slack", "teams", "mattermost")) {
            add(format);
        }
        govern();
        ask("rel1", HOSTILE);

        ObjectNode sent = Json.object();
        send().forEach(post -> sent.set(post.path, post.json()));
        assertEquals(3, sent.size());
        for (JsonNode payload : sent) {
            assertTrue(payload.toString().contains("!channel"), payload.toString());
            assertFalse(
                    Pattern.compile("<!|@|https://evil|\\{\\{")
                            .matcher(payload.toString())
                            .find(),
                    payload.toString());
        }
        assertEquals(
                "FerroHSM: 1 request for approval",
                sent.get("/slack").get("text").asText());
        assertEquals("plain_text", sent.get("/slack").at("/blocks/1/text/type").asText());
        assertEquals(
                "TextRun",
                sent.get("/teams")
                        .at("/attachments/0/content/body/1/inlines/0/type")
                        .asText());
        assertFalse(sent.get("/mattermost")
                .get("text")
                .asText()
                .replaceAll("`[^`]*`", "")
                .matches("(?s).*(channel|evil|`).*"));
    }

    @Test
    void every_message_about_a_job_names_it_and_links_to_its_run() throws Exception {
        Forge forge = new Forge(site, folder.resolve("..").normalize());
        forge.add(Forge.client("job", Forge.GITHUB, "'claims': {'repository': 'acme/app'}"));
        for (String format : List.of("json", "slack", "teams", "mattermost")) {
            add(format);
        }
        govern();
        send();
        for (String data : List.of("AAAA", "BBBB")) {
            String id = forge.github("ref", "refs/heads/try", "run_attempt", "2")
                    .post("keys/release/sign", "{'data':'%s'}", data)
                    .expect(202)
                    .text("request");
            site.pass(Duration.ofSeconds(5));
            List<Post> sent = send();
            assertEquals(4, sent.size());
            for (Post post : sent) {
                String body = new String(post.body, StandardCharsets.UTF_8);
                List.of(
                                "acme/app, branch try",
                                "workflow acme/app/",
                                "attempt 2, started by dev",
                                "(request " + id.substring(0, 8),
                                "https://github.com/acme/app/actions/runs/812/attempts/2")
                        .forEach(part -> assertTrue(body.contains(part), body));
            }
        }
    }

    @Test
    void a_chat_gets_one_message_with_one_link_for_the_requests_of_a_job() throws Exception {
        Forge forge = new Forge(site, folder.resolve("..").normalize());
        forge.add(Forge.client("job", Forge.GITHUB, "'claims': {'repository': 'acme/app'}"));
        add("json");
        add("mattermost");
        govern();
        send();
        BiFunction<String, String, String> ask = (run, data) -> forge.github("run_id", run)
                .post("keys/release/sign", "{'data':'%s'}", data)
                .expect(202)
                .text("request");
        List<String> ids = new ArrayList<>();
        for (String data : List.of("AAAA", "BBBB", "CCCC")) {
            ids.add(ask.apply("1", data));
            site.pass(Duration.ofSeconds(2));
            assertEquals(List.of("/json"), send().stream().map(Post::path).toList());
        }
        String link = "/#/requests/" + String.join(",", ids) + ")";
        String ofAnotherRun = ask.apply("2", "DDDD");
        assertOneInChat("3 requests for approval", link, "From `", "/actions/runs/1/");

        status.set(500);
        site.pass(Duration.ofSeconds(5));
        assertOneInChat("1 request for approval", "/#/requests/" + ofAnotherRun + ")");
        status.set(200);
        for (Person person : List.of(ann, bob)) {
            ids.forEach(id -> person.vote(id, Verdict.APPROVE).expect(200));
        }
        site.pass(Duration.ofSeconds(5));
        assertEquals(
                2,
                send().stream().filter(post -> post.path.equals("/mattermost")).count());
        assertTrue(lastInChat().contains("3 requests approved") && lastInChat().contains(link), lastInChat());
    }

    @Test
    void a_job_with_an_api_token_gets_one_message_for_its_sets_of_files() throws Exception {
        add("mattermost");
        govern();
        send();
        List<String> ids = new ArrayList<>();
        for (String name : List.of("a", "b")) {
            ids.add(all.post("keys/release/sign-files", "{'files':[{'name':'%s','data':'AAAA'}]}", name)
                    .expect(202)
                    .text("request"));
            assertEquals(List.of(), send());
        }
        site.pass(Duration.ofSeconds(5));
        assertOneInChat("2 requests for approval", "/#/requests/" + String.join(",", ids) + ")");
    }

    private void assertOneInChat(String... parts) {
        assertEquals(
                1,
                send().stream().filter(post -> post.path.equals("/mattermost")).count());
        List.of(parts).forEach(part -> assertTrue(lastInChat().contains(part), lastInChat()));
    }

    private String lastInChat() {
        return posts.stream()
                .filter(post -> post.path.equals("/mattermost"))
                .reduce((earlier, later) -> later)
                .orElseThrow()
                .json()
                .get("text")
                .asText();
    }

    @Test
    void a_message_is_repeated_under_its_id_and_given_up_after_a_day() throws IOException {
        add("json");
        status.set(307);
        String id = send().get(0).id();
        assertEquals(List.of("/json"), posts.stream().map(Post::path).toList());
        assertEquals(List.of(), send());
        assertTrue(all.get("webhooks").text("items/0/problem").contains("redirects are not followed"));
        assertEquals("1", all.get("webhooks").text("items/0/waiting"));

        site.pass(Duration.ofDays(1));
        assertEquals(id, send().get(0).id());
        assertEquals("1", all.get("webhooks").text("items/0/dropped"));

        status.set(204);
        site.client("next", "*");
        assertEquals(2, send().size());
        assertFalse(all.get("webhooks").json().at("/items/0").has("failingSince"));
        site.client("blind", "*").get("webhooks").expect(403);
    }

    @Test
    void a_message_that_one_node_has_taken_goes_to_another_only_after_its_lease() throws IOException {
        WebhookFile file = add("json");
        Message taken =
                site.admin.webhooks().take(file.credential(), file.webhook()).orElseThrow();
        site.pass(Duration.ofSeconds(29));
        assertEquals(List.of(), send());
        site.pass(Duration.ofSeconds(1));
        assertEquals(List.of(taken.id()), send().stream().map(Post::id).toList());

        site.admin.webhooks().report(file.credential(), taken.lease(), Optional.of("late"), 0);
        assertEquals(
                Optional.empty(), site.admin.webhooks().list(site.so).get(0).problem());
    }

    @Test
    void more_than_ten_in_a_minute_become_one_summary() throws IOException {
        add("json");
        govern();
        int sent = 0;
        for (int number = 1000; number < 1013; number++) {
            ask(Integer.toString(number), "");
            sent += send().size();
        }
        assertEquals(10, sent);

        site.pass(Duration.ofMinutes(1));
        List<Post> summary = send();
        assertEquals(List.of("summary "), told(summary));
        assertEquals(3, summary.get(0).json().at("/data/events").size());
    }

    @Test
    void a_file_gets_nothing_with_another_url_or_after_the_removal_and_its_credential_is_no_client()
            throws IOException {
        WebhookFile file = add("json");
        site.with(file.credential()).get("whoami").expect(401);
        Files.writeString(folder.resolve(file.fileName()), file.text().replace("/json", "/other"));
        assertEquals(List.of(), send());
        assertTrue(site.log.toString().contains("not the one that the token has"), site.log.toString());

        site.admin.webhooks().remove(site.so, "json");
        Site.assertFault(Fault.PIN_INCORRECT, () -> site.admin.webhooks().take(file.credential(), file.webhook()));
    }
}
