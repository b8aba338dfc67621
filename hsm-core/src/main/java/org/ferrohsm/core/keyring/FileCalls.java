// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.ferrohsm.core.access.ClientCall;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.FileInput;
import org.ferrohsm.core.admin.KeyAction;
import org.ferrohsm.core.admin.KeyAction.CertifyOpenPgp;
import org.ferrohsm.core.admin.KeyAction.SignFiles;
import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.admin.ServiceOperations.CallResult;
import org.ferrohsm.core.admin.SignatureFormat;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.signing.FileSigner;
import org.ferrohsm.core.signing.Method;
import org.ferrohsm.crypto.object.HsmObject;

/** A client's calls for files and OpenPGP certificates, and the form in which they wait (docs/spec/signed-files.md). */
final class FileCalls {
    private FileCalls() {}

    static boolean covers(KeyAction action) {
        return action instanceof SignFiles || action instanceof CertifyOpenPgp;
    }

    static Method method(KeyType type, KeyAction action) {
        return action instanceof SignFiles order ? Method.of(type, order) : Method.forOpenPgp(type);
    }

    static CallResult run(FileSigner files, ClientCall caller, ClientKeyVersion version, KeyAction action) {
        Session session = caller.session();
        HsmObject key = session.access()
                .open(version.handleFor(Right.SIGN, session.access()).orElseThrow(), Fault.KEY_HANDLE_INVALID);
        byte[] result;
        if (action instanceof CertifyOpenPgp order) {
            if (order.replace()) {
                caller.require(Right.EDIT);
            }
            result = files.certificates().certify(session, key, order).armored().getBytes(US_ASCII);
        } else {
            result = SignFiles.pack(files.sign(session, key, (SignFiles) action));
        }
        return new CallResult(Right.SIGN, version.number(), kind(action), result, Optional.empty());
    }

    /** What tells such a call, and its result, from a plain signature. */
    static String kind(KeyAction action) {
        return action instanceof SignFiles ? SignFiles.RESULT : CertifyOpenPgp.RESULT;
    }

    static boolean isKind(String name) {
        return name.equals(SignFiles.RESULT) || name.equals(CertifyOpenPgp.RESULT);
    }

    /** Whether an encoded call is for signatures that go inside the files. A call that has lost its data is not. */
    static boolean isEmbedded(String kind, byte[] encoded) {
        return encoded.length > 0
                && decode(kind, encoded) instanceof SignFiles order
                && order.format().isEmbedded();
    }

    static byte[] encode(KeyAction action) {
        if (action instanceof CertifyOpenPgp order) {
            return SignFiles.pack(List.of(bytes(order.userId()), order.imported(), bytes(order.replace())));
        }
        SignFiles order = (SignFiles) action;
        List<byte[]> items =
                new ArrayList<>(List.of(bytes(order.format().name()), bytes(order.hash()), bytes(order.pss())));
        order.files()
                .forEach(file -> items.addAll(
                        List.of(bytes(file.name()), bytes(file.form().name()), file.content())));
        return SignFiles.pack(items);
    }

    static KeyAction decode(String kind, byte[] encoded) {
        List<byte[]> items = SignFiles.unpack(encoded);
        boolean flag = Boolean.parseBoolean(text(items.get(2)));
        if (kind.equals(CertifyOpenPgp.RESULT)) {
            return new CertifyOpenPgp(text(items.get(0)), items.get(1), flag);
        }
        List<FileInput> files = IntStream.iterate(3, at -> at < items.size(), at -> at + 3)
                .mapToObj(at -> new FileInput(
                        text(items.get(at)), FileInput.Form.valueOf(text(items.get(at + 1))), items.get(at + 2)))
                .toList();
        return new SignFiles(SignatureFormat.valueOf(text(items.get(0))), text(items.get(1)), flag, files);
    }

    private static byte[] bytes(Object value) {
        return value.toString().getBytes(UTF_8);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, UTF_8);
    }
}
