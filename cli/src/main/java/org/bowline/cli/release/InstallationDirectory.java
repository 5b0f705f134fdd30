package org.bowline.cli.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.bowline.base.release.AgentDescriptor;
import org.bowline.base.release.ReleaseManifest;
import org.bowline.cli.CliException;

/** The installation directory of an agent, as unpacked from its archive. */
final class InstallationDirectory {
    private static final String FIX = "Specify a freshly unpacked installation directory";
    /** The directories that a running agent creates. They hold a host's state, which must not end up in a release. */
    private static final List<String> STATE = List.of("data", "log", "run");

    private static final List<String> REQUIRED_FILES =
            List.of("bin/bowline-agent", ReleaseManifest.START, AgentDescriptor.FILE);

    private InstallationDirectory() {}

    /** Returns the version of the agent in the directory. */
    static String version(Path home) throws IOException {
        try {
            return AgentDescriptor.read(home.resolve(AgentDescriptor.FILE)).version();
        } catch (IOException e) {
            throw CliException.preconditionFailed(String.valueOf(e.getMessage()), FIX);
        }
    }

    /** Returns all files in the directory, sorted by path. */
    static List<PackedFile> members(Path home) throws IOException {
        if (!Files.isDirectory(home)) {
            throw CliException.notFound("Directory not found: " + home, FIX);
        }
        for (String required : REQUIRED_FILES) {
            if (!Files.isRegularFile(home.resolve(required))) {
                throw CliException.preconditionFailed(
                        home + " is not an installation directory: it has no " + required, FIX);
            }
        }
        for (String state : STATE) {
            if (Files.exists(home.resolve(state))) {
                throw CliException.preconditionFailed(
                        "An agent has already run in " + home + ": it contains the directory " + state, FIX);
            }
        }
        List<Path> files;
        try (Stream<Path> tree = Files.walk(home)) {
            files = tree.filter(path -> !Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS))
                    .sorted()
                    .toList();
        }
        List<PackedFile> members = new ArrayList<>();
        for (Path file : files) {
            if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                throw CliException.preconditionFailed(file + " is a link, and releases cannot contain links", FIX);
            }
            try {
                members.add(PackedFile.of(ReleaseManifest.AGENT_PREFIX + home.relativize(file), file));
            } catch (IllegalArgumentException e) {
                throw CliException.preconditionFailed(String.valueOf(e.getMessage()), FIX);
            }
        }
        return members;
    }
}
