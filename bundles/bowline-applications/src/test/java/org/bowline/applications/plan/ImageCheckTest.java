package org.bowline.applications.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.applications.Fixtures.digest;
import static org.bowline.applications.TestContent.IMAGE;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.Reason;
import org.bowline.api.content.HostContentStatus;
import org.bowline.api.peers.HostResources;
import org.bowline.api.peers.Presence;
import org.bowline.api.plan.Plan;
import org.bowline.applications.Fixtures;
import org.bowline.applications.TestContent;
import org.bowline.applications.chart.ChartPackage;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.helm.Revision;
import org.bowline.applications.model.Action;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.state.ReleaseState;
import org.bowline.applications.values.Values;
import org.bowline.base.application.ApplicationManifest;
import org.bowline.base.json.Json;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Node;
import org.bowline.testkit.MemoryPresence;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImageCheckTest {
    private static final Node WORKER = new Node("b", Fixtures.HOST, "b", "", false, false, true);

    private final TestContent content = new TestContent();
    private final Presence presence = new MemoryPresence(new MemoryPresence.Board(), Fixtures.HOST, "boot");
    private final ImageCheck check = new ImageCheck(content, content.catalog(), presence);
    private ChartPackage signed;

    @BeforeEach
    void uploadASignedImage() {
        content.addImage(digest(1));
        var manifest = new ApplicationManifest(
                "shop", "1.0.0", digest(9), List.of(new ApplicationManifest.PackedImage(IMAGE, digest(1))));
        signed = new ChartPackage(
                digest(9),
                content.archives().get(0),
                digest(9),
                digest(9),
                "shop",
                "1.0.0",
                "",
                "",
                Optional.empty(),
                Optional.of(manifest));
    }

    @Test
    void aLaterUploadOfTheTagNeitherReplacesThePackedImageNorCountsAsSigned() throws IOException {
        content.addImage(digest(2));

        assertThat(check.resolve(signed, List.of(IMAGE, IMAGE + "@" + digest(2))))
                .isEqualTo(Map.of(IMAGE, digest(1)));
        assertThat(check.unsigned(signed, List.of(IMAGE + "@" + digest(2)))).containsExactly(IMAGE + "@" + digest(2));
    }

    @Test
    void theSignatureCoversAnImageOnlyIfItIsPinned() throws IOException {
        assertThat(check.unsigned(signed, List.of(IMAGE + "@" + digest(1)))).isEmpty();
        assertThat(check.unsigned(signed, List.of(IMAGE))).containsExactly(IMAGE + "@" + digest(1));
    }

    private Plan plan(Revision from, Node node) throws IOException {
        PlanBuilder plan = new PlanBuilder(Action.UPGRADE, new ReleaseState(Fixtures.NEW, List.of()), from);
        check.check(plan, List.of(IMAGE), List.of(node), Set.of());
        return plan.build("1.0.0", Values.NONE, Rendered.NONE);
    }

    @Test
    void anImageForAnotherPlatformIsMissing() throws IOException {
        content.addImage(digest(2), "linux/s390x");

        assertThat(plan(Revision.NONE, WORKER).refused()).map(Reason::code).contains("application-images-missing");
    }

    @Test
    void onlyNewImagesNeedSpaceAndOnlyOnNodesThatCanRunPods() throws IOException {
        presence.publish(HostResources.KEY, Json.bytes(new HostResources(1, 0, 1, 1, 1L << 40, 1)));
        Revision sameImage =
                Fixtures.revision("{kind: Pod, metadata: {name: web}, spec: {containers: [{image: '" + IMAGE + "'}]}}");
        Node lost = new Node("b", Fixtures.HOST, "b", "", true, false, true);
        Node tainted = new Node("b", Fixtures.HOST, "b", "", false, true, false);

        assertThat(plan(Revision.NONE, WORKER).refused())
                .map(Reason::code)
                .contains(ApplicationRefusals.DISK_FULL.code());
        assertThat(plan(sameImage, WORKER).refused()).isEmpty();
        assertThat(plan(Revision.NONE, lost).refused()).isEmpty();
        assertThat(plan(Revision.NONE, tainted).refused()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"SYNCED, 0", "SYNCING, 0", "NOT_SYNCED, 1"})
    void aNodeThatCannotGetAnImageCausesAWarning(HostContentStatus.State state, int warnings) throws IOException {
        content.statusByHost.put(Fixtures.HOST, Map.of(digest(1), new HostContentStatus(state, 0, 0, "", 0, "", "")));

        assertThat(plan(Revision.NONE, WORKER).warnings()).hasSize(warnings);
    }

    @Test
    void anArchiveWithoutAManifestAlsoKeepsItsOwnImage() throws IOException {
        ChartPackage plain = new ChartPackage(
                digest(9),
                signed.item(),
                digest(9),
                digest(9),
                "shop",
                "1.0.0",
                "",
                "",
                Optional.empty(),
                Optional.empty());
        content.addImage(digest(2));

        assertThat(check.resolve(plain, List.of(IMAGE))).isEqualTo(Map.of(IMAGE, digest(1)));
    }
}
