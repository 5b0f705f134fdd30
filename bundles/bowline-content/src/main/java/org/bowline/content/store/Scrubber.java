package org.bowline.content.store;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.bowline.base.thread.NamedThreads;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads every chunk and manifest again once a month, slowly, so that damage is found while another host still has the
 * right bytes. Each file's time of change tells when it was looked at last: a restart goes on where the agent ended.
 * Owns the thread {@code bowline-content-scrub}.
 */
@Component(immediate = true, service = Scrubber.class)
public final class Scrubber {
    private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);
    private static final Duration MONTH = Duration.ofDays(30);
    private static final Duration FIRST_LOOK = Duration.ofMinutes(10); // after the busy start
    private static final Duration LOOK = Duration.ofHours(6);
    private static final long BYTES_A_SECOND = 10L << 20;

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

    /** Ends after the file that is being read. */
    @Deactivate
    void stop() throws InterruptedException {
        closed.countDown();
        thread.join(TimeUnit.SECONDS.toMillis(5));
    }

    private void loop() {
        try {
            for (Duration pause = FIRST_LOOK; !ends(pause); pause = LOOK) {
                try {
                    look();
                } catch (IOException | DirectoryIteratorException e) {
                    LOG.warn("The store could not be read again; trying later", e);
                }
            }
        } catch (InterruptedException e) {
            LOG.debug("Interrupted", e);
        }
    }

    private boolean ends(Duration pause) throws InterruptedException {
        return closed.await(pause.toNanos(), TimeUnit.NANOSECONDS);
    }

    /**
     * Reads all that is due, or as much of it as there is time for until {@link #stop}. Then it is time to look for
     * what has vanished.
     */
    void look() throws IOException, InterruptedException {
        boolean goesOn = look(store.layout().objects());
        try (DirectoryStream<Path> directories =
                Files.newDirectoryStream(store.layout().chunks())) {
            for (Iterator<Path> next = directories.iterator(); goesOn && next.hasNext(); ) {
                goesOn = look(next.next());
            }
        }
        store.checks().alarm();
    }

    /** Whether it came to the end of that directory. */
    private boolean look(Path directory) throws IOException, InterruptedException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                long size = 0;
                if (isDue(file)) {
                    size = file.toFile().length();
                    store.checks().file(file);
                }
                if (ends(Duration.ofNanos(size * 1_000_000_000 / BYTES_A_SECOND))) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Also what was changed in a future that a wrong clock showed. */
    private static boolean isDue(Path file) throws IOException {
        return ChunkVerifier.lastChange(file)
                .filter(last -> Duration.between(last, Instant.now()).abs().compareTo(MONTH) > 0)
                .isPresent();
    }
}
