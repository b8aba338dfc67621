// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.setup;

import static org.ferrohsm.cli.setup.Questions.wrong;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.cli.output.PlainText;

/** What a project signs. Every verifier takes RSA, and some take nothing else. */
enum Product {
    FILES(false, false),
    WINDOWS(false, true),
    APT(true, false),
    RPM(true, true),
    PACMAN(true, false),
    MAVEN(true, true),
    TERRAFORM(true, true),
    GIT(true, false);

    static final String ANYTHING = "anything";
    static final String NAMES = "files, windows, apt, rpm, pacman, maven, terraform, git";

    private final boolean isOpenPgp;
    private final boolean needsRsa;

    Product(boolean isOpenPgp, boolean needsRsa) {
        this.isOpenPgp = isOpenPgp;
        this.needsRsa = needsRsa;
    }

    static Set<Product> read(String text) {
        List<String> words = List.of(text.toLowerCase(Locale.ROOT).split("[,;\\h]+", -1));
        Set<Product> products = words.stream()
                .filter(word -> !word.isEmpty() && !word.equals(ANYTHING))
                .map(Product::named)
                .collect(Collectors.toSet());
        return words.contains(ANYTHING) ? EnumSet.allOf(Product.class) : products;
    }

    private static Product named(String word) {
        return Stream.of(values())
                .filter(each -> each.name().equalsIgnoreCase(word))
                .findFirst()
                .orElseThrow(() -> wrong(PlainText.quoted(word) + " is not one of " + NAMES + " or " + ANYTHING));
    }

    /** Whether the products do not say which verifiers the bare signatures will have. */
    static boolean leavesTypeOpen(Set<Product> products) {
        return products.equals(EnumSet.allOf(Product.class)) || !needsKey(products, false);
    }

    /** Whether one of the products needs the key for this format. */
    static boolean needsKey(Set<Product> products, boolean isOpenPgp) {
        return products.stream().anyMatch(each -> each.isOpenPgp == isOpenPgp);
    }

    /** The type of the key for one format. A key that none of the products needs is RSA, since its verifiers are not known yet. */
    static String keyType(Set<Product> products, boolean isOpenPgp) {
        List<Product> own =
                products.stream().filter(each -> each.isOpenPgp == isOpenPgp).toList();
        if (own.isEmpty() || own.stream().anyMatch(each -> each.needsRsa)) {
            return "rsa:3072";
        }
        return isOpenPgp ? "ed25519" : "ec:P-256";
    }
}
