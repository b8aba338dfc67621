// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.architecture;

import static org.ferrohsm.architecture.ProductClasses.CLASSES;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.token.Transactions;
import org.ferrohsm.core.token.UncheckedStore;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.TokenStore;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Only listed classes can reach the store without its comparisons with the audit log. All others have {@link Transactions}. The modules
 * token-store and hsm-audit lie below those comparisons.
 */
@Tag("slow")
class UncheckedStoreRuleTest {
    /** The classes below {@code org.ferrohsm.core}. A line that begins with # says why those after it need the unchecked store. */
    private static final String USERS = """
            # They are its layers, and the types in front of it. PinGuard has the checked layer, with that layer's own exceptions.
            governance.ledger: CheckedReader CheckedStore CheckedWriter
            seal.rotation: LayeredStore
            token: PinGuard StoreCalls Transactions UncheckedStore
            # They open a store and wire its parts, or work on one that is not running.
            boot: AuditParts BackupParts ClientServices HsmAudit HsmConfig HsmRuntime HsmSalvage HsmSeals MaintenanceParts NewLog
            boot: OldTokenFolder ProtectionParts RecoveryUpload RuntimeOpener ServiceParts StoreMaintenance StoreMigration
            boot: StoreOpener Surroundings TokenParts TrialCopy
            # They handle the root key, without which nothing can be compared.
            maintenance: RootRotation SealChanges SealService
            seal: RootKey RootKeys
            seal.rotation: Reencryption
            # They read or archive the log itself, or keep entries that belong to it. No token's state covers those.
            access: LogViews
            admin.local: LocalAudit
            maintenance: AuditService StoredLog
            maintenance.upkeep: ArchiveCopies Archiving Upkeep UpkeepParts
            token: KeySaving
            webhook: Feed FindingFeed Webhooks
            # They copy rows into backups, and compare them with the log or with the notes of their changes themselves.
            backup.continuous: ChangeNotes ContinuousBackups FullBackups Increments PlaceProblem PlaceRows PlaceSender Retention SealReceipts SenderParts
            maintenance: BackupService
            # They compare the log with other histories, and authenticate what they read themselves.
            backup.history: HistoryRows HistoryWatch Settlements
            backup.restore: ChainStates
            maintenance.resume: Comparison
            # They read the source of a recovery, which no log of this store vouches for.
            maintenance: RecoveryService RecoverySource
            named: KeyRecovery LostKey LostRows
            # They report on a store or repair it, and so have to work when it is damaged.
            admin.local: LocalInstallation LocalService LocalStore
            findings: BackupFindings CertificateFindings
            service: HealthService
            token: RowCheck
            # They only ask whether something has changed, or which slots there are. What they then use is read with the checks.
            protection: Protection
            service: Revisions
            token: Slots
            """;

    static final class PlantedField {
        @Nullable
        UncheckedStore store;
    }

    static final class PlantedRead {
        Object read(TokenStore store) {
            return store.read(StoreReader::tokens);
        }
    }

    static final class PlantedHandover {
        Object get(HsmRuntime runtime) {
            return runtime.store();
        }
    }

    static final class PlantedReference {
        Function<HsmRuntime, Object> get() {
            return HsmRuntime::store;
        }
    }

    @Test
    void only_the_listed_classes_reach_the_unchecked_store() {
        Set<String> listed = new TreeSet<>();
        USERS.lines()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(":? "))
                .forEach(
                        words -> Stream.of(words).skip(1).forEach(name -> listed.add("core." + words[0] + "." + name)));

        assertEquals(String.join("\n", listed), String.join("\n", users(CLASSES)));
    }

    @Test
    void a_class_that_holds_uses_or_passes_on_the_unchecked_store_is_found() {
        for (Class<?> planted :
                List.of(PlantedField.class, PlantedRead.class, PlantedHandover.class, PlantedReference.class)) {
            assertEquals(
                    Set.of("architecture.UncheckedStoreRuleTest"),
                    users(new ClassFileImporter().importClasses(planted)),
                    planted.getName());
        }
    }

    @Test
    void only_one_class_claims_to_check_the_store() {
        assertEquals(
                List.of("CheckedStore"),
                CLASSES.get(Transactions.Checked.class).getAllSubclasses().stream()
                        .map(JavaClass::getSimpleName)
                        .toList());
    }

    private static Set<String> users(Collection<JavaClass> types) {
        return types.stream()
                .filter(type -> !List.of("token-store", "hsm-audit").contains(ProductClasses.moduleOf(type)))
                .filter(type -> typesUsedBy(type).anyMatch(UncheckedStoreRuleTest::isUnchecked))
                .map(KeyHandling::nameOf)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Has the types that calls return too, because a class can pass those on without naming them. */
    private static Stream<JavaClass> typesUsedBy(JavaClass type) {
        return Stream.concat(
                type.getDirectDependenciesFromSelf().stream()
                        .filter(use -> !use.getDescription().contains("TokenStore.isUncommitted("))
                        .map(use -> use.getTargetClass()),
                type.getCodeUnitAccessesFromSelf().stream()
                        .map(call -> call.getTarget().getRawReturnType()));
    }

    private static boolean isUnchecked(JavaClass type) {
        return type.isEquivalentTo(UncheckedStore.class) || type.isAssignableTo(TokenStore.class);
    }
}
