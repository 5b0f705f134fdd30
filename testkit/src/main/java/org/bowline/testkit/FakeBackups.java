package org.bowline.testkit;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.backup.Backups;
import org.bowline.api.backup.RestorePlan;
import org.bowline.api.identity.HostId;

/** Backups that are a few words. */
public final class FakeBackups implements Backups {
    /** What it writes with content, and the only thing that it restores. */
    public static final String WHOLE = "whole backup";

    private static final HostId HOST = new TestIdentity().id();

    private volatile boolean restored;

    @Override
    public void write(boolean content, OutputStream backup, Actor actor) throws IOException {
        backup.write((content ? WHOLE : "backup without content").getBytes(StandardCharsets.US_ASCII));
        backup.flush();
    }

    @Override
    public RestorePlan plan(InputStream backup) throws IOException {
        if (!WHOLE.equals(new String(backup.readAllBytes(), StandardCharsets.US_ASCII))) {
            throw new RefusedException(Refusal.BACKUP_INVALID, "It ends too early");
        }
        return new RestorePlan(HOST, "edge-9", Instant.EPOCH, List.of("The agent restarts."), Optional.empty());
    }

    @Override
    public RestorePlan restore(InputStream backup, Actor actor) throws IOException {
        RestorePlan plan = plan(backup);
        restored = true;
        return plan;
    }

    /** Whether a backup was restored. */
    public boolean isRestored() {
        return restored;
    }
}
