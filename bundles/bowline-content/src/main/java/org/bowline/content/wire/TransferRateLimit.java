package org.bowline.content.wire;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import org.bowline.api.settings.SettingsForm;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/**
 * Limits how much content this host receives in a second, by the group's setting {@code bowline.transfer}. A change
 * counts at once, also for running transfers. Safe for use by any thread: a reader that is too fast waits here, and so
 * its sender has to wait too.
 */
@Component(
        service = {TransferRateLimit.class, SettingsForm.class},
        configurationPid = TransferRateLimit.PID)
public final class TransferRateLimit implements SettingsForm {
    static final String PID = "bowline.transfer";

    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    /** The setting's field, which is 0 while it is not set. */
    @ObjectClassDefinition(
            id = PID,
            name = "Transfer limit",
            description = "How much of the network content may take on its way to the hosts.")
    public @interface Config {
        @AttributeDefinition(
                name = "MiB per second",
                description = "That each host fetches at most. None: as fast as it goes.",
                min = "1",
                max = "10000")
        int mibPerSecond();
    }

    private final LongSupplier nanoTime;
    private final LongAdder taken = new LongAdder(); // bytes
    private long bytesPerSecond; // 0: as fast as it goes; guarded by this
    private long free; // nano time from which on more may come; guarded by this

    @Activate
    public TransferRateLimit(Config config) {
        this(config.mibPerSecond(), System::nanoTime);
    }

    TransferRateLimit(int mibPerSecond, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.free = nanoTime.getAsLong();
        limit(mibPerSecond);
    }

    /** Without a limit. */
    public static TransferRateLimit unlimited() {
        return new TransferRateLimit(0, System::nanoTime);
    }

    @Override
    public String pid() {
        return PID;
    }

    @Modified
    void change(Config config) {
        limit(config.mibPerSecond());
    }

    private synchronized void limit(int mibPerSecond) {
        bytesPerSecond = (long) mibPerSecond << 20;
    }

    /** Waits as long as it takes until so many bytes fit into the rate. */
    void take(int bytes) throws IOException {
        taken.add(bytes);
        long wait = reserve(bytes);
        if (wait > 0) {
            try {
                TimeUnit.NANOSECONDS.sleep(wait);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while content came too fast");
            }
        }
    }

    /** Bytes that were received so far. */
    long taken() {
        return taken.sum();
    }

    /** Nanoseconds to wait until that many bytes are within the limit. */
    synchronized long reserve(int bytes) {
        if (bytesPerSecond == 0) {
            return 0;
        }
        long now = nanoTime.getAsLong();
        free = Math.max(free, now) + bytes * SECOND / bytesPerSecond;
        return free - now;
    }
}
