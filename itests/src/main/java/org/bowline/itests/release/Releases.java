package org.bowline.itests.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.bowline.cli.release.ReleaseDraft;
import org.bowline.cli.release.SigningKey;

/**
 * Makes signed releases out of a packed product: its own modules with another version or name, or with a fault put into
 * them.
 */
public final class Releases {
    /** The line of all releases that are made here. */
    public static final String LINE = "bowline";

    private final Path home;
    private final Path folder;
    private final SigningKey key;

    /**
     * With a new publisher.
     *
     * @param home the unpacked product
     * @param folder where the releases go; made if it is not there
     */
    public Releases(Path home, Path folder) {
        this(home, folder, SigningKey.generate());
    }

    /** With that publisher. */
    public Releases(Path home, Path folder, SigningKey key) {
        this.home = home;
        this.folder = folder;
        this.key = key;
    }

    /** The publisher's key. */
    public SigningKey key() {
        return key;
    }

    /** Installs the publisher's key as the operator of a host would. */
    public void trust(Path base) throws IOException {
        trust(base, "tests");
    }

    /** Installs it under that name. */
    public void trust(Path base, String name) throws IOException {
        Path publishers = Files.createDirectories(base.resolve("etc/publishers"));
        Files.writeString(publishers.resolve(name + ".pem"), key.publisher().pem());
    }

    /** The same module with that version: {@code next("bowline-content", "0.1.1", 2)}. */
    public Path next(String feature, String version, long sequence) throws IOException {
        return next(List.of(feature), version, sequence);
    }

    /** The same for several modules in one release. */
    public Path next(List<String> features, String version, long sequence) throws IOException {
        ReleaseDraft draft = draft(version, sequence);
        for (String feature : features) {
            List<Path> jars = jars(feature, copy -> copy.version(version));
            draft.feature(feature, version, "", jars);
        }
        return write(draft, version, sequence);
    }

    /**
     * A bundle of that symbolic name that takes the place of a module, and is a feature of that name too:
     * {@code swap("bowline-content", "acme-content", "1.0.0", 2)}.
     */
    public Path swap(String feature, String other, String version, long sequence) throws IOException {
        ReleaseDraft draft = draft(version, sequence);
        List<Path> jars = jars(feature, copy -> copy.version(version).symbolicName(other));
        draft.feature(other, version, feature, jars);
        return write(draft, version, sequence);
    }

    /**
     * The same module with that version, and something wrong with it.
     *
     * @param after what {@link Fault#DIES} waits before it dies; zero for the others
     */
    public Path bad(String feature, String version, long sequence, Fault fault, Duration after) throws IOException {
        ReleaseDraft draft = draft(version, sequence);
        List<Path> jars = jars(feature, copy -> copy.version(version).fault(fault, after.toMillis()));
        draft.feature(feature, version, "", jars);
        return write(draft, version, sequence);
    }

    /** The same module with that version, which nobody signed. */
    public Path unsigned(String feature, String version, long sequence) throws IOException {
        ReleaseDraft draft = draft(version, sequence);
        draft.feature(feature, version, "", jars(feature, copy -> copy.version(version)));
        Path file = file(version, sequence);
        draft.write(file);
        return file;
    }

    /** The same module with that version, and one byte of it changed since it was signed. */
    public Path tampered(String feature, String version, long sequence) throws IOException {
        Path file = next(feature, version, sequence);
        ForgedReleases.lastFile(file);
        return file;
    }

    /** The same module with that version, and a signed manifest that says something else of it. */
    public Path mislabelled(String feature, String version, long sequence, String from, String to) throws IOException {
        Path file = next(feature, version, sequence);
        ForgedReleases.manifest(file, from, to, key);
        return file;
    }

    /** Any other jars, as one feature of the first one's name. */
    public Path of(String version, long sequence, Path... jars) throws IOException {
        return write(draft(version, sequence).feature("", "", "", List.of(jars)), version, sequence);
    }

    /** The first release of a plug-in of one jar. */
    public Path plugin(String name, Path jar) throws IOException {
        Path file = Files.createDirectories(folder).resolve(name + ".release");
        new ReleaseDraft(name, "1.0.0", 1).feature(jar).write(file, key);
        return file;
    }

    /** A whole agent, to be started from a home of its own. */
    public Path agent(ProductCopy product, String version, long sequence) throws IOException {
        return write(draft(version, sequence).home(product.home()), version, sequence);
    }

    private interface Change {
        void of(JarCopy copy) throws IOException;
    }

    /** The module's own jar changed, its libraries as they are. */
    private List<Path> jars(String feature, Change change) throws IOException {
        List<Path> jars = new ArrayList<>(new ProductFeatures(home).jars(feature));
        JarCopy copy = new JarCopy(jars.get(0));
        change.of(copy);
        Path changed = Files.createTempFile(Files.createDirectories(folder), feature, ".jar");
        copy.write(changed);
        jars.set(0, changed);
        return jars;
    }

    private static ReleaseDraft draft(String version, long sequence) throws IOException {
        return new ReleaseDraft(LINE, version, sequence);
    }

    private Path write(ReleaseDraft draft, String version, long sequence) throws IOException {
        Path file = file(version, sequence);
        draft.write(file, key);
        return file;
    }

    private Path file(String version, long sequence) throws IOException {
        Files.createDirectories(folder);
        return folder.resolve(LINE + "-" + version + "-" + sequence + ".release");
    }
}
