// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.anchor;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.ferrohsm.audit.log.Anchor;
import org.ferrohsm.audit.log.AnchorException;
import org.ferrohsm.audit.tlog.SignedNote;
import org.ferrohsm.core.http.HttpAnswer;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.primitive.HostJce;

/**
 * A time-stamp authority (RFC 3161 over HTTP, section 3.4): what it signs shows that the checkpoint existed at that time.
 * Note and answer are kept as receipts, to be verified by {@code openssl ts -verify}.
 */
final class TimeStampAnchor implements Anchor {

    /** TimeStampReq (section 2.4.1): version 1, SHA-256, a hash to come, certReq TRUE. */
    private static final String REQUEST_START = "30390201013031300d060960864801650304020105000420";

    private static final String REQUEST_END = "0101ff";

    private final String name;
    private final URI authority;
    private final Receipts receipts;
    private final HttpCall http;
    private final TimeStampCheck check;

    TimeStampAnchor(String name, URI authority, HttpCall http, Engines engines, Receipts receipts) {
        this.name = name;
        this.authority = authority;
        this.receipts = receipts;
        this.http = http;
        this.check = new TimeStampCheck(engines);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public void keep(Statement statement) throws AnchorException {
        byte[] note = statement.note().format().getBytes(UTF_8);
        byte[] hash = HostJce.sha256().digest(note);
        HttpAnswer answer =
                http.send("POST", authority, Map.of("Content-Type", "application/timestamp-query"), request(hash));
        if (answer.status() != 200) {
            throw new AnchorException(
                    authority.getAuthority() + " refused the request with " + answer.describe(), null);
        }
        check.require(answer.body(), hash);
        receipts.keepCheckpoint(statement.checkpoint(), note);
        receipts.keep(statement.checkpoint(), "tsr", answer.body());
    }

    @Override
    public List<SignedNote> recent(String origin) throws IOException {
        return receipts.latest(origin);
    }

    static byte[] request(byte[] hash) {
        byte[] start = HexFormat.of().parseHex(REQUEST_START);
        byte[] end = HexFormat.of().parseHex(REQUEST_END);
        return ByteBuffer.allocate(start.length + hash.length + end.length)
                .put(start)
                .put(hash)
                .put(end)
                .array();
    }
}
