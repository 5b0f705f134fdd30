package org.bowline.itests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.bowline.base.application.PackageHeader;
import org.bowline.base.application.PackageHeader.Blob;
import org.bowline.base.application.SiteManifest;
import org.bowline.base.archive.TarHeader;
import org.bowline.itests.ExternalProgram;
import org.bowline.itests.Rest;
import org.bowline.itests.Site;
import org.bowline.itests.TestAgents;
import org.bowline.itests.release.Releases;
import org.bowline.itests.release.Rollouts;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Three linked hosts get the site module, are set up from the example site file, and receive its later versions. */
class SitePackageLongIT extends ApplicationScenario {
    private static final String FEATURE = "bowline-site";
    private static final int INVALID = 2;

    private Releases releases;
    private ExampleSite example;
    private Map<String, String> variables;
    private Path first;

    @BeforeAll
    void startWithoutTheModule() throws IOException {
        Path files = TestAgents.fresh("site-package");
        releases = new Releases(TestAgents.home(), files);
        site = new KubernetesSite(TestAgents.homeWithout(files, FEATURE));
        site.beforeFirstStart(agent -> releases.trust(agent.base()));
        site.beforeFirstStart(ExampleSite::trustPublisher);
        site.startLinked(3, "");
        example = new ExampleSite(site);
        example.edit(ExampleSite.bundleName(Inputs.VERSION), example.link(Inputs.bundle(Inputs.PREVIOUS_VERSION)));
        variables = example.prepareVariables();
    }

    private String apply(int exitCode, Object file, String options) throws Exception {
        return shell(exitCode, ("site:apply -y " + file + " " + options).strip());
    }

    private String withVariables() {
        return variables.entrySet().stream().map(one -> "--set " + one).collect(Collectors.joining(" "));
    }

    /** Everything that a step would change. */
    private List<String> revisions() throws IOException {
        return List.of(
                rest().get("/applications").findValuesAsString("revision").toString(),
                rest().get("/config").findValuesAsString("revision").toString(),
                rest().get("/cluster").path("cluster").path("content").toString(),
                rest().get("/updates").path("history").toString());
    }

    @Test
    @Order(1)
    void theModuleIsDeployedWithoutARestartOfTheAgents() throws Exception {
        assertThat(rest().send("GET", "/site/packages", BodyPublishers.noBody()).status())
                .isEqualTo(404);
        long pid = site.pid(edge(1));

        new Rollouts(edge(1), Site.TIMEOUT).all(releases.next(FEATURE, "0.1.1", 2));

        eventually(() -> assertThat(rest().get("/site/packages").path("items")).isEmpty());
        assertThat(site.pid(edge(1))).isEqualTo(pid);
    }

    @Test
    @Order(2)
    void oneUploadAndOneConfirmationSetUpTheSite() throws Exception {
        first = example.pack("ferry-1.site.tar");
        assertThat(apply(INVALID, first, "")).contains("virtualIp needs a value");
        assertThat(rest().get("/cluster").hasNonNull("cluster")).isFalse();

        assertThat(apply(REFUSED, first, withVariables())).contains("Needs consent (unsigned): Kubernetes");
        apply(0, first, withVariables() + " --accept unsigned");

        site.fetchKubeconfig();
        // The older bundle has no Traefik, so HTTPS is checked after the upgrade.
        assertThat(rest().get("/applications").findValuesAsString("name")).contains("guestbook", "logbook");
        assertThat(site.on(edge(1), "ls " + ExampleSite.DISK)).containsPattern("-000001-[\\d-]+\\.tar\\.gz\\.age");
        guestbook("the first entry");
    }

    @Test
    @Order(3)
    void applyingItAgainOrApplyingAnExportChangesNothing() throws Exception {
        List<String> before = revisions();
        Path exported = example.file().resolveSibling("exported.yaml");
        shell(0, "site:export -o " + exported);
        assertThat(Files.readString(exported)).contains("version: 2", "logbook").doesNotContain("password");
        for (JsonNode item : rest().get("/content").path("items")) {
            if (item.path("kind").asString().equals("agent")) {
                shell(
                        0,
                        "content:get %s -o %s"
                                .formatted(
                                        item.path("digest").asString(),
                                        exported.resolveSibling(
                                                item.path("name").asString())));
            }
        }
        Path packed = exported.resolveSibling("exported.tar");
        example.run(
                "pack",
                exported.toString(),
                "--helm=" + Inputs.program("helm"),
                "--have=" + example.receipt(),
                "-o",
                packed.toString());

        assertThat(apply(0, "ferry:1", "")).contains("already matches");
        assertThat(shell(0, "site:apply --dry-run " + packed)).contains("already matches");

        assertThat(revisions()).isEqualTo(before);
        shell(0, "content:remove -y ferry-2.site.tar");
    }

    @Test
    @Order(4)
    void aLocalChangeIsShownBeforeItIsOverwritten() throws Exception {
        shell(0, "app:configure logbook --set replicas=3 -y");

        assertThat(apply(REFUSED, "ferry:1", "")).contains("Local change of logbook: replicas is 3");
        assertThat(status("logbook").path("desired").asInt()).isEqualTo(4);

        assertThat(apply(0, "ferry:1", "--accept overwrite --no-wait")).contains("Started");
        assertThat(apply(REFUSED, "ferry:1", "--accept overwrite")).contains("Another site package");
        eventually(() -> assertThat(rest().get("/site/apply").at("/last/result").asString())
                .isEqualTo("completed"));
        assertThat(status("logbook").path("desired").asInt()).isEqualTo(3);
    }

    @Test
    @Order(5)
    void tooFewHostsAndASkippedVersionAreRefusedBeforeAnyStep() throws Exception {
        List<String> before = revisions();
        String original = Files.readString(example.file());
        example.edit("version: 1", "version: 7");
        example.edit("title: Log", "title: Never");
        example.edit("controlPlane: 3", "controlPlane: 5");
        assertThat(apply(REFUSED, example.pack("five.tar", "--have=" + first), ""))
                .contains("5 control-plane nodes");

        example.edit("controlPlane: 5", "controlPlane: 3");
        example.edit("version: 7", "version: 8");
        Path later = example.file().resolveSibling("later.tar");
        ExternalProgram.run(
                "sh",
                "-c",
                "(head -c 1024 $0 | sed 's/\"%s\"/\"1.35.0\"/'; tail -c +1025 $0) >$1".formatted(Inputs.VERSION),
                Inputs.bundle(Inputs.VERSION).toString(),
                later.toString());
        example.edit(ExampleSite.bundleName(Inputs.PREVIOUS_VERSION), "later.tar");
        String pack = "pack %s --helm=%s --have=%s -o %s.site"
                .formatted(example.file(), Inputs.program("helm"), example.receipt(), later);
        assertThat(shell(REFUSED, pack)).contains("only to the next minor version");
        assertThat(apply(REFUSED, example.pack("skip.tar", "--have=" + first), "--accept unsigned"))
                .contains("cannot skip a minor version");

        assertThat(revisions()).isEqualTo(before);
        Files.writeString(example.file(), original);
    }

    @Test
    @Order(6)
    void aSecondFileUpgradesAModuleKubernetesAndAnApplicationUnderLoad() throws Exception {
        String module = example.link(releases.next("bowline-applications", "0.1.2", 3));
        example.edit("version: 1", "version: 2\nreleases: [" + module + "]");
        example.edit(ExampleSite.bundleName(Inputs.PREVIOUS_VERSION), ExampleSite.bundleName(Inputs.VERSION));
        example.edit("guestbook-1.0.0.tar", example.link(Inputs.application("guestbook-1.1.0.tar")));
        Path second = example.pack("ferry-2.tar", "--have=" + example.receipt());
        shell(0, "content:add " + second);

        whileServing(() -> {
            apply(0, "ferry:2", "--accept unsigned --no-wait");
            Site.await(
                    "the package is applied",
                    Duration.ofMinutes(30),
                    () -> !lastResult().equals("running"));
        });

        assertThat(lastResult()).as("%s", rest().get("/site/apply")).isEqualTo("completed");
        awaitVersion(Inputs.VERSION);
        assertThat(rest().get("/updates").at("/wanted/bowline-applications").asString())
                .isEqualTo("0.1.2");
        eventually(() -> assertThat(example.overHttps("guestbook")).contains("Thank you for visiting"));
        assertThat(guestbook("")).contains("the first entry");
    }

    /** The route is missing while the module restarts. */
    private String lastResult() throws IOException {
        Rest.Response response = rest().send("GET", "/site/apply", BodyPublishers.noBody());
        return response.body().at("/last/result").asString("running");
    }

    @Test
    @Order(7)
    void aChangedLineOfHtmlNeedsLessThanAMegabyte() throws Exception {
        shell(0, "app:rollback guestbook -y"); // so that the site lacks the new page again
        eventually(() -> shell(0, "content:remove -y guestbook-1.1.0.tar")); // once its pods have terminated
        example.edit("version: 2", "version: 3");
        Path third = example.pack("ferry-3.tar", "--have=" + example.receipt());
        System.out.println("The third package has " + Files.size(third) + " bytes");

        assertThat(Files.size(third)).isLessThan(1_000_000);
        assertThat(apply(0, third, "--accept overwrite")).contains("the version is guestbook 1.0.0");

        assertThat(example.overHttps("guestbook")).contains("Thank you for visiting");
        assertThat(apply(REFUSED, "ferry:2", "")).contains("ferry 3 has been applied");
    }

    @Test
    @Order(8)
    void aFailedStepIsRolledBackAndStopsTheLaterOnes() throws Exception {
        example.edit("version: 3", "version: 4");
        example.edit(
                "guestbook-1.1.0.tar",
                example.link(Inputs.application("guestbook-1.2.0.tar")) + "\n    timeoutSeconds: 30");
        example.edit("title: Log", "title: Never");
        Path fourth = example.pack("ferry-4.tar", "--have=" + example.receipt());

        whileServing(() -> assertThat(apply(REFUSED, fourth, "")).contains("Upgrade guestbook", "Rolled back"));

        assertThat(example.overHttps("logbook")).doesNotContain("Never");
        assertThat(guestbook("")).contains("the first entry");
        String receipt = example.run("show", example.receipt().toString());
        assertThat(receipt)
                .contains("ferry 4: failed", "Completed   ferry 3", "guestbook 1.1.0", Inputs.VERSION, "min ago");
    }

    @Test
    @Order(9)
    void aChartWithoutAPackageIsRefusedBecauseNoSignatureCoversItsImages() throws Exception {
        site.upload(Inputs.busybox());
        Path directory = example.file().getParent();
        site.helm(
                "package",
                Inputs.checkout("examples/charts/hello").toString(),
                "--version=1.0.0",
                "-d",
                directory.toString());
        Path handMade =
                Files.write(directory.resolve("bare.tar"), sitePackageWith(directory.resolve("hello-1.0.0.tgz")));
        List<String> before = revisions();

        assertThat(apply(INVALID, handMade, "--accept unsigned")).contains("not in an application package");

        assertThat(revisions()).isEqualTo(before);
    }

    /** Returns what bowline pack refuses to write: a site package whose application is only a chart. */
    private static byte[] sitePackageWith(Path chart) throws IOException {
        byte[] content = Files.readAllBytes(chart);
        Blob blob = Blob.of(SiteManifest.PART_TYPE, content);
        String definition = """
                {"name": "ferry", "version": 9, "applications": [{"name": "hello", "package": "%s"}]}
                """.formatted(blob.digest().value());
        var part = new SiteManifest.Part(chart.getFileName().toString(), blob.digest());
        var manifest = new SiteManifest("ferry", 9, definition, List.of(part), List.of());

        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(
                new PackageHeader(manifest.toEnvelope(), new PackageHeader.Contents(List.of(blob), List.of())).toTar());
        out.write(TarHeader.of(blob.path(), content.length));
        out.write(content);
        out.write(new byte[TarHeader.padding(content.length) + 2 * TarHeader.BLOCK]);
        return out.toByteArray();
    }
}
