package org.bowline.cli.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.bowline.base.release.ProductDescriptor;
import org.bowline.base.release.ReleaseManifest;
import org.bowline.cli.CliException;

/** A whole agent, as its archive unpacks. */
final class ProductHome {
    private static final String FIX = "Name the folder of a freshly unpacked product";
    /** What a run leaves behind: the state of a host, which must not travel. */
    private static final List<String> STATE = List.of("data", "log", "run");

    private static final List<String> NEEDED =
            List.of("bin/bowline-agent", ReleaseManifest.START, ProductDescriptor.FILE);

    private ProductHome() {}

    /** The version of the product there. */
    static String version(Path home) throws IOException {
        try {
            return ProductDescriptor.read(home.resolve(ProductDescriptor.FILE)).version();
        } catch (IOException e) {
            throw CliException.unfit(e.getMessage(), FIX);
        }
    }

    /** All its files, sorted by path. */
    static List<PackedFile> members(Path home) throws IOException {
        if (!Files.isDirectory(home)) {
            throw CliException.notFound("There is no folder " + home, FIX);
        }
        for (String needed : NEEDED) {
            if (!Files.isRegularFile(home.resolve(needed))) {
                throw CliException.unfit(home + " is not the home of an agent: it has no " + needed, FIX);
            }
        }
        for (String state : STATE) {
            if (Files.exists(home.resolve(state))) {
                throw CliException.unfit("An agent has run in " + home + ": it has a folder " + state, FIX);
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
                throw CliException.unfit(file + " is a link, which no release can hold", FIX);
            }
            try {
                members.add(PackedFile.of(ReleaseManifest.HOME + home.relativize(file), file));
            } catch (IllegalArgumentException e) {
                throw CliException.unfit(e.getMessage(), FIX);
            }
        }
        return members;
    }
}
