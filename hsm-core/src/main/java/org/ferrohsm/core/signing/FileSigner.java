// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.signing;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.ferrohsm.core.admin.ClientKeyOperations.ListedFile;
import org.ferrohsm.core.admin.ClientKeyOperations.RequestedFiles;
import org.ferrohsm.core.admin.FileInput;
import org.ferrohsm.core.admin.FileInput.Form;
import org.ferrohsm.core.admin.KeyAction.SignFiles;
import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.admin.SignatureFormat;
import org.ferrohsm.core.admin.SignedData;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.Batch;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.governance.approval.FileClaim;
import org.ferrohsm.core.governance.approval.FileList;
import org.ferrohsm.core.governance.policy.SignedFormat;
import org.ferrohsm.core.openpgp.ClearText;
import org.ferrohsm.core.openpgp.HashState;
import org.ferrohsm.core.openpgp.OpenPgpKey;
import org.ferrohsm.core.openpgp.Packets;
import org.ferrohsm.core.openpgp.Sha2;
import org.ferrohsm.core.openpgp.UnsignedPacket;
import org.ferrohsm.core.service.BatchSigning;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.text.Printable;
import org.ferrohsm.crypto.engine.RunningCall;
import org.ferrohsm.crypto.mechanism.family.ExternalMu;
import org.ferrohsm.crypto.object.HsmObject;
import org.jspecify.annotations.Nullable;

/** Signs files. What approvers check and what the key signs are computed here, from the same input. */
public record FileSigner(BatchSigning signing, OpenPgpCertificates certificates, Clock clock) {
    private static final int LONGEST_NAME = 255;
    private static final Pattern NAME = Pattern.compile("[^\\p{Cc}\\p{Cs}]+");

    /** One file: what approvers see, what the key gets, and what becomes of its signature. */
    private record Job(byte[] checksum, byte[] input, UnaryOperator<byte[]> output) {}

    /** The signature of each file, in their order. */
    public List<byte[]> sign(Session session, HsmObject key, SignFiles order) {
        Method method = Method.of(KeyType.of(key.attributes()), order);
        requireWithinLimits(order.files());
        if (order.files().size() > 1) {
            RunningCall.slow();
        }
        Instant now = clock.instant();
        Optional<OpenPgpCertificates.Issuer> issuer =
                order.format().isOpenPgp() ? Optional.of(certificates.issuer(session, key)) : Optional.empty();
        Optional<byte[]> keyHash = method.byMu()
                ? Optional.of(ExternalMu.keyHash(key.attributes().bytes(Cka.CKA_PUBLIC_KEY_INFO)))
                : Optional.empty();
        Map<String, FileClaim> claims = claims(order);
        List<Job> jobs = order.files().stream()
                .map(file -> digestOf(file, claims))
                .map(file -> issuer.isPresent()
                        ? openPgp(file, method, order.format(), issuer.get().key(), now)
                        : keyHash.isPresent() ? byMu(file, keyHash.get()) : bare(file, method))
                .toList();
        List<ListedFile> listed = IntStream.range(0, jobs.size())
                .mapToObj(i -> new ListedFile(
                        order.files().get(i).name(), HexFormat.of().formatHex(jobs.get(i).checksum)))
                .toList();
        byte[] text = FileList.encode(
                new RequestedFiles(
                        order.format(),
                        order.hash(),
                        issuer.map(each -> each.primary().fingerprint())
                                .or(() -> keyHash.map(HexFormat.of()::formatHex))
                                .orElse(""),
                        listed),
                claims);
        Batch batch = new Batch(
                description(order, key),
                FileList.parameters(),
                FileList.digest(text),
                text,
                listed.stream()
                        .map(file -> details(order, file, claims.get(file.name())))
                        .toList(),
                false);
        // The same files in another order are the same request, so a set that a rule keeps must not depend on the
        // order.
        List<Integer> byName = IntStream.range(0, jobs.size())
                .boxed()
                .sorted(Comparator.comparing(i -> listed.get(i).name()))
                .toList();
        List<byte[]> signatures = signing.sign(
                session,
                session.access().stored(key),
                method.call(),
                issuer.isPresent() ? SignedFormat.OPENPGP : SignedFormat.BARE,
                byName.stream().map(i -> jobs.get(i).input).toList(),
                batch,
                (i, signature) -> jobs.get(byName.get(i)).output.apply(signature));
        return IntStream.range(0, jobs.size())
                .mapToObj(i -> signatures.get(byName.indexOf(i)))
                .toList();
    }

    /** The claim for each name. A format whose signature goes inside the file takes only claims, and no other takes any. */
    private static Map<String, FileClaim> claims(SignFiles order) {
        Map<String, FileClaim> claims = new HashMap<>();
        for (FileInput file : order.files()) {
            if ((file.form() == Form.CLAIM) != order.format().isEmbedded()) {
                throw Fault.MECHANISM_INVALID.because("the format " + order.format()
                        + (order.format().isEmbedded() ? " needs a" : " takes no") + " claim for " + quoted(file));
            }
            if (file.form() == Form.CLAIM) {
                FileClaim claim = FileClaim.decode(file.content())
                        .orElseThrow(() -> Fault.DATA_INVALID.because(
                                "the claim for " + quoted(file) + " is malformed: " + FileClaim.LIMITS));
                if (order.format() == SignatureFormat.JAR && !(claim.description() + claim.url()).isEmpty()) {
                    throw Fault.DATA_INVALID.because(
                            "a jar's signature has no description and no address: leave them empty in the claim for "
                                    + quoted(file));
                }
                claims.put(file.name(), claim);
            }
        }
        return claims;
    }

    /** The digest in a file's claim, which is signed like any other digest. A file without a claim stays as it is. */
    private static FileInput digestOf(FileInput file, Map<String, FileClaim> claims) {
        FileClaim claim = claims.get(file.name());
        return claim == null
                ? file
                : new FileInput(file.name(), Form.DIGEST, HexFormat.of().parseHex(claim.digest()));
    }

    /** What the log says about the signature of a file. */
    private static Map<String, String> details(SignFiles order, ListedFile file, @Nullable FileClaim claim) {
        Map<String, String> details = new HashMap<>(Map.of(
                "file",
                file.name(),
                order.hash(),
                file.checksum(),
                "format",
                order.format().toString()));
        if (claim != null) {
            details.putAll(Map.of(
                    SignedData.CLAIMED, claim.checksum(), "description", claim.description(), "address", claim.url()));
            details.values().removeIf(String::isEmpty);
        }
        return details;
    }

    private static void requireWithinLimits(List<FileInput> files) {
        if (files.isEmpty() || files.size() > FileInput.MAX_FILES) {
            throw Fault.ARGUMENTS_BAD.because("one call can sign 1 to 1,000 files");
        }
        Set<String> names = new HashSet<>();
        for (FileInput file : files) {
            if (file.name().getBytes(UTF_8).length > LONGEST_NAME
                    || !NAME.matcher(file.name()).matches()) {
                throw Fault.ARGUMENTS_BAD.because(
                        "a file's name must have 1 to 255 bytes and no control characters, unlike " + quoted(file));
            }
            if (!names.add(file.name())) {
                throw Fault.ARGUMENTS_BAD.because("two files have the name " + quoted(file));
            }
        }
        if (files.stream()
                        .filter(file -> file.form() == Form.DATA)
                        .mapToLong(file -> file.content().length)
                        .sum()
                > FileInput.MAX_DATA) {
            throw Fault.DATA_LEN_RANGE.because(
                    "the files that are sent whole can have at most 2 MiB together: detached OpenPGP signatures need only their hashes, and ML-DSA their mu");
        }
    }

    /** Approvers get mu alone. The token could not tell whether a checksum beside it is one of the same file. */
    private static Job byMu(FileInput file, byte[] keyHash) {
        byte[] mu = file.form() == Form.DATA ? new ExternalMu(keyHash).digest(file.content()) : file.content();
        if (file.form() == Form.STATE || mu.length != ExternalMu.LENGTH) {
            throw Fault.DATA_LEN_RANGE.because("the mu of " + quoted(file) + " must be a digest of 64 bytes");
        }
        return new Job(mu, mu, signature -> signature);
    }

    private static Job bare(FileInput file, Method method) {
        if (method.needsData() && file.form() != Form.DATA) {
            throw Fault.MECHANISM_INVALID.because(
                    "a bare signature with this key needs the data of " + quoted(file) + ", not its hash"
                            + (method.type() == KeyType.ED25519 ? "" : ". For large files, use the hash mu"));
        }
        byte[] checksum = file.form() == Form.DIGEST
                ? file.content()
                : state(file, method.hash()).checksum();
        if (checksum.length != method.hash().hash().length()) {
            throw Fault.DATA_LEN_RANGE.because(
                    "the digest of " + quoted(file) + " does not have the length of " + method.hash());
        }
        return new Job(checksum, method.needsData() ? file.content() : method.input(checksum), method::bare);
    }

    private static Job openPgp(FileInput file, Method method, SignatureFormat format, OpenPgpKey issuer, Instant now) {
        boolean clear = format == SignatureFormat.OPENPGP_CLEAR;
        if (file.form() == Form.DIGEST || (clear && file.form() != Form.DATA)) {
            throw Fault.MECHANISM_INVALID.because("the format " + format + " needs the data "
                    + (clear ? "" : "or the hash's state ") + "of " + quoted(file));
        }
        Sha2 hash = method.hash();
        HashState state = state(file, hash);
        Optional<ClearText> text = clear ? Optional.of(ClearText.of(file.content(), quoted(file))) : Optional.empty();
        UnsignedPacket packet = issuer.signing(
                text.map(each -> HashState.of(hash, each.canonical())).orElse(state), clear, hash, now);
        return new Job(state.checksum(), method.input(packet.digest()), signature -> {
            if (format == SignatureFormat.OPENPGP_BINARY) {
                return packet.signed(signature);
            }
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            text.ifPresent(each -> out.writeBytes(each.framed(hash)));
            out.writeBytes(Packets.armored(packet.signed(signature)).getBytes(US_ASCII));
            return out.toByteArray();
        });
    }

    private static HashState state(FileInput file, Sha2 hash) {
        return file.form() == Form.DATA
                ? HashState.of(hash, file.content())
                : HashState.decode(hash, file.content())
                        .orElseThrow(() ->
                                Fault.DATA_INVALID.because("the state of " + quoted(file) + " is not one of " + hash));
    }

    private static String description(SignFiles order, HsmObject key) {
        List<FileInput> files = order.files();
        String how = " with " + KeyWording.version(key)
                + switch (order.format()) {
                    case BARE -> "";
                    case OPENPGP, OPENPGP_BINARY -> " (OpenPGP)";
                    case OPENPGP_CLEAR -> " (OpenPGP, clear)";
                    case AUTHENTICODE -> " (said to be for Authenticode)";
                    case JAR -> " (said to be for a jar)";
                };
        if (files.size() > 1) {
            return String.format(Locale.ENGLISH, "sign %,d files", files.size()) + how;
        }
        FileInput file = files.get(0);
        String asFile = "sign the file " + quoted(file) + how;
        Optional<GitTag> tag = file.form() == Form.DATA && order.format() == SignatureFormat.OPENPGP
                ? GitTag.read(file.content())
                : Optional.empty();
        return tag.map(each -> each.text()
                        .map(text -> "sign " + each.title() + how + ", " + text)
                        .orElse(asFile + "; it begins like " + each.title() + ", but is too long to show"))
                .orElse(asFile);
    }

    private static String quoted(FileInput file) {
        return Printable.line(KeyWording.quoted(file.name()));
    }
}
