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
 * Limits the rate at which this host receives content, according to the group's {@code bowline.transfer} setting.
 * Changes apply immediately, even to running transfers. Thread-safe. A reader that exceeds the limit blocks, which
 * applies backpressure to the sender.
 */
@Component(
        service = {TransferRateLimit.class, SettingsForm.class},
        configurationPid = TransferRateLimit.PID)
public final class TransferRateLimit implements SettingsForm {
    static final String PID = "bowline.transfer";

    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    /** The configuration. The rate is 0 if it is not set. */
    @ObjectClassDefinition(
            id = PID,
            name = "Transfer limit",
            description = "Limits the network bandwidth that is used to sync content.")
    public @interface Config {
        @AttributeDefinition(
                name = "MiB per second",
                description = "The maximum download rate of each host. Leave empty for no limit.",
                min = "1",
                max = "10000")
        int mibPerSecond();
    }

    private final LongSupplier nanoTime;
    private final LongAdder taken = new LongAdder(); // bytes
    private long bytesPerSecond; // 0 means unlimited; guarded by this
    private long free; // monotonic time when more data may be received; guarded by this

    @Activate
    public TransferRateLimit(Config config) {
        this(config.mibPerSecond(), System::nanoTime);
    }

    TransferRateLimit(int mibPerSecond, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.free = nanoTime.getAsLong();
        limit(mibPerSecond);
    }

    /** Returns an instance without a limit. */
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

    /** Blocks until the given number of bytes can be received without exceeding the rate limit. */
    void take(int bytes) throws IOException {
        taken.add(bytes);
        long wait = reserve(bytes);
        if (wait > 0) {
            try {
                TimeUnit.NANOSECONDS.sleep(wait);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("Interrupted while waiting for the transfer rate limit");
            }
        }
    }

    /** Returns the number of bytes received so far. */
    long taken() {
        return taken.sum();
    }

    /** Reserves bandwidth for the bytes, and returns the nanoseconds to wait. */
    synchronized long reserve(int bytes) {
        if (bytesPerSecond == 0) {
            return 0;
        }
        long now = nanoTime.getAsLong();
        free = Math.max(free, now) + bytes * SECOND / bytesPerSecond;
        return free - now;
    }
}
