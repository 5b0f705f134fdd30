package org.bowline.content;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.HostContentStatus.State;
import org.bowline.content.image.StoredImages;
import org.bowline.testkit.TestImages;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Content that crashed an agent is not parsed again until an operator retries. */
class QuarantineTest extends ContentSiteFixture {
    private byte[] archive;
    private CatalogItem item;

    @BeforeEach
    void upload() throws IOException {
        TestImages images = new TestImages();
        images.list("app:1", images.image("amd64", TestImages.layer(100, 1)));
        archive = images.tar();
        item = a.upload("app.tar", archive);
    }

    private Path marker(Site.Node host, String directory) {
        return host.data
                .resolve("store")
                .resolve(directory)
                .resolve(item.digest().hex());
    }

    /** Restarts the host after placing an interrupted parser's marker file in the given directory. */
    private void dieWhileParsing(Site.Node host, String directory) throws Exception {
        byte[] marker = host.store.parse(item.digest(), () -> Files.readAllBytes(marker(host, "parsing")));
        Files.write(marker(host, directory), marker);
        host.restart();
    }

    private static void assertQuarantined(ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        RefusedException.class, e -> assertThat(e.refusal()).isEqualTo(Refusal.CONTENT_QUARANTINED));
    }

    private State stateOf(Site.Node host) {
        var holdings = a.catalog.statusByHost().get(host.identity.id());
        return holdings == null ? State.SYNCING : holdings.get(item.digest()).state();
    }

    @Test
    void aCrashIsReportedOnTheLeaderUntilAnOperatorRetries() throws Exception {
        b.follow(a);
        await().until(() -> stateOf(b) == State.SYNCED);

        dieWhileParsing(b, "quarantined");

        await().until(() -> stateOf(b) == State.NOT_SYNCED);
        assertQuarantined(() -> new StoredImages(b.store, b.contentSlice).blobs(item));
        assertThat(b.bytes(item.digest())).isEqualTo(archive);

        b.catalog.retryNow();

        await().until(() -> stateOf(b) == State.SYNCED);
        b.restart();
        assertThat(new StoredImages(b.store, b.contentSlice).blobs(item)).isNotEmpty();
    }

    @Test
    void quarantinedContentCanBeRemovedButNotUploadedAgain() throws Exception {
        dieWhileParsing(a, "quarantined");

        a.retire(item);

        assertQuarantined(() -> a.upload("again.tar", archive));
        assertThat(a.catalog.items()).isEmpty();
    }

    @Test
    void onlyTheThirdConsecutiveKillQuarantines() throws Exception {
        dieWhileParsing(a, "parsing");
        dieWhileParsing(a, "parsing"); // its parser finishes first, which resets the count
        Files.createFile(marker(a, "parsing"));
        a.restart();
        assertThat(stateOf(a)).isEqualTo(State.SYNCED);

        Files.createFile(marker(a, "parsing"));
        a.restart();

        assertThat(stateOf(a)).isEqualTo(State.NOT_SYNCED);
    }

    @Test
    void aParserThatFailsNormallyLeavesNoMarker() {
        assertThatThrownBy(() -> a.store.parse(item.digest(), () -> {
                    a.store.parse(item.digest(), () -> "nested");
                    assertThat(marker(a, "parsing")).exists();
                    throw new IOException("malformed");
                }))
                .hasMessage("malformed");

        assertThat(marker(a, "parsing")).doesNotExist();
        assertThat(stateOf(a)).isEqualTo(State.SYNCED);
    }

    @Test
    void aStackOverflowQuarantinesAtOnce() {
        assertQuarantined(() -> a.store.parse(item.digest(), () -> {
            throw new StackOverflowError();
        }));

        assertQuarantined(() -> a.store.parse(item.digest(), () -> "parsed"));
    }
}
