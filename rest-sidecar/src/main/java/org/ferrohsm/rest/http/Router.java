// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.http;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The routes. Each path has only one spelling, so a proxy and the service agree on the route. */
public final class Router {
    /** A path such as {@code /api/v1/keys/{label}}, and what answers it. */
    public record Route(String method, String path, boolean isPublic, Function<Exchange, Reply> handler) {}

    private record Entry(String[] segments, int mount, Route route) {
        Entry(String[] segments, Route route) {
            this(segments, List.of(segments).indexOf(MOUNT), route);
        }

        /** Whether the route has this path, if its mount takes so many further segments. */
        boolean matches(String[] path, int further) {
            if (path.length != segments.length + further || (further > 0 && mount < 0)) {
                return false;
            }
            for (int i = path.length - 1; i >= 0; i--) {
                String segment = segments[segmentOf(i, further)];
                if (segment.startsWith("{") ? path[i].isEmpty() : !segment.equals(path[i])) {
                    return false;
                }
            }
            return true;
        }

        Map<String, String> variables(String[] path, int further) {
            Map<String, String> variables = new HashMap<>();
            for (int i = 0; i < path.length; i++) {
                String segment = segments[segmentOf(i, further)];
                if (segment.startsWith("{")) {
                    variables.merge(
                            segment.substring(1, segment.length() - 1),
                            URLDecoder.decode(path[i].replace("+", "%2B"), StandardCharsets.UTF_8),
                            (first, next) -> first + "/" + next);
                }
            }
            return variables;
        }

        private int segmentOf(int at, int further) {
            return at <= mount ? at : Math.max(mount, at - further);
        }
    }

    /** The one variable that can span several segments. The shortest that gives a route counts. */
    private static final String MOUNT = "{mount}";

    /** Path parameters, dot segments, and escapes of slashes or of characters that need none. */
    private static final Pattern AMBIGUOUS =
            Pattern.compile(";|/\\.\\.?(/|$)|%(2[d-f]|3[0-9]|[46][1-9a-f]|[57][0-9a]|5f)", Pattern.CASE_INSENSITIVE);

    /** A link to a page, whose # a mail or chat program has escaped. */
    private static final Pattern ESCAPED_LINK = Pattern.compile("/%23/(invitation|requests)/[\\w.,%-]+");

    /** More than any route has. The rest of a longer path stays in one piece, which matches nothing. */
    private static final int MAX_SEGMENTS = 16;

    private final List<Entry> entries = new ArrayList<>();

    /** Adds a route that needs a credential. */
    public void add(String method, String path, Function<Exchange, Reply> handler) {
        entries.add(new Entry(split(path), new Route(method, path, false, handler)));
    }

    /** Adds a document that anybody can get. */
    public void publish(String path, Function<Exchange, Reply> handler) {
        publish("GET", path, handler);
    }

    /** Adds a route that needs no credential. */
    public void publish(String method, String path, Function<Exchange, Reply> handler) {
        entries.add(new Entry(split(path), new Route(method, path, true, handler)));
    }

    public List<Route> routes() {
        return entries.stream().map(Entry::route).toList();
    }

    /** Finds a request's route and sets its variables. */
    public Route find(Exchange exchange) {
        if (isAmbiguous(exchange.path())) {
            throw Problem.invalid("the path has a semicolon, a dot segment or a needless escape");
        }
        String[] path = split(exchange.path());
        String method = exchange.method().equals("HEAD") ? "GET" : exchange.method();
        int further = further(path);
        for (Entry entry : entries) {
            if (entry.route.method.equals(method) && entry.matches(path, further)) {
                exchange.matched(entry.variables(path, further));
                return entry.route;
            }
        }
        if (method.equals("GET") && ESCAPED_LINK.matcher(exchange.path()).matches()) {
            return new Route(
                    method,
                    "/",
                    true,
                    call -> Reply.empty(303).header("Location", call.path().replaceFirst("%23", "#")));
        }
        String allowed = allowed(exchange);
        throw allowed.isEmpty()
                ? Problem.notFound("there is no such route: see /openapi.yaml")
                : new Problem(405, "method-not-allowed", "this route takes " + allowed);
    }

    /** The value of the header Allow. */
    public String allowed(Exchange exchange) {
        String[] path = split(exchange.path());
        int further = further(path);
        return entries.stream()
                .filter(entry -> entry.matches(path, further))
                .map(entry -> entry.route.method)
                .distinct()
                .collect(Collectors.joining(", "));
    }

    /** The segments that the path's mount has beyond its first. The method plays no part, so a path means one thing. */
    private int further(String[] path) {
        for (int further = 0; further < path.length && path.length < MAX_SEGMENTS; further++) {
            for (Entry entry : entries) {
                if (entry.matches(path, further)) {
                    return further;
                }
            }
        }
        return 0;
    }

    /** The pattern is slow, and few paths need it. */
    private static boolean isAmbiguous(String path) {
        return (path.contains(";") || path.contains("%") || path.contains("/."))
                && AMBIGUOUS.matcher(path).find();
    }

    private static String[] split(String path) {
        return path.split("/", MAX_SEGMENTS);
    }
}
