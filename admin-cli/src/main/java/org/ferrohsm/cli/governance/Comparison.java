// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.governance;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.cli.codesign.Image;
import org.ferrohsm.cli.codesign.ToolInput;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.admin.ClientKeyOperations.RequestedFiles;
import org.ferrohsm.core.governance.FileMatch;
import org.ferrohsm.core.governance.approval.FileList;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.crypto.engine.Engines;

/**
 * What came of comparing a request with an approver's own files and images.
 *
 * @param given their names; if they match, only of those that do
 * @param form in which way they match; empty if they do not
 * @param why what an approver should know besides; it can be empty
 */
record Comparison(String given, Optional<String> form, String why) {
    private static final int NAMED = 3;

    /** The token cannot tell these programs' calls from others. */
    private static final String SIGN_MORE =
            "it is for another file, is forged, or comes from a program that signs more than the"
                    + " file, such as gpg, jarsigner or osslsigncode. What `ferrohsm key sign` asks for can be compared, with"
                    + " --format openpgp, jar or authenticode. For cosign, give --image";

    private static final String OTHER_IMAGE =
            "it is for a file or another image, is forged, or has cosign sign more than the image, such as annotations";

    private static final String NOT_BY_FOLDER =
            "it is not for a signature, so no file in a folder counts. If you expect it, give its file by name";

    private static final String NO_NAME =
            "cosign's bundle signs only the digest, so the signature is valid for this image under any name";

    /** The request must match the files or one of the images, since the rest may be meant for other requests of a link. */
    static Comparison of(ShownRequest shown, List<Path> paths, List<Image> images) {
        if (images.isEmpty()) {
            return of(shown, paths);
        }
        Request request = shown.request();
        boolean isList = FileList.isSubjectOf(request);
        Optional<Comparison> image = isList
                ? Optional.empty()
                : images.stream().flatMap(each -> of(request, each).stream()).findFirst();
        if (image.isPresent()) {
            return image.get();
        }
        String given = named(images, "images");
        if (paths.isEmpty()) {
            return new Comparison(
                    given,
                    Optional.empty(),
                    isList || !isSignature(request) ? "it is not for an image: use --file" : OTHER_IMAGE);
        }
        Comparison files = of(shown, paths);
        return files.why.equals(SIGN_MORE)
                ? new Comparison(files.given + " or " + given, Optional.empty(), OTHER_IMAGE)
                : files;
    }

    /** Empty unless the request is for what cosign signs for the image. */
    private static Optional<Comparison> of(Request request, Image image) {
        if (signs(request, ToolInput.ofCosignPayload(image))) {
            return Optional.of(new Comparison(image.toString(), Optional.of("as cosign signs it"), ""));
        }
        return ToolInput.ofCosignBundle(image).stream().anyMatch(input -> signs(request, input))
                ? Optional.of(new Comparison(
                        image.toString(), Optional.of("as cosign signs it in a bundle, without its name"), NO_NAME))
                : Optional.empty();
    }

    static Comparison of(ShownRequest shown, List<Path> paths) {
        String given = named(paths, "files");
        Request request = shown.request();
        if (FileList.isSubjectOf(request)) {
            RequestedFiles list = shown.file()
                    .files()
                    .orElseThrow(() -> new CliException(
                            ExitCode.NOT_FOUND, "the request's list of files is gone, so nothing can be compared"));
            ListCheck check = new ListCheck(
                    list,
                    shown.file().claims(),
                    Objects.requireNonNullElse(request.subject().mechanism(), -1L),
                    paths);
            return check.objection()
                    .map(why -> new Comparison(given, Optional.empty(), why))
                    .orElseGet(() -> new Comparison(
                            named(check.used(), "files"),
                            Optional.of(
                                    list.format().isEmbedded()
                                            ? "as the format " + list.format() + " signs it"
                                            : "by " + list.hash() + " checksums"),
                            ""));
        }
        if (paths.size() == 1 && !Files.isDirectory(paths.get(0))) {
            return of(request, paths.get(0));
        }
        // A link can name several requests, so the other files may be meant for other ones. Anybody can add a request
        // to it, so a policy or a ciphertext that only happens to be in a release's folder must not match.
        boolean skipsFolders = !isSignature(request) && paths.stream().anyMatch(Files::isDirectory);
        String why = isSignature(request) ? SIGN_MORE : skipsFolders ? NOT_BY_FOLDER : "";
        return paths.stream()
                .filter(path -> !skipsFolders || !Files.isDirectory(path))
                .flatMap(path -> filesIn(path).stream())
                .map(file -> of(request, file))
                .filter(Comparison::matches)
                .findFirst()
                .orElseGet(() -> new Comparison(given, Optional.empty(), why));
    }

    /** Compares a request for one operation with one file, and with what jsign would sign for it. */
    private static Comparison of(Request request, Path file) {
        String name = String.valueOf(file.getFileName());
        try (InputStream in = Files.newInputStream(file)) {
            FileMatch match = FileMatch.of(request, name, in, new Engines());
            if (match.form().isPresent() || !match.why().isEmpty() || !isSignature(request)) {
                return new Comparison(file.toString(), match.form(), match.why());
            }
        } catch (IOException e) {
            throw unreadable(file);
        }
        boolean isJsign = ToolInput.ofJsign(file).stream().anyMatch(input -> signs(request, input));
        return isJsign
                ? new Comparison(file.toString(), Optional.of("as jsign signs it"), "")
                : new Comparison(file.toString(), Optional.empty(), SIGN_MORE);
    }

    /** Whether the request is for an ordinary signature of these bytes. */
    private static boolean signs(Request request, byte[] input) {
        try {
            return isSignature(request)
                    && FileMatch.of(request, "", new ByteArrayInputStream(input), new Engines())
                            .form()
                            .isPresent();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isSignature(Request request) {
        return request.subject().operation() == GovernedOperation.SIGN;
    }

    /** A file, or the files of a folder at any depth. */
    private static List<Path> filesIn(Path path) {
        if (!Files.isDirectory(path)) {
            return List.of(path);
        }
        try (Stream<Path> all = Files.walk(path.resolve("."))) {
            return all.filter(Files::isRegularFile)
                    .map(Path::normalize)
                    .sorted()
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            throw unreadable(path);
        }
    }

    private static CliException unreadable(Path path) {
        return new CliException(ExitCode.NOT_FOUND, path + " cannot be read: check its path and permissions");
    }

    private static String named(List<?> given, String kind) {
        return given.size() <= NAMED
                ? given.stream().map(Object::toString).collect(Collectors.joining(", "))
                : "the " + given.size() + " " + kind + " given";
    }

    boolean matches() {
        return form.isPresent();
    }

    /** What follows "the data". */
    String verdict() {
        if (why.equals(FileMatch.ONLY_INPUT)) {
            return "is the content of " + given + ", but " + why;
        }
        return (matches() ? "matches " : "does NOT match ") + given + (why.isEmpty() ? "" : ": " + why);
    }

    /** The same for programs. */
    String field() {
        return given
                + form.map(how -> " is what the request is about, " + how).orElse(" is NOT what the request is about")
                + (why.equals(FileMatch.ONLY_INPUT) ? ", but " + why : "");
    }
}
