package org.bowline.driver.process;

import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Image;
import org.bowline.api.content.Images;

/** An image service that contains only {@code app:1}. */
final class OneImage implements Images {
    @Override
    public Optional<Image> find(String name) {
        Digest digest = new Digest(Digest.PREFIX + "0".repeat(64));
        return Optional.of(new Image(List.of(Image.fullName(name)), digest, List.of(Image.hostPlatform()), 1, false))
                .filter(image -> name.equals("app:1"));
    }

    @Override
    public List<CatalogItem> archives() {
        return List.of();
    }

    @Override
    public Map<Digest, Blob> blobs(CatalogItem archive) {
        return Map.of();
    }

    @Override
    public InputStream open(CatalogItem archive, Blob blob, long offset) {
        return InputStream.nullInputStream();
    }

    @Override
    public List<ImageSharing> sharing(CatalogItem archive) {
        return List.of();
    }
}
