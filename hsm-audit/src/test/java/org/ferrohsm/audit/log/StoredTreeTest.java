// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.ferrohsm.audit.record.Actor;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.tlog.InclusionProof;
import org.ferrohsm.audit.tlog.NoteException;
import org.ferrohsm.audit.tlog.TreeHash;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.store.Stores;
import org.ferrohsm.store.api.Scopes;
import org.ferrohsm.store.api.TokenStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredTreeTest {
    private final Engines engines = new Engines();
    private TokenStore store;
    private AuditSettings settings;
    private AuditLog log;
    private Checkpoints checkpoints;

    @BeforeEach
    void open(@TempDir Path folder) {
        store = Stores.open("memory:");
        settings = AuditFixture.settings(folder);
        log = AuditLog.open(store, settings);
        checkpoints = checkpoints(store);
        grow(2500);
        grow(2000);
    }

    @AfterEach
    void close() {
        log.close();
        store.close();
    }

    @Test
    void a_proof_reads_no_record_before_its_own_block() throws NoteException {
        assertEquals(2048, lowestRecordReadToProve(3000));
        assertEquals(4096, lowestRecordReadToProve(4400));
        for (long seq : List.of(0L, 1023L, 1024L, 4095L, 4096L, log.append(AuditFixture.login()))) {
            assertEquals(seq, proved(checkpoints, seq));
        }
    }

    @Test
    void missing_and_wrong_hashes_are_computed_once_more() throws NoteException {
        List<String> saved = savedHashes();
        store.write(tx -> {
            saved.forEach(name -> tx.removeEntry(Scopes.STORE, name));
            return true;
        });
        assertEquals(0, lowestRecordReadToProve(4400));
        assertEquals(4096, lowestRecordReadToProve(4400));
        store.write(tx -> {
            tx.putEntry(Scopes.STORE, "audit.subtree.0-4096", AuditFixture.hash(1));
            return true;
        });
        assertEquals(0, lowestRecordReadToProve(4400));
        assertEquals(4096, lowestRecordReadToProve(4400));
    }

    @Test
    void pruning_deletes_the_hashes_of_its_records_and_the_others_can_still_be_proved() throws NoteException {
        try (Anchoring none = new Anchoring(store, log, settings, engines, List.of(), 1, Anchoring.WhenAway.CONTINUE)) {
            Pruning pruning = new Pruning(store, log, checkpoints, none);
            long end = pruning.endSegment().end();
            byte[] last =
                    TreeHash.leaf(store.read(tx -> tx.audit(end - 1, 1)).get(0).record());
            pruning.prune(new Actor("uid:0", 1, "", "test"), new Pruning.Archive("archive", 0, end, last));
            assertEquals(List.of(), savedHashes());
            grow(2000);
            for (long seq : List.of(end, 5119L, 5120L, 6400L)) {
                assertEquals(seq, proved(checkpoints, seq));
            }
        }
    }

    private Checkpoints checkpoints(TokenStore over) {
        return new Checkpoints(over, log, settings, engines, (tx, note) -> {});
    }

    private void grow(int records) {
        log.append(Collections.nCopies(records, AuditFixture.login()));
        checkpoints.make();
    }

    private List<String> savedHashes() {
        return store.read(tx -> tx.entryNames(Scopes.STORE)).stream()
                .filter(name -> name.startsWith("audit.subtree."))
                .toList();
    }

    private long lowestRecordReadToProve(long seq) throws NoteException {
        ReadCountingStore counting = new ReadCountingStore(store);
        assertEquals(seq, proved(checkpoints(counting), seq));
        return counting.lowestRead();
    }

    private static long proved(Checkpoints prover, long seq) throws NoteException {
        InclusionProof proof = InclusionProof.parse(prover.prove(seq).format());
        assertTrue(proof.isRight());
        return AuditRecord.parse(proof.leaf()).seq();
    }
}
