package org.bowline.itests.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.bowline.itests.ExternalProgram;
import org.bowline.itests.RandomFile;

/**
 * A folder of small files to distribute.
 *
 * @param archive a tar archive of all the files
 */
record SmallFiles(Path folder, List<Payload> files, Payload archive) {
    /** The folder name, both on disk and in the archive. */
    static final String NAME = "files";

    private static final int SIZE = 10_000; // bytes per file

    /** Writes new random files and flushes them, so that the disk is idle during the run. */
    static SmallFiles random(Path parent, int count) throws IOException {
        Path folder = parent.resolve(NAME);
        Path archive = parent.resolve(NAME + ".tar");
        ExternalProgram.run("rm", "-rf", folder.toString());
        Files.createDirectory(folder);
        SplittableRandom random = new SplittableRandom();
        List<Payload> files = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            files.add(Payload.of(RandomFile.write(folder.resolve("file-" + i), SIZE, random)));
        }
        ExternalProgram.run("tar", "-C", parent.toString(), "-cf", archive.toString(), NAME);
        ExternalProgram.run("sync", "-f", archive.toString());
        return new SmallFiles(folder, files, Payload.of(archive));
    }

    /** Fails unless the directory contains a copy of each file. */
    void check(Path copy) throws IOException {
        for (Payload file : files) {
            Path copied = copy.resolve(file.file().getFileName());
            file.check(copied.toString(), Files.newInputStream(copied));
        }
    }
}
