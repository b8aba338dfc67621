// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.ferrohsm.core.admin.CallOptions;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.Derivation;
import org.ferrohsm.core.admin.KeyAction;
import org.ferrohsm.core.admin.KeyAction.ChangeState;
import org.ferrohsm.core.admin.KeyAction.Configure;
import org.ferrohsm.core.admin.KeyAction.Decapsulate;
import org.ferrohsm.core.admin.KeyAction.Decrypt;
import org.ferrohsm.core.admin.KeyAction.Derive;
import org.ferrohsm.core.admin.KeyAction.Destroy;
import org.ferrohsm.core.admin.KeyAction.DestroyAll;
import org.ferrohsm.core.admin.KeyAction.DestroyBelow;
import org.ferrohsm.core.admin.KeyAction.Edit;
import org.ferrohsm.core.admin.KeyAction.Encrypt;
import org.ferrohsm.core.admin.KeyAction.RetireBelow;
import org.ferrohsm.core.admin.KeyAction.Rewrap;
import org.ferrohsm.core.admin.KeyAction.Rotate;
import org.ferrohsm.core.admin.KeyAction.Scheme;
import org.ferrohsm.core.admin.KeyAction.Sign;
import org.ferrohsm.core.admin.KeyAction.Unwrap;
import org.ferrohsm.core.admin.KeyAction.Verify;
import org.ferrohsm.core.admin.KeyAction.Wrap;
import org.ferrohsm.core.admin.KeyOperations.Transition;
import org.ferrohsm.core.admin.KeyRequest;
import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.admin.KeyUsage;
import org.ferrohsm.core.admin.ServiceOperations.KeyCall;
import org.ferrohsm.core.fault.Fault;

/**
 * Converts between a {@link KeyRequest} and the form in which calls are kept and hashed
 * (docs/spec/service.md, "Calls that wait"). Neither direction can ever change.
 */
final class KeyCallCodec {
    private static final byte[] NOTHING = new byte[0];
    private static final String SEPARATOR = ";";
    private static final long UNCHANGED = -1;
    private static final Pattern WORD = Pattern.compile("[^ ;]*");
    private static final Pattern HASH = Pattern.compile("[A-Za-z0-9-]{0,16}");
    private static final Pattern SALT = Pattern.compile("[0-9]{0,4}|" + CallOptions.AUTO_SALT);

    private KeyCallCodec() {}

    private static KeyRequest decode(KeyCall call, Optional<CallOptions> options) {
        word(call.algorithm().replace(" ", ""));
        KeyAction action =
                use(call, options.map(KeyCallCodec::checked).orElse(CallOptions.forCipher(NOTHING, 0, false)));
        return new KeyRequest(call.key(), call.version(), options.map(CallOptions::context), action);
    }

    /** Reads a call that was kept, whose options follow its algorithm. */
    static KeyRequest decode(KeyCall kept) {
        if (isForFiles(kept)) {
            return KeyRequest.of(kept.key(), kept.version(), FileCalls.decode(text(kept.extra()), kept.data()));
        }
        String[] fields = kept.algorithm().split(SEPARATOR, -1);
        return fields.length == 1
                ? decode(kept, Optional.empty())
                : decode(
                        withAlgorithm(kept, fields[0]),
                        Optional.of(new CallOptions(
                                Base64.getDecoder().decode(fields[1]),
                                Long.parseLong(fields[2]),
                                fields[3],
                                fields[4],
                                fields[5].equals("1"))));
    }

    private static KeyAction use(KeyCall call, CallOptions options) {
        String[] transfer = (call.algorithm() + "  ").split(" ", -1);
        return switch (call.operation()) {
            case SIGN -> new Sign(call.data(), scheme(call, options));
            case VERIFY -> new Verify(call.data(), call.extra(), scheme(call, options));
            case ENCRYPT -> new Encrypt(call.data(), call.extra(), options.pkcs1());
            case DECRYPT -> new Decrypt(call.data(), call.extra(), options.pkcs1());
            case REWRAP -> new Rewrap(call.data(), call.extra(), options.newVersion(), options.pkcs1());
            case WRAP -> new Wrap(text(call.extra()), transfer[1]);
            case UNWRAP ->
                new Unwrap(
                        call.data(),
                        transfer[1],
                        text(call.extra()),
                        transfer[0],
                        Optional.of(transfer[2]).filter(word -> !word.isEmpty()).map(KeyUsage::parse));
            case DERIVE -> new Derive(call.data());
            case DECAPSULATE -> new Decapsulate(call.data());
            default -> stateChange(call).orElseGet(() -> change(call));
        };
    }

    private static Scheme scheme(KeyCall call, CallOptions options) {
        Optional<Long> salt = Optional.of(options.salt())
                .filter(text -> !text.isEmpty())
                .map(text -> text.equals(CallOptions.AUTO_SALT) ? Scheme.AUTO_SALT : Long.parseLong(text));
        return Scheme.of(call.algorithm(), call.prehashed(), call.der()).with(options.hash(), salt);
    }

    private static Optional<KeyAction> stateChange(KeyCall call) {
        for (Transition transition : Transition.values()) {
            boolean wholeKey = call.algorithm().equals(transition.name() + KeyCall.WHOLE_KEY);
            if (wholeKey || call.algorithm().equals(transition.name())) {
                KeyAction change = new ChangeState(transition, wholeKey, text(call.data()));
                if (change.right() != call.operation()) {
                    throw Fault.ARGUMENTS_BAD.because(
                            "the right " + call.operation() + " does not cover that change of state");
                }
                return Optional.of(change);
            }
        }
        return Optional.empty();
    }

    private static KeyAction change(KeyCall call) {
        if (call.operation() == Right.EDIT) {
            return new Edit(
                    text(call.data()),
                    Optional.of(text(call.extra()))
                            .filter(tags -> !call.algorithm().isEmpty()));
        }
        return switch (call.operation().name() + " " + call.algorithm()) {
            case "ROTATE " -> new Rotate(true);
            case "ROTATE " + KeyCall.ADD -> new Rotate(false);
            case "ROTATE " + KeyCall.BELOW -> new RetireBelow(numbers(call, 1).getLong());
            case "ROTATE " + KeyCall.CONFIGURE -> {
                ByteBuffer settings = numbers(call, 3);
                yield new Configure(setting(settings), setting(settings), setting(settings));
            }
            case "DESTROY " -> new Destroy();
            case "DESTROY " + KeyCall.BELOW -> new DestroyBelow(numbers(call, 1).getLong());
            case "DESTROY " + KeyCall.ALL -> new DestroyAll();
            default ->
                throw Fault.ARGUMENTS_BAD.because("the call names no way to " + call.operation() + " with a key");
        };
    }

    private static ByteBuffer numbers(KeyCall call, int count) {
        if (call.data().length != count * Long.BYTES) {
            throw Fault.ARGUMENTS_BAD.because("the call's numbers are malformed");
        }
        return ByteBuffer.wrap(call.data());
    }

    private static Optional<Long> setting(ByteBuffer settings) {
        return Optional.of(settings.getLong()).filter(value -> value >= 0);
    }

    static KeyCall encode(KeyRequest request) {
        KeyCall call = withoutOptions(request);
        CallOptions options = checked(options(request));
        String rest = String.join(
                SEPARATOR,
                Long.toString(options.newVersion()),
                options.hash(),
                options.salt(),
                options.pkcs1() ? "1" : "0");
        return request.context().isEmpty() && rest.equals("0;;;0")
                ? call
                : withAlgorithm(
                        call,
                        String.join(
                                SEPARATOR,
                                call.algorithm(),
                                Base64.getEncoder().encodeToString(options.context()),
                                rest));
    }

    private static KeyCall withoutOptions(KeyRequest request) {
        KeyAction action = request.action();
        String label = request.label();
        KeyCall change;
        if (action instanceof Sign sign) {
            return signature(request, sign.scheme(), sign.data(), NOTHING);
        } else if (FileCalls.covers(action)) {
            return call(request, "", FileCalls.encode(action), bytes(FileCalls.kind(action)));
        } else if (action instanceof Verify verify) {
            return signature(request, verify.scheme(), verify.data(), verify.signature());
        } else if (action instanceof Encrypt encrypt) {
            return call(request, "", encrypt.plaintext(), encrypt.associatedData());
        } else if (action instanceof Decrypt decrypt) {
            return call(request, "", decrypt.ciphertext(), decrypt.associatedData());
        } else if (action instanceof Rewrap rewrap) {
            return call(request, "", rewrap.ciphertext(), rewrap.associatedData());
        } else if (action instanceof Wrap wrap) {
            return call(request, words("", wrap.algorithm()), NOTHING, bytes(wrap.label()));
        } else if (action instanceof Unwrap unwrap) {
            String usage = unwrap.usage().map(KeyUsage::httpName).orElse("");
            return call(
                    request,
                    words(unwrap.type().replace(" ", ""), unwrap.algorithm(), usage),
                    unwrap.wrapped(),
                    bytes(unwrap.label()));
        } else if (action instanceof Derive derive) {
            return call(request, "", derive.publicKey(), NOTHING);
        } else if (action instanceof Decapsulate decapsulate) {
            return call(request, "", decapsulate.ciphertext(), NOTHING);
        } else if (action instanceof Rotate rotate) {
            change = KeyCall.change(Right.ROTATE, label, rotate.retiresOlder() ? "" : KeyCall.ADD);
        } else if (action instanceof RetireBelow below) {
            change = KeyCall.below(Right.ROTATE, label, below.version());
        } else if (action instanceof Configure settings) {
            change = KeyCall.configure(
                    label,
                    settings.minEncryption().orElse(UNCHANGED),
                    settings.minDecryption().orElse(UNCHANGED),
                    settings.rotateAfter().orElse(UNCHANGED));
        } else if (action instanceof Edit edit) {
            change = KeyCall.edit(label, edit.label(), edit.tags());
        } else if (action instanceof ChangeState state) {
            change = KeyCall.move(state.transition(), label, 0, state.wholeKey(), state.reason());
        } else if (action instanceof DestroyBelow below) {
            change = KeyCall.below(Right.DESTROY, label, below.version());
        } else if (action instanceof Destroy || action instanceof DestroyAll) {
            change = KeyCall.change(Right.DESTROY, label, action instanceof DestroyAll ? KeyCall.ALL : "");
        } else {
            throw new IllegalStateException(action.getClass() + " has no stored form");
        }
        return call(request, change.algorithm(), change.data(), change.extra());
    }

    private static KeyCall signature(KeyRequest request, Scheme scheme, byte[] data, byte[] signature) {
        String names = scheme.algorithms().stream().map(KeyCallCodec::word).collect(Collectors.joining(" "));
        return new KeyCall(
                request.action().right(),
                request.label(),
                request.version(),
                names,
                data,
                signature,
                scheme.prehashed(),
                scheme.der());
    }

    private static KeyCall call(KeyRequest request, String algorithm, byte[] data, byte[] extra) {
        return new KeyCall(
                request.action().right(), request.label(), request.version(), algorithm, data, extra, false, false);
    }

    private static CallOptions options(KeyRequest request) {
        KeyAction action = request.action();
        Scheme scheme =
                action instanceof Sign sign ? sign.scheme() : action instanceof Verify verify ? verify.scheme() : null;
        if (scheme != null) {
            String salt = scheme.salt()
                    .map(bytes -> bytes == Scheme.AUTO_SALT ? CallOptions.AUTO_SALT : bytes.toString())
                    .orElse("");
            return CallOptions.forSignature(request.contextOrEmpty(), scheme.hash(), salt);
        }
        if (action instanceof Rewrap rewrap) {
            return CallOptions.forCipher(request.contextOrEmpty(), rewrap.newVersion(), rewrap.pkcs1());
        }
        boolean pkcs1 = (action instanceof Encrypt encrypt && encrypt.pkcs1())
                || (action instanceof Decrypt decrypt && decrypt.pkcs1());
        return CallOptions.forCipher(request.contextOrEmpty(), 0, pkcs1);
    }

    /** The call without what differs between its spellings, so that a denied one cannot be made again in other words. */
    static KeyCall meaning(KeyRequest request, ClientKeyVersion key) {
        KeyAction action = request.action();
        KeyCall call = withoutOptions(request);
        boolean isSignature = action instanceof Sign || action instanceof Verify;
        String algorithm = call.algorithm();
        if (isSignature) {
            algorithm = Algorithm.of(key.type(), action).name();
        } else if (action instanceof Wrap wrap) {
            algorithm = unusual(wrap.algorithm());
        } else if (action instanceof Unwrap unwrap) {
            KeyType family = KeyTransfers.family(unwrap);
            algorithm = family.family()
                    + unusual(unwrap.algorithm())
                    + unwrap.usage()
                            .filter(use -> use != family.uses().get(0))
                            .map(use -> " " + use.httpName())
                            .orElse("");
        } else if (action instanceof ChangeState state) {
            algorithm = state.transition().name();
        }
        if (key.derivation() != Derivation.NONE) {
            algorithm += SEPARATOR + Base64.getEncoder().encodeToString(request.contextOrEmpty());
        } else if (options(request).pkcs1()) {
            algorithm += SEPARATOR + "1";
        }
        return new KeyCall(
                call.operation(),
                "",
                0,
                algorithm,
                action instanceof ChangeState ? NOTHING : call.data(),
                isSignature ? NOTHING : call.extra(),
                call.prehashed(),
                false);
    }

    private static String unusual(String wrapping) {
        return wrapping.equals(Algorithm.RSA_AES) ? " " + wrapping : "";
    }

    /** The lowest format that can hold a call. */
    static long format(KeyCall call) {
        if (isForFiles(call)) {
            return FileCalls.isEmbedded(text(call.extra()), call.data()) ? CallFormat.SIXTH : CallFormat.FIFTH;
        }
        boolean transfers = call.operation() == Right.WRAP || call.operation() == Right.UNWRAP;
        if (List.of(Right.DERIVE, Right.DECAPSULATE, Right.SUSPEND).contains(call.operation())
                || (transfers && call.algorithm().contains(" "))
                || (List.of(Right.EDIT, Right.DESTROY).contains(call.operation())
                        && stateChange(call).isPresent())) {
            return CallFormat.FOURTH;
        }
        return call.algorithm().contains(SEPARATOR) || call.algorithm().equals(KeyCall.CONFIGURE)
                ? CallFormat.THIRD
                : CallFormat.FIRST;
    }

    /** No plain signature is kept with anything in that field. */
    private static boolean isForFiles(KeyCall kept) {
        return kept.operation() == Right.SIGN && kept.extra().length > 0;
    }

    private static CallOptions checked(CallOptions options) {
        if (options.newVersion() < 0
                || !HASH.matcher(options.hash()).matches()
                || !SALT.matcher(options.salt()).matches()) {
            throw Fault.ARGUMENTS_BAD.because("the call's options are malformed");
        }
        return options;
    }

    private static String words(String... parts) {
        return Arrays.stream(parts)
                .map(KeyCallCodec::word)
                .collect(Collectors.joining(" "))
                .replaceFirst(" +$", "");
    }

    /** Refuses a name that would be read back as several, or as having options. */
    private static String word(String name) {
        if (!WORD.matcher(name).matches()) {
            throw Fault.MECHANISM_INVALID.because("there is no algorithm or type of that name");
        }
        return name;
    }

    private static KeyCall withAlgorithm(KeyCall call, String algorithm) {
        return new KeyCall(
                call.operation(),
                call.key(),
                call.version(),
                algorithm,
                call.data(),
                call.extra(),
                call.prehashed(),
                call.der());
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
