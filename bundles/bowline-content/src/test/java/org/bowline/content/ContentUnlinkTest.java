package org.bowline.content;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.Optional;
import org.bowline.api.content.CatalogItem;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The follower's background reconciliation is stopped, as if the host were too busy to run it. */
class ContentUnlinkTest extends ContentSiteFixture {
    private CatalogItem first;
    private CatalogItem second;

    @BeforeEach
    void syncedFollower() throws Exception {
        b.follow(a);
        first = a.upload("bundle", Site.random(1000, 10));
        second = a.upload("bundle", Site.random(2000, 11));
        await().until(() -> b.holds(first) && b.holds(second));
        b.sync.compare();
        b.sync.stop();
    }

    @Test
    void theCatalogIsInPlaceWhenTheUnlinkCompletes() throws Exception {
        b.group.leave();

        new ContentLinkParticipant(b.store, b.contentSlice).onUnlink();

        assertThat(b.catalog.items()).containsExactly(first, second);
    }

    @Test
    void anItemCanBeFoundWhileTheUnlinkIsInProgress() throws Exception {
        b.group.leave();

        assertThat(b.catalog.item(first.digest())).contains(first);
    }

    @Test
    void aRemovedItemIsNotFoundAlthoughItsDataIsStillStored() throws Exception {
        a.sync.stop();

        a.catalog.remove(first.digest(), Optional.empty(), Site.ADMIN);

        assertThat(a.catalog.item(first.digest())).isEmpty();
    }
}
