// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.compliance.control;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A part of a framework, and the checks that bear on it. */
public record Criterion(String framework, String name, List<Check> checks) {
    public static final List<Criterion> ALL = """
            SOC 2       | CC6.1 Logical access | NAMED_LOGINS PROTECTED_KEYS NO_KEY_FILE
            SOC 2       | CC6.2 Granting and removing credentials | IDLE_PEOPLE IDLE_CLIENTS ACCESS_REVIEWS
            SOC 2       | CC6.3 Roles and separation of duties | LEAST_PRIVILEGE SEPARATE_DUTIES QUORUM_HOLDS
            SOC 2       | CC6.6 System boundaries | PRIVATE_DATABASE PERIMETER
            SOC 2       | CC7.2 Monitoring | INTACT_LOG ANCHORED_LOG CLOSED_REVIEWS MONITORING POPULATION
            SOC 2       | CC8.1 Change management | APPROVED_CHANGES INTACT_JARS KNOWN_LIBRARIES CHANGE_TICKETS
            DORA        | 2024/1774 Art. 6 Cryptographic controls | STRENGTH_112 APPROVED_MECHANISMS CRYPTO_POLICY
            DORA        | 2024/1774 Art. 7(1) Lifecycle of keys | CRYPTO_PERIODS RECENT_BACKUP
            DORA        | 2024/1774 Art. 7(2) Protection of keys | PROTECTED_KEYS NO_KEY_FILE WORKING_SEALS INTACT_OBJECTS
            DORA        | 2024/1774 Art. 7(3) Replacing keys | REHEARSED_RESTORE KEY_REPLACEMENT
            DORA        | 2024/1774 Art. 7(4) Register of certificates | CERTIFICATE_REGISTER OTHER_CERTIFICATES
            DORA        | 2024/1774 Art. 7(5) Renewal of certificates | RENEWED_CERTIFICATES OTHER_CERTIFICATES
            NIS2        | Art. 21(2)(b) Incident handling | INTACT_LOG MONITORING
            NIS2        | Art. 21(2)(c) Backups and recovery | RECENT_BACKUP REHEARSED_RESTORE
            NIS2        | Art. 21(2)(h) Cryptography | CRYPTO_PERIODS STRENGTH_112 CRYPTO_POLICY
            NIS2        | Art. 21(2)(i) Access control | NAMED_LOGINS IDLE_PEOPLE IDLE_CLIENTS ACCESS_REVIEWS
            SP 800-57   | Part 1, 5.3 Cryptoperiods | CRYPTO_PERIODS
            SP 800-57   | Part 1, 5.6 Security strengths | STRENGTH_128
            SP 800-131A | Key lengths | STRENGTH_112
            SP 800-131A | Algorithms | APPROVED_MECHANISMS
            CNSA 2.0    | Algorithms | CNSA_KEYS CNSA_USES
            CNSA 2.0    | Validation | CERTIFIED_PRODUCT
            FIPS 140-3  | Validation | CERTIFIED_PRODUCT VALIDATED_ENGINE
            FIPS 140-3  | Module specification | STRICT_PROFILE NO_KNOWN_GAP
            FIPS 140-3  | Roles, services and authentication | NAMED_LOGINS NO_KNOWN_GAP
            FIPS 140-3  | Software security | NO_KNOWN_GAP
            FIPS 140-3  | Operational environment and physical security | PLATFORM
            FIPS 140-3  | Sensitive security parameters | PROTECTED_KEYS NO_KEY_FILE NO_KNOWN_GAP
            FIPS 140-3  | Self-tests | SELF_TESTS NO_KNOWN_GAP
            FIPS 140-3  | Life-cycle assurance | KNOWN_LIBRARIES NO_KNOWN_GAP
            EN 419221-5 | Certification | CERTIFIED_PRODUCT
            EN 419221-5 | Audit | INTACT_LOG NO_KNOWN_GAP
            EN 419221-5 | Physical protection | PLATFORM NO_KNOWN_GAP
            """.lines().map(Criterion::parse).toList();

    public static Map<String, List<Criterion>> byFramework() {
        return ALL.stream()
                .collect(Collectors.groupingBy(Criterion::framework, LinkedHashMap::new, Collectors.toList()));
    }

    private static Criterion parse(String line) {
        String[] cells = line.split(" +\\| ", -1);
        return new Criterion(
                cells[0],
                cells[1],
                Arrays.stream(cells[2].split(" ", -1)).map(Check::valueOf).toList());
    }
}
