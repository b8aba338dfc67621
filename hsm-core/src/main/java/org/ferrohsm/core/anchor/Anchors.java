// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.anchor;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.audit.log.Anchor;
import org.ferrohsm.audit.tlog.NoteException;
import org.ferrohsm.audit.tlog.NoteKey;
import org.ferrohsm.audit.tlog.NoteVerifier;
import org.ferrohsm.core.admin.AuditOperations.AnchorPlace;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.http.Endpoint;
import org.ferrohsm.crypto.primitive.HostJce;

/** Makes anchors of what the configuration says. */
public final class Anchors {
    private static final int NAME_DIGITS = 8;

    private final AnchorSettings settings;

    private Anchors(AnchorSettings settings) {
        this.settings = settings;
    }

    /**
     * The anchors of a list of places: {@code file:PATH}, {@code git:PATH}, {@code tsa:URL}, {@code
     * witness:URL#VKEY}, {@code s3:URL}.
     *
     * @throws HsmException ARGUMENTS_BAD with a sentence that says what is wrong
     */
    public static List<Anchor> of(List<String> places, AnchorSettings settings) {
        Anchors anchors = new Anchors(settings);
        Map<String, Anchor> all = new LinkedHashMap<>();
        for (String place : places) {
            if (!place.isEmpty()) {
                Anchor anchor = anchors.open(place);
                all.putIfAbsent(anchor.name(), anchor);
            }
        }
        return List.copyOf(all.values());
    }

    /** Where the anchors of {@link #of} are, for those who read them. */
    public static List<AnchorPlace> places(List<String> places, String gitRemote) {
        return places.stream()
                .filter(place -> !place.isEmpty())
                .map(place -> place(place, gitRemote))
                .distinct()
                .toList();
    }

    private static AnchorPlace place(String place, String gitRemote) {
        String kind = kind(place);
        try {
            String rest = endpoint(place).url();
            boolean isLocal = kind.equals("file") || kind.equals("git");
            return new AnchorPlace(
                    name(place),
                    kind,
                    isLocal ? Path.of(rest).toAbsolutePath().toString() : "",
                    kind.equals("git") ? gitRemote : "");
        } catch (IllegalArgumentException e) {
            throw wrong(place, "is not valid: " + e.getMessage());
        }
    }

    public static AnchorPlace withoutPassword(AnchorPlace place) {
        return new AnchorPlace(
                place.name(),
                place.kind(),
                place.path(),
                GitAnchor.endpoint(place.remote()).url());
    }

    private static String kind(String place) {
        return place.substring(0, Math.max(0, place.indexOf(':'))).toLowerCase(Locale.ROOT);
    }

    private static Endpoint endpoint(String place) {
        return Endpoint.of(place.substring(place.indexOf(':') + 1));
    }

    private static String name(String place) {
        byte[] hash = HostJce.sha256().digest(endpoint(place).url().getBytes(UTF_8));
        return kind(place) + "-" + HexFormat.of().formatHex(hash).substring(0, NAME_DIGITS);
    }

    private Anchor open(String place) {
        try {
            Endpoint endpoint = endpoint(place);
            String rest = endpoint.url();
            HttpCall client = new HttpCall(endpoint.authorization(), settings.proxies());
            String name = name(place);
            return switch (kind(place)) {
                case "file" -> new FileAnchor(name, Path.of(rest));
                case "git" ->
                    new GitAnchor(
                            name,
                            Path.of(rest),
                            settings.gitRemote().isEmpty() ? null : settings.gitRemote(),
                            settings.proxies());
                case "tsa" -> new TimeStampAnchor(name, http(rest), client, settings.engines(), receipts(name));
                case "witness" -> witness(name, rest, client);
                case "s3" -> objectStore(name, http(rest));
                default -> throw wrong(place, "does not start with file:, git:, tsa:, witness: or s3:");
            };
        } catch (IllegalArgumentException e) {
            throw wrong(place, "is not valid: " + e.getMessage());
        }
    }

    private Anchor witness(String name, String rest, HttpCall client) {
        int hash = rest.indexOf('#');
        if (hash < 0) {
            throw wrong("witness:" + rest, "has no # and verifier key after its URL");
        }
        try {
            NoteKey key = NoteKey.parse(rest.substring(hash + 1));
            return new WitnessAnchor(
                    name,
                    http(rest.substring(0, hash)),
                    client,
                    key,
                    new NoteVerifier(settings.engines()),
                    receipts(name));
        } catch (NoteException e) {
            throw wrong("witness:" + rest, "has an invalid key: " + e.getMessage());
        }
    }

    private Anchor objectStore(String name, URI bucket) {
        return new ObjectStoreAnchor(
                name, bucket, new HttpCall(Optional.empty(), settings.proxies()), settings.s3Keys(), settings);
    }

    private Receipts receipts(String name) {
        return new Receipts(settings.receipts().resolve(name));
    }

    private static URI http(String text) {
        URI uri = URI.create(text);
        if (!List.of("http", "https").contains(String.valueOf(uri.getScheme())) || uri.getAuthority() == null) {
            throw new IllegalArgumentException("the URL must start with http:// or https://");
        }
        return uri;
    }

    private static HsmException wrong(String place, String what) {
        return Fault.ARGUMENTS_BAD.because(
                "the configuration's audit.anchors has " + Endpoint.redact(place + ", which " + what));
    }
}
