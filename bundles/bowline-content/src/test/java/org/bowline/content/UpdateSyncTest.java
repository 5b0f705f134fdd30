package org.bowline.content;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import org.bowline.api.content.CatalogItem;
import org.bowline.content.chunk.Tars;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how much is transferred when a follower already has similar content. */
class UpdateSyncTest extends ContentSiteFixture {
    private static final int MIB = 1 << 20;

    private Uplink link;

    @BeforeEach
    void follow() throws IOException {
        link = new Uplink(a, Long.MAX_VALUE);
        b.follow(a);
    }

    /** Uploads the data, and returns the number of bytes sent to sync it to the follower. */
    private long sync(String name, byte[] bytes) throws IOException {
        long before = link.sent();
        CatalogItem item = a.upload(name, bytes);
        await().until(() -> b.holds(item));
        assertThat(Arrays.equals(b.bytes(item.digest()), bytes)).isTrue();
        return link.sent() - before;
    }

    @Test
    void onlyTheNewLayerOfAnArchiveIsTransferred() throws IOException {
        byte[] first = Tars.gzipMember(2 * MIB + 1);
        byte[] second = Tars.member(2 * MIB + 2);
        byte[] added = Tars.gzipMember(MIB + 3);
        sync("a.tar", Tars.of(first, second));

        long sent = sync("b.tar", Tars.of(second, added, first));

        assertThat(sent).isLessThan(added.length + 10_000L);
    }

    @Test
    void aVersionThatSharesNoChunkIsFoundByItsSize() throws IOException {
        byte[] before = Site.random(3 * MIB, 1);
        sync("app-1.jar", before);
        sync("other.jar", Site.random(3 * MIB + 200_000, 2));
        byte[] after = Arrays.copyOf(before, before.length + 1000);
        for (int at = 0; at < after.length; at += 50_000) {
            after[at] ^= 1;
        }

        assertThat(sync("app-2.jar", after)).isLessThan(50_000);
    }

    @Test
    void anArchiveIsChunkedIdenticallyIfItsUploadResumesAfterRestarts() throws Exception {
        byte[] archive = Tars.of(Tars.gzipMember(2 * MIB + 1), Tars.member(900), Tars.member(2 * MIB + 2));
        String id = a.uploads.create("a.tar", OptionalLong.empty(), Site.ADMIN).id();
        for (int at = 0, part = 0; at < archive.length; at += 400_000, part++) {
            a.uploads.append(id, at, new ByteArrayInputStream(archive, at, 400_000));
            if (part % 3 != 0) {
                a.restart();
            }
        }

        CatalogItem resumed = a.uploads.finish(id, Optional.of(Site.digest(archive)));

        assertThat(resumed.manifest())
                .isEqualTo(site.host("other").upload("a.tar", archive).manifest());
    }
}
