// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal.provider;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.seal.evidence.Enrolment;
import org.ferrohsm.core.seal.evidence.Pcrs;

/**
 * What a TPM has in the PCRs of a seal. The tools make and satisfy a policy for any list of PCRs, even if the TPM does not have them.
 *
 * @param selection a list such as {@code sha256:7,11}
 * @param values in hexadecimal, of those that the TPM has
 */
record PcrValues(String selection, Map<Integer, String> values) {
    static final String LIST = "sha(256|384):\\d{1,2}(,\\d{1,2}){0,23}";
    static final String LIST_FORM = "a list such as sha256:" + PcrValues.SAFE;

    private static final Pattern VALUE = Pattern.compile("(\\d{1,2}) *: *0x(\\p{XDigit}+)");

    /** A PCR starts with all bits equal; the last digit of PCR 0 can be the locality of the start. */
    private static final Pattern INITIAL = Pattern.compile("0+[0-4]|[Ff]+");

    /** Any program can reset these, and extend them to the signed value (TCG PC Client Platform TPM Profile). */
    private static final Set<Integer> RESETTABLE = Set.of(16, 23);

    /** Covers every boot loader, so messages and the manual recommend it. */
    private static final String SAFE = "0,2,4,7,8,9,11,12,13,14,15";

    /** What a boot measures (the UAPI group's Linux TPM PCR Registry). A list must have each of these that is in use. */
    private static final Map<Integer, String> OF_BOOT = Map.of(
            4, "the boot loader",
            7, "the state of Secure Boot",
            8, "GRUB's commands and the kernel's command line",
            9, "the initrd, and the files that GRUB reads",
            11, "the unified kernel image",
            12, "systemd's kernel command line and credentials",
            13, "the initrd's extensions",
            14, "the keys that shim trusts");

    /** Leaving these out can be a fair choice: updates of the firmware change the first two. */
    private static final Map<Integer, String> ADVISED =
            Map.of(0, "the firmware", 2, "the firmware's drivers", 15, "the machine's id or its root file system");

    /** Reads the output of tpm2_pcrread, in which a line with its name begins each bank. */
    static PcrValues parse(String selection, String output) {
        Map<Integer, String> values = new HashMap<>();
        boolean inBank = false;
        for (String line : output.lines().map(String::strip).toList()) {
            Matcher value = VALUE.matcher(line);
            if (!value.matches()) {
                inBank = line.endsWith(":") && selection.startsWith(line);
            } else if (inBank) {
                values.put(Integer.valueOf(value.group(1)), value.group(2));
            }
        }
        return new PcrValues(selection, values);
    }

    /** The values of exactly the selection. */
    Pcrs selected() {
        if (!numbers().allMatch(values::containsKey)) {
            throw Fault.ARGUMENTS_BAD.because("the TPM does not have the PCRs " + selection
                    + ": activate their bank, or name one that `tpm2_getcap pcrs` lists");
        }
        return new Pcrs(
                selection.substring(0, selection.indexOf(':')),
                Enrolment.normal(numbers().distinct().collect(Collectors.toMap(number -> number, values::get))));
    }

    /** Why a signature of these values would be valid whatever the machine has booted. */
    Optional<String> defect() {
        String advice = ". Replace the RSA key as well, because what it has signed so far is valid for any software";
        if (!numbers().allMatch(values::containsKey)) {
            return Optional.of("the TPM does not have the PCRs " + selection
                    + ", so they protect nothing: activate their bank, or name one that `tpm2_getcap pcrs` lists"
                    + advice);
        }
        if (numbers().allMatch(number -> weakness(number).isPresent())) {
            return Optional.of("the PCRs " + selection + " protect nothing (" + String.join("; ", weaknesses())
                    + "): name PCRs in which `tpm2_pcrread` shows measurements of the boot" + advice);
        }
        return omission().map(omission -> omission + advice);
    }

    /** Which parts of this machine's boot could be changed without changing these PCRs. */
    Optional<String> omission() {
        // A unified kernel image leaves 12 and 13 empty until somebody adds a command line or an extension.
        boolean unified = isMeasured(4) && isMeasured(11);
        List<String> missed =
                leftOut(OF_BOOT, number -> isMeasured(number) || (unified && (number == 12 || number == 13)));
        return missed.isEmpty()
                ? Optional.empty()
                : Optional.of("the PCRs " + selection + " leave out " + String.join(", ", missed)
                        + ", so a thief could change that and still open the store: use "
                        + selection.substring(0, selection.indexOf(':') + 1) + SAFE);
    }

    /** The defect, or else the {@link #cautions}. */
    List<String> warnings() {
        return defect().map(List::of).orElseGet(this::cautions);
    }

    /** What is no reason to refuse the list. */
    List<String> cautions() {
        boolean commandLine = Stream.of(8, 11, 12).anyMatch(this::isMeasured);
        // Another boot loader's empty PCR does protect: it shows that nothing was added.
        List<String> cautions = numbers()
                .filter(number -> !(commandLine && number >= 8 && (OF_BOOT.containsKey(number) || number == 15)))
                .flatMap(number -> weakness(number).stream())
                .map(weakness -> weakness + ", so it protects nothing")
                .collect(Collectors.toCollection(ArrayList::new));
        if (isMeasured(4)) {
            if (!commandLine) {
                cautions.add(
                        "the boot loader has not measured the kernel's command line, so a thief can boot into a shell"
                                + " with the same PCRs: load GRUB's module tpm, or boot a unified kernel image");
            }
            leftOut(ADVISED, this::isMeasured).forEach(pcr -> cautions.add("the list leaves out " + pcr));
        }
        return cautions;
    }

    private List<String> leftOut(Map<Integer, String> meanings, Predicate<Integer> matters) {
        return meanings.keySet().stream()
                .sorted()
                .filter(number -> matters.test(number) && numbers().noneMatch(number::equals))
                .map(number -> "PCR " + number + " (" + meanings.get(number) + ")")
                .toList();
    }

    private boolean isMeasured(int number) {
        return values.containsKey(number) && weakness(number).isEmpty();
    }

    private List<String> weaknesses() {
        return numbers().flatMap(number -> weakness(number).stream()).toList();
    }

    private Optional<String> weakness(int number) {
        if (RESETTABLE.contains(number)) {
            return Optional.of("any program can reset PCR " + number);
        }
        return Optional.ofNullable(values.get(number))
                .filter(INITIAL.asMatchPredicate())
                .map(value -> "nothing was measured into PCR " + number);
    }

    private Stream<Integer> numbers() {
        return Arrays.stream(selection.substring(selection.indexOf(':') + 1).split(",", -1))
                .map(Integer::valueOf);
    }
}
