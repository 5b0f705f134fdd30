package org.bowline.update.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bowline.api.content.Digest;
import org.bowline.base.hash.Sha256;

/** The directories in which a host verifies and stages releases. */
final class ReleaseFixture {
    private final Map<Digest, byte[]> contents = new HashMap<>();
    private final Path base;
    private final ReleaseBuilder.Publisher publisher;
    private final ReleaseVerifier verifier;
    private final ReleaseStore releases;
    private final ReleaseInstallations homes;

    ReleaseFixture(Path base, ReleaseBuilder.Publisher publisher) throws IOException {
        this.base = base;
        this.publisher = publisher;
        publisher.install(base.resolve("publishers"), "acme");
        StagingFolder staging = new StagingFolder(base.resolve("tmp"));
        StoredBytes store = new StoredBytes(contents);
        homes = new ReleaseInstallations(base.resolve("releases"));
        verifier = new ReleaseVerifier(store, base.resolve("publishers"), staging, List::of);
        releases = new ReleaseStore(store, staging, base.resolve("update"), homes);
    }

    ReleaseInstallations homes() {
        return homes;
    }

    /** Writes one of the launcher's files. */
    void writeLauncherFile(String name, String line) throws IOException {
        Files.writeString(Files.createDirectories(base.resolve("releases")).resolve(name), line);
    }

    VerifiedRelease verify(ReleaseBuilder builder) throws IOException {
        return verify(builder.signed(publisher));
    }

    VerifiedRelease verify(byte[] release) throws IOException {
        return verifier.verify(store(release));
    }

    void stage(ReleaseBuilder builder) throws IOException {
        stage(builder, true);
    }

    void stage(ReleaseBuilder builder, boolean withHome) throws IOException {
        releases.stage(store(builder.signed(publisher)), verifier.refresh(), withHome);
    }

    void stage(byte[] release) throws IOException {
        releases.stage(store(release), verifier.refresh(), true);
    }

    /** Returns whether the release is completely staged and unmodified. */
    boolean ready(ReleaseBuilder builder) throws IOException {
        return releases.ready(store(builder.signed(publisher)), verifier.refresh(), true)
                .isPresent();
    }

    private Digest store(byte[] release) {
        Digest digest = new Digest(Digest.PREFIX + Sha256.hex(release));
        contents.put(digest, release);
        return digest;
    }
}
