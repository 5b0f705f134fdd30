package org.bowline.content.store;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.bowline.api.content.Digest;
import org.bowline.base.thread.NamedThreads;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Slowly re-reads every pack and manifest once a month, so that corruption is found while another host still has an
 * intact copy. A file's modification time records when it was last verified, so scrubbing resumes after a restart. Owns
 * the thread {@code bowline-content-scrub}.
 */
@Component(immediate = true, service = Scrubber.class)
public final class Scrubber {
    private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);
    private static final Duration MONTH = Duration.ofDays(30);
    private static final Duration INITIAL_DELAY = Duration.ofMinutes(10); // avoids adding load during startup
    private static final Duration INTERVAL = Duration.ofHours(6);
    private static final long BYTES_PER_SECOND = 10L << 20;

    private final DiskContentStore store;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread thread = new NamedThreads("bowline-content-scrub", 0).newThread(this::loop);

    @Activate
    public Scrubber(@Reference DiskContentStore store) {
        this.store = store;
    }

    @Activate
    void start() {
        thread.start();
    }

    /** Stops after the current file. */
    @Deactivate
    void stop() throws InterruptedException {
        closed.countDown();
        thread.join(TimeUnit.SECONDS.toMillis(5));
    }

    private void loop() {
        try {
            for (Duration pause = INITIAL_DELAY; !awaitStop(pause); pause = INTERVAL) {
                try {
                    scrub();
                } catch (IOException | DirectoryIteratorException e) {
                    LOG.warn("Cannot scrub the content store; retrying later", e);
                }
            }
        } catch (InterruptedException e) {
            LOG.debug("The content scrubber was interrupted", e);
        }
    }

    private boolean awaitStop(Duration pause) throws InterruptedException {
        return closed.await(pause.toNanos(), TimeUnit.NANOSECONDS);
    }

    /**
     * Verifies all files that are due, or as many as possible before {@link #stop}. Then triggers a check for missing
     * files.
     */
    void scrub() throws IOException, InterruptedException {
        for (Digest manifest : store.manifests().all()) {
            if (!scrub(store.layout().object(manifest), () -> store.manifests().verify(manifest))) {
                return;
            }
        }
        for (Pack pack : store.chunks().index().packs()) {
            store.chunks().finish(pack); // a pack that keeps growing would never be due
            if (!scrub(pack.file(), () -> store.chunks().verify(pack))) {
                return;
            }
        }
        store.alarm();
    }

    private interface Check {
        void run() throws IOException;
    }

    /** Checks a file if it is due or missing. Returns false if scrubbing was stopped. */
    private boolean scrub(Path file, Check check) throws IOException, InterruptedException {
        long size = 0;
        if (isDue(file)) {
            size = file.toFile().length();
            check.run();
            try {
                Files.setLastModifiedTime(file, FileTime.from(Instant.now()));
            } catch (NoSuchFileException e) {
                LOG.debug("{} was corrupt, missing or no longer needed", file, e);
            }
        }
        return !awaitStop(Duration.ofNanos(size * 1_000_000_000 / BYTES_PER_SECOND));
    }

    /** A modification time far in the future also counts as due, because the clock may have been wrong. */
    private static boolean isDue(Path file) {
        return Math.abs(System.currentTimeMillis() - file.toFile().lastModified()) > MONTH.toMillis();
    }
}
