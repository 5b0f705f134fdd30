package org.bowline.rest;

import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Image;
import org.bowline.api.content.Images;
import org.bowline.api.content.Kind;

/** A fake with one image archive. */
final class FakeImages implements Images {

    private static final Digest DIGEST = new Digest(Digest.PREFIX + "1".repeat(64));
    private static final Image IMAGE = new Image(List.of("quay.io/app:1"), DIGEST, List.of("linux/amd64"), 9, false);
    static final CatalogItem ARCHIVE = new CatalogItem(
            DIGEST,
            "app.tar",
            1,
            10,
            Kind.IMAGE,
            DIGEST,
            Actor.SYSTEM,
            FakePairing.SELF,
            Instant.EPOCH,
            List.of(),
            List.of(IMAGE),
            0,
            "");

    @Override
    public List<CatalogItem> archives() {
        return List.of(ARCHIVE);
    }

    @Override
    public Map<Digest, Blob> blobs(CatalogItem archive) throws IOException {
        throw new RefusedException(Refusal.CONTENT_NOT_HERE, archive.name());
    }

    @Override
    public InputStream open(CatalogItem archive, Blob blob, long offset) throws IOException {
        throw new RefusedException(Refusal.CONTENT_NOT_HERE, archive.name());
    }

    @Override
    public List<ImageSharing> sharing(CatalogItem archive) {
        return List.of(new ImageSharing(IMAGE, 3));
    }
}
