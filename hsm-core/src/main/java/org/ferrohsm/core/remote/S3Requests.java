// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.remote;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ferrohsm.core.http.HttpAnswer;

/** What the requests of anchors and of backups to an S3-compatible store share. Addresses are path-style. */
public final class S3Requests {
    private static final Pattern ERROR_CODE = Pattern.compile("<Code>(\\w{1,64})</Code>");

    private S3Requests() {}

    /** The address of an encoded path, with its query, on the server of {@code bucket}. */
    public static URI url(URI bucket, String encoded) {
        return URI.create(bucket.getScheme() + "://" + bucket.getRawAuthority() + encoded);
    }

    /** A value in a query. */
    public static String value(String text) {
        return RequestSigner.encode(text).replace("/", "%2F");
    }

    /** The error code tells a wrong clock from a wrong key. */
    public static String refusal(HttpAnswer answer) {
        Matcher code = ERROR_CODE.matcher(new String(answer.body(), UTF_8));
        return "refused with " + answer.describe() + (code.find() ? ", " + code.group(1) : "")
                + answer.header("x-amz-bucket-region")
                        .map(region -> " (the bucket is in " + region + ")")
                        .orElse("");
    }
}
