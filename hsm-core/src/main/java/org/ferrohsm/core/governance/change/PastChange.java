// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.change;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.audit.cbor.CborWriter;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.cbor.RowFields;
import org.ferrohsm.audit.record.RequesterId;

/**
 * A change that has been applied, as the token's history stores it.
 *
 * @param time when it was applied, in milliseconds since 1970
 * @param request the request that approved it; empty if no policy asked for approval
 * @param text the change, as {@link ChangeText} encodes it
 */
public record PastChange(
        long time, Optional<UUID> request, RequesterId requester, List<String> approvedBy, byte[] text) {
    public List<Difference.Line> difference() {
        return Difference.of(ChangeText.decode(text));
    }

    public byte[] encode() {
        RecordFields fields = RowFields.begin();
        fields.put(2, time);
        fields.put(3, request.orElse(null));
        fields.put(4, requester.text());
        fields.put(5, String.join(" ", approvedBy));
        fields.put(6, text);
        return CborWriter.encode(fields.dictionary());
    }

    public static PastChange decode(byte[] row) {
        return RowFields.decode(
                row,
                fields -> new PastChange(
                        fields.number(2),
                        Optional.ofNullable(fields.optionalUuid(3)),
                        RequesterId.parse(fields.text(4)),
                        RowFields.words(fields.text(5)),
                        fields.anyBytes(6)));
    }
}
