package org.bowline.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Image;
import org.bowline.api.content.Images;
import org.bowline.api.content.Kind;
import org.bowline.base.application.ApplicationManifest;
import org.bowline.base.application.Inventory;
import org.bowline.base.application.PackageHeader.Blob;
import org.bowline.testkit.FakeClusters;
import org.bowline.testkit.TestImages;
import org.junit.jupiter.api.Test;

class SiteInventoryTest implements Images {
    private final List<CatalogItem> archives = new ArrayList<>();
    private final Map<String, Map<Digest, Blob>> synced = new HashMap<>();
    private int openStreams;

    private static Blob blob(String text, Optional<String> manifestType) {
        return new Blob(new Digest(TestImages.digest(text.getBytes(StandardCharsets.UTF_8))), 1, manifestType);
    }

    private static Blob layer(String text) {
        return blob(text, Optional.empty());
    }

    /** Adds the newest archive. */
    private void upload(String file, String imageName, Blob... blobs) {
        Digest id = layer(file).digest();
        List<Image> images = List.of(new Image(List.of(imageName), id, List.of(), 1, false));
        archives.add(
                0,
                new CatalogItem(
                        id,
                        file,
                        1,
                        1,
                        Kind.IMAGE,
                        id,
                        Actor.SYSTEM,
                        FakeClusters.ALPHA,
                        Instant.EPOCH,
                        List.of(),
                        images,
                        0,
                        ""));
        synced.put(file, new HashMap<>());
        List.of(blobs).forEach(blob -> synced.get(file).put(blob.digest(), blob));
    }

    private String export() throws IOException {
        StringBuilder out = new StringBuilder();
        SiteInventory.write(archives, this, out);
        return out.toString();
    }

    private Inventory exportAndRead() throws IOException {
        Inventory inventory = new Inventory();
        inventory.read(new BufferedReader(new StringReader(export())));
        return inventory;
    }

    @Test
    void aSharedLayerIsListedOnceForTheNewestPackage() throws IOException {
        upload("shop-1.tar", ApplicationManifest.APPLICATIONS + "shop:1.0.0", layer("base"), layer("old"));
        upload("shop-2.tar", ApplicationManifest.APPLICATIONS + "shop:2.0.0", layer("base"));

        assertThat(exportAndRead().baseOf(layer("base").digest())).contains("shop 2.0.0");
        assertThat(exportAndRead().baseOf(layer("old").digest())).contains("shop 1.0.0");
        assertThat(export()).containsOnlyOnce("blob " + layer("base").digest());
        assertThat(exportAndRead().hasItem(layer("shop-1.tar").digest())).isTrue();
        assertThat(openStreams).isZero();
    }

    @Test
    void anotherArchiveIsNamedAfterItsFileAndItsManifestsAreOmitted() throws IOException {
        Blob manifest = blob("manifest", Optional.of("application/vnd.oci.image.manifest.v1+json"));
        upload("redis.tar", "docker.io/library/redis:7", layer("redis"), manifest);

        assertThat(exportAndRead().baseOf(layer("redis").digest())).contains("redis.tar");
        assertThat(exportAndRead().baseOf(manifest.digest())).isEmpty();
    }

    @Test
    void theLayersOfAnArchiveThatIsNotSyncedAreOmitted() throws IOException {
        upload("redis.tar", "docker.io/library/redis:7", layer("redis"));
        synced.clear();

        assertThat(exportAndRead().baseOf(layer("redis").digest())).isEmpty();
    }

    @Override
    public List<CatalogItem> archives() {
        return archives;
    }

    @Override
    public Map<Digest, Blob> blobs(CatalogItem archive) throws RefusedException {
        if (!synced.containsKey(archive.name())) {
            throw new RefusedException(Refusal.CONTENT_NOT_HERE, archive.name());
        }
        return synced.get(archive.name());
    }

    @Override
    public InputStream open(CatalogItem archive, Blob blob, long offset) {
        openStreams++;
        return new ByteArrayInputStream(new byte[1]) {
            @Override
            public void close() {
                openStreams--;
            }
        };
    }

    @Override
    public List<ImageSharing> sharing(CatalogItem archive) {
        return List.of();
    }
}
