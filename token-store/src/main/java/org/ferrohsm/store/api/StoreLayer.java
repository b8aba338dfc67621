// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.api;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** A layer over another store. A subclass defines the transactions, and everything else is passed on. */
public abstract class StoreLayer implements TokenStore {
    protected final TokenStore raw;

    protected StoreLayer(TokenStore raw) {
        this.raw = raw;
    }

    @Override
    public long revision() {
        return raw.revision();
    }

    @Override
    public long recentRevision() {
        return raw.recentRevision();
    }

    @Override
    public boolean isKnownUnchanged(long from, long to, String entry) {
        return raw.isKnownUnchanged(from, to, entry);
    }

    @Override
    public void beginCall() {
        raw.beginCall();
    }

    @Override
    public void endCall() {
        raw.endCall();
    }

    @Override
    public Optional<Path> bell() {
        return raw.bell();
    }

    @Override
    public ByteBuffer shared(String name, int size) {
        return raw.shared(name, size);
    }

    @Override
    public Map<String, Object> status() {
        return raw.status();
    }

    @Override
    public void discardOldRows() {
        raw.discardOldRows();
    }

    @Override
    public void keepReserve() {
        raw.keepReserve();
    }

    @Override
    public void useReserve(ReserveUse use) {
        raw.useReserve(use);
    }

    @Override
    public void reclaimSpace() {
        raw.reclaimSpace();
    }

    @Override
    public Optional<String> remnants() {
        return raw.remnants();
    }

    @Override
    public String location() {
        return raw.location();
    }

    @Override
    public void close() {
        raw.close();
    }

    @Override
    public boolean needsMigration() {
        return raw.needsMigration();
    }

    @Override
    public Optional<Path> copyBeforeMigration() {
        return raw.copyBeforeMigration();
    }

    @Override
    public boolean isReadOnly() {
        return raw.isReadOnly();
    }

    @Override
    public boolean isMarkedLost() {
        return raw.isMarkedLost();
    }

    @Override
    public void clearLostMark() {
        raw.clearLostMark();
    }

    @Override
    public int rewinds() {
        return raw.rewinds();
    }
}
