package org.bowline.driver.kubernetes.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.driver.kubernetes.model.TestNodes.FIRST;

import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.ContentUser;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Image;
import org.bowline.api.content.Images;
import org.bowline.api.content.Kind;
import org.bowline.api.group.Commit;
import org.bowline.driver.kubernetes.model.TestCluster;
import org.bowline.driver.kubernetes.model.TestObjects;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.TestServices;
import org.junit.jupiter.api.Test;

class ImagesInUseTest {
    private static final String NAME = "example.com/app:1";
    private static final Digest DIGEST = new Digest("sha256:" + "a".repeat(64));
    private static final Image APP = new Image(List.of(NAME), DIGEST, List.of(), 1, false);
    private static final ContentUser.Needs PROTECTED =
            new ContentUser.Needs(Map.of(DIGEST, "pods in the namespace default"), List.of());

    private final MemoryGroup group = new TestCluster().group;
    private final List<CatalogItem> archives = new ArrayList<>();
    private final Images images = TestServices.proxy(
            Images.class,
            (self, method, arguments) -> method.getName().equals("find")
                    ? Optional.of(APP).filter(image -> !archives.isEmpty() && NAME.equals(arguments[0]))
                    : List.copyOf(archives));
    private final ImagesInUse imagesInUse = new ImagesInUse(group, images);

    ImagesInUseTest() throws IOException {
        Cluster cluster = new TestCluster().stored();
        group.commit(Commit.of(
                Actor.SYSTEM, group.slice(Cluster.SLICE, Cluster.class).put(Cluster.KEY, cluster)));
    }

    private void upload() {
        archives.add(new CatalogItem(
                DIGEST,
                "app.tar",
                1,
                1,
                Kind.IMAGE,
                DIGEST,
                Actor.SYSTEM,
                FIRST.host(),
                Instant.EPOCH,
                List.of(),
                List.of(APP),
                0,
                ""));
    }

    @Test
    void anImageThatIsUploadedAfterItsPodIsProtected() throws IOException {
        ClusterState state = ClusterState.of(TestObjects.pod("web", FIRST, NAME));
        imagesInUse.update(TestCluster.ID, state);

        upload();
        imagesInUse.update(TestCluster.ID, state);

        assertThat(imagesInUse.needs()).isEqualTo(PROTECTED);
    }

    @Test
    void theImageOfADebugContainerIsProtected() throws IOException {
        upload();
        Pod pod = TestObjects.pod("web", FIRST, "unknown")
                .edit()
                .editSpec()
                .addNewEphemeralContainer()
                .withImage(NAME)
                .endEphemeralContainer()
                .endSpec()
                .build();

        imagesInUse.update(TestCluster.ID, ClusterState.of(pod));

        assertThat(imagesInUse.needs()).isEqualTo(PROTECTED);
    }
}
