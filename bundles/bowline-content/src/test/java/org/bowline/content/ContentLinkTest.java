package org.bowline.content;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.zip.GZIPOutputStream;
import org.bowline.api.Actor;
import org.bowline.api.group.Member;
import org.bowline.content.catalog.ContentSlice;
import org.bowline.content.store.DiskContentStore;
import org.bowline.testkit.Fuzz;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContentLinkTest {
    private static final String DIGEST = "sha256:" + "a".repeat(64);
    private static final String ITEM = """
            {"digest":"%s","name":"os.tar","revision":1,"size":70000,"kind":"file","manifest":"%s",
             "addedBy":{"name":"anna","via":"rest"},"addedOn":"%s","addedAt":"2026-01-01T00:00:00Z"}
            """;

    private final TestIdentity self = new TestIdentity();

    private static byte[] gzip(byte[] json) throws Exception {
        ByteArrayOutputStream offer = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(offer)) {
            gzip.write(json);
        }
        return offer.toByteArray();
    }

    @Test
    void anyOffer(@TempDir Path data) throws Exception {
        DiskContentStore store = DiskContentStore.at(data, 0);
        String item = String.format(ITEM, DIGEST, DIGEST, self.id());

        Fuzz.feed(
                json -> {
                    ContentSlice listing = new ContentSlice(new MemoryGroup(
                            new MemoryGroup.World(),
                            new Member(self.id(), self.key(), TestHost.linkableFacts("a"), 0)));
                    byte[] offer;
                    try {
                        offer = gzip(json);
                    } catch (Exception e) {
                        throw new IllegalStateException(e);
                    }
                    new ContentLinkParticipant(store, listing).accept(self.id(), offer, Actor.SYSTEM);
                    return listing.all().values();
                },
                ("[" + item + "]").getBytes(StandardCharsets.UTF_8));
        store.close();
    }
}
