package org.bowline.content.upload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class UploadSlotsTest {
    private final AtomicLong now = new AtomicLong(-5); // nano time has an arbitrary origin
    private final CountDownLatch reading = new CountDownLatch(1);
    private final CountDownLatch never = new CountDownLatch(1);

    /** Returns a stream that sends nothing and blocks until it is aborted. */
    private SenderStream stalled() {
        return new SenderStream(
                new InputStream() {
                    @Override
                    public int read() throws IOException {
                        try {
                            reading.countDown();
                            never.await();
                            return -1;
                        } catch (InterruptedException e) {
                            throw new IOException(e);
                        }
                    }
                },
                now::get);
    }

    private static SenderStream sender() {
        return new SenderStream(InputStream.nullInputStream(), System::nanoTime);
    }

    private static void assertAborted(SenderStream sender) {
        assertThatThrownBy(sender::read)
                .isInstanceOfSatisfying(
                        RefusedException.class, e -> assertThat(e.refusal()).isEqualTo(Refusal.UPLOADS_TOO_MANY));
    }

    @Test
    void anUploadIsRefusedUntilASlotIsReleased() throws IOException {
        UploadSlots slots = new UploadSlots(1, Duration.ofMillis(1));
        try (OpenUpload.Claim held = slots.next("ann", sender())) {
            assertThatThrownBy(() -> slots.next("ann", sender())).isInstanceOf(RefusedException.class);
        }

        slots.next("ann", sender()).close();
    }

    @Test
    void aStalledUploadLosesItsSlotToAWaitingOne() throws Exception {
        UploadSlots slots = new UploadSlots(1, Duration.ofSeconds(30));
        SenderStream slow = stalled();
        CompletableFuture<Void> sending = CompletableFuture.runAsync(() -> {
            try (OpenUpload.Claim held = slots.next("eve", slow)) {
                assertAborted(slow);
                assertThat(Thread.currentThread().isInterrupted()).isFalse();
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
        });
        reading.await();
        now.addAndGet(SenderStream.WINDOW.toNanos());

        slots.next("ann", sender()).close();

        sending.get();
    }

    @Test
    void aUserWithManySlotsLosesOneToAUserWithNone() throws Exception {
        UploadSlots slots = new UploadSlots(3, Duration.ofSeconds(2));
        SenderStream last = sender();
        OpenUpload.Claim first = slots.next("eve", sender());
        OpenUpload.Claim second = slots.next("eve", sender());
        OpenUpload.Claim third = slots.next("eve", last);
        CompletableFuture<Void> ending = CompletableFuture.runAsync(() -> {
            await().until(last::isEnded);
            third.close();
        });

        OpenUpload.Claim own = slots.next("ann", sender());

        assertAborted(last);
        ending.get();
        own.close();
        first.close();
        second.close();
    }
}
