package org.bowline.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.bowline.testkit.TestImages;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Exports content as files on a follower, both through the setting and with {@code content:get}. The tests run in
 * order.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ContentFilesSlowIT {
    private static final String SETTING = "/config/bowline.files";

    @TempDir
    private static Path files;

    @AutoClose
    private static Site site;

    private static Agent leader;
    private static Agent follower;
    private static Path folder;

    @BeforeAll
    static void start() throws Exception {
        site = TestAgents.site("files");
        leader = site.start(TestAgents.agent("alpha"));
        Path root = Files.createDirectory(files.resolve("root"));
        folder = root.resolve("srv/bowline");
        follower = site.start(TestAgents.agent("beta").with("system: {apply: true, root: " + root + "}"));
        site.awaitReady();
        site.linkAll();
    }

    private static String upload(String name, String text) throws Exception {
        Path file = Files.writeString(files.resolve("upload"), text);
        assertThat(Shell.run(leader, "", "content:add", file.toString(), "--name", name)
                        .errors())
                .isEmpty();
        return TestImages.digest(Files.readAllBytes(file));
    }

    private static void set(String field, String... values) throws IOException {
        Rest.Response response = leader.rest().change(SETTING, "*", Map.of("values", Map.of(field, List.of(values))));
        assertThat(response.status()).as("%s", response.body()).isEqualTo(200);
    }

    /** Waits until the leader shows the host in the given state, with a reason that contains the text. */
    private static void awaitState(Agent host, String state, String reason) throws IOException {
        Site.await(host.name() + " is " + state + ": " + reason, Site.TIMEOUT, () -> {
            for (JsonNode row : leader.rest().get(SETTING).path("hosts")) {
                if (row.path("name").asString().equals(host.name())) {
                    return row.path("state").asString().equals(state)
                            && row.path("reason").asString().contains(reason);
                }
            }
            return false;
        });
    }

    private static void awaitFile(String name, String text) throws IOException {
        Site.await(name + " has " + text, Site.TIMEOUT, () -> {
            try {
                return Files.readString(folder.resolve(name)).equals(text);
            } catch (NoSuchFileException e) {
                return false;
            }
        });
    }

    @Test
    @Order(1)
    void selectedContentIsWrittenToFilesWhereAllowed() throws Exception {
        upload("maps/north.txt", "one");
        upload("other.txt", "other");

        Shell.Outcome set = Shell.run(leader, "", "setting:set", "bowline.files", "names=maps/", "mode=0640", "-y");

        assertThat(set.exitCode()).as(set.errors()).isZero();
        awaitState(leader, "kept", "system.apply is off");
        awaitState(follower, "applied", "");
        assertThat(folder.toFile().list()).containsExactly("maps");
        assertThat(folder.resolve("maps/north.txt")).hasContent("one");
        assertThat(Files.getPosixFilePermissions(folder.resolve("maps/north.txt")))
                .isEqualTo(PosixFilePermissions.fromString("rw-r-----"));
    }

    @Test
    @Order(2)
    void aFileIsUpdatedWhenItsContentChanges() throws Exception {
        String two = upload("maps/north.txt", "two");
        String south = upload("maps/south.txt", "south");
        awaitFile("maps/north.txt", "two");
        awaitFile("maps/south.txt", "south");

        leader.rest().delete("/content/" + two);
        leader.rest().delete("/content/" + south);

        awaitFile("maps/north.txt", "one");
        Site.await("south.txt is gone", Site.TIMEOUT, () -> !Files.exists(folder.resolve("maps/south.txt")));

        upload("maps/north.txt", "three");
        awaitFile("maps/north.txt", "three");
        upload("maps/north.txt", "one");
        awaitFile("maps/north.txt", "one");

        awaitState(follower, "applied", "");
        Files.move(folder, files.resolve("unmounted"));
        awaitFile("maps/north.txt", "one");
    }

    @Test
    @Order(3)
    void aWrongOwnerIsShownWithItsFix() throws Exception {
        set("owner", "no-such-user");

        awaitState(follower, "failed", "no user or group no-such-user. Create it, or choose another owner");
        assertThat(folder.resolve("maps/north.txt")).hasContent("one");

        set("owner");
        awaitState(follower, "applied", "");
    }

    @Test
    @Order(4)
    void aHostKilledWhileWritingLeavesNoPartialFile() throws Exception {
        Path large = RandomFile.write(files.resolve("large"), 32 << 20, new SplittableRandom(1));
        assertThat(Shell.run(leader, "", "content:add", large.toString(), "--name", "large.bin")
                        .exitCode())
                .isZero();
        assertThat(Shell.run(leader, "", "content:status", "--wait", "300").exitCode())
                .isZero();
        set("names", "maps/", "*.bin");
        Site.await(
                "the file is being written", Site.TIMEOUT, () -> folder.toFile().list().length > 1);

        follower.kill();
        Path copy = folder.resolve("large.bin");
        assertThat(Files.notExists(copy) || Files.mismatch(copy, large) < 0).isTrue();
        follower.start().awaitReady();

        Site.await("it is written", Site.TIMEOUT, () -> Files.exists(copy));
        awaitState(follower, "applied", "");
        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("maps", "large.bin");
        assertThat(Files.mismatch(copy, large)).isEqualTo(-1);
    }

    @Test
    @Order(5)
    void contentGetReturnsTheExactBytes() throws Exception {
        Path file = files.resolve("got");
        Path piped = files.resolve("piped");
        String get = "\"$0\"/bin/bowline --base \"$1\" content:get large.bin >\"$2\"";

        assertThat(Shell.run(follower, "", "content:get", "large.bin", "-o", file.toString())
                        .output())
                .startsWith("Wrote " + file);
        ExternalProgram.run(
                "sh", "-c", get, follower.home().toString(), follower.base().toString(), piped.toString());

        assertThat(Files.mismatch(file, files.resolve("large"))).isEqualTo(-1);
        assertThat(Files.mismatch(piped, file)).isEqualTo(-1);
    }

    @Test
    @Order(6)
    void clearingTheSettingDeletesOnlyFilesThatBowlineWrote() throws Exception {
        Files.writeString(folder.resolve("own.bin"), "mine");
        upload("own.bin", "theirs");
        awaitState(follower, "failed", "/srv/bowline/own.bin was not written by Bowline");

        set("names");

        awaitState(follower, "applied", "");
        assertThat(folder.toFile().list()).containsExactly("own.bin");
        assertThat(folder.resolve("own.bin")).hasContent("mine");
    }
}
