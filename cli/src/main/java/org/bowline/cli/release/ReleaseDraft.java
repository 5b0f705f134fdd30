package org.bowline.cli.release;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.bowline.base.archive.TarHeader;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.release.Envelope;
import org.bowline.base.release.Names;
import org.bowline.base.release.ReleaseManifest;
import org.bowline.base.release.ReleaseReader;
import org.bowline.cli.CliException;

/** A release that is being put together. The same parts make the same bytes. */
public final class ReleaseDraft {
    private final FeatureRepository repository;
    private final long sequence;
    private boolean older;
    private boolean wayBack = true;
    private String product = "";
    private final List<FeatureRepository.Part> parts = new ArrayList<>();
    private final Map<String, PackedFile> members = new TreeMap<>(); // by path

    /**
     * @param name the line of releases
     * @param version of this one
     * @param sequence rises within the line
     */
    public ReleaseDraft(String name, String version, long sequence) throws CliException {
        try {
            repository = new FeatureRepository(
                    Names.name("the release", name), Names.version("the release's version", version));
        } catch (IllegalArgumentException e) {
            throw CliException.usage(e.getMessage(), "Choose another one");
        }
        this.sequence = sequence;
    }

    /** It may follow a later one. */
    public ReleaseDraft older() {
        older = true;
        return this;
    }

    /** The version before cannot read what this one writes. */
    public ReleaseDraft noWayBack() {
        wayBack = false;
        return this;
    }

    /** Adds a feature of one jar, both named and counted by the jar. */
    public ReleaseDraft feature(Path jar) throws IOException {
        return feature("", "", "", List.of(jar));
    }

    /**
     * Adds a feature.
     *
     * @param name empty: as the first jar says
     * @param version empty: that of the first jar
     * @param replaces the feature whose place it takes; empty if none
     */
    public ReleaseDraft feature(String name, String version, String replaces, List<Path> jars) throws IOException {
        List<BundleJar> bundles = new ArrayList<>();
        for (Path jar : jars) {
            BundleJar bundle = BundleJar.read(jar);
            add(member(bundle));
            bundles.add(bundle);
        }
        if (bundles.isEmpty()) {
            throw CliException.usage("The feature " + name + " has no jar", "Name its jars");
        }
        try {
            parts.add(FeatureRepository.Part.of(name, version, replaces, bundles));
        } catch (IllegalArgumentException e) {
            throw CliException.usage(e.getMessage(), "Choose another one");
        }
        return this;
    }

    /**
     * Makes it a release of the whole agent.
     *
     * @param home as it was unpacked
     */
    public ReleaseDraft home(Path home) throws IOException {
        for (PackedFile member : ProductHome.members(home)) {
            add(member);
        }
        product = ProductHome.version(home);
        return this;
    }

    private static PackedFile member(BundleJar bundle) throws IOException {
        try {
            return PackedFile.of(bundle.path(), bundle.file());
        } catch (IllegalArgumentException e) {
            throw CliException.unfit(
                    bundle.file() + " fits into no release: " + e.getMessage(),
                    "Shorten its name and version, or take something out of it");
        }
    }

    /** A library may belong to two features; then it is the same in both. */
    private void add(PackedFile member) throws CliException {
        PackedFile there = members.putIfAbsent(member.entry().path(), member);
        if (there != null && !there.entry().equals(member.entry())) {
            throw CliException.unfit(
                    "Two different files would be " + member.entry().path(), "Give one of them another version");
        }
    }

    /** Writes it unsigned. */
    public void write(Path file) throws IOException {
        write(file, new Envelope(manifest().json(), List.of()));
    }

    /** Writes it with that key's signature. */
    public void write(Path file, SigningKey key) throws IOException {
        write(file, key.sign(new Envelope(manifest().json(), List.of())));
    }

    private ReleaseManifest manifest() throws CliException {
        if (parts.isEmpty() && product.isEmpty()) {
            throw CliException.usage("A release of nothing", "Name jars, or a home");
        }
        try {
            if (!parts.isEmpty()) {
                members.put(repository.path(), PackedFile.of(repository.path(), repository.xml(parts)));
            }
            return new ReleaseManifest(
                    ReleaseManifest.FORMAT,
                    repository.name(),
                    repository.version(),
                    sequence,
                    older,
                    wayBack,
                    product,
                    parts.isEmpty() ? "" : repository.url(),
                    parts.stream().map(FeatureRepository.Part::signed).toList(),
                    members.values().stream().map(PackedFile::entry).toList());
        } catch (IllegalArgumentException e) {
            throw CliException.usage("This makes no release: " + e.getMessage(), "Change it");
        }
    }

    private void write(Path file, Envelope envelope) throws IOException {
        AtomicFiles.replace(file, out -> {
            writeEnvelope(envelope, out);
            for (PackedFile member : members.values()) {
                member.write(out);
            }
            out.write(new byte[2 * TarHeader.BLOCK]);
        });
    }

    /** The first member, which alone changes when a release is signed. */
    static void writeEnvelope(Envelope envelope, OutputStream out) throws IOException {
        byte[] json = envelope.json();
        if (json.length > Envelope.LARGEST) {
            throw CliException.unfit(
                    "The manifest is too large: %d bytes, at most %d".formatted(json.length, Envelope.LARGEST),
                    "Make several releases of it");
        }
        out.write(TarHeader.of(ReleaseReader.ENVELOPE, json.length));
        out.write(json);
        out.write(new byte[TarHeader.padding(json.length)]);
    }
}
