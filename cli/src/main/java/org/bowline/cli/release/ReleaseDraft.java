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

/** Builds a release. The output is reproducible: the same input always produces the same bytes. */
public final class ReleaseDraft {
    private final FeatureRepository repository;
    private final long sequence;
    private boolean allowDowngrade;
    private boolean reversible = true;
    private String agentVersion = "";
    private final List<FeatureRepository.Part> parts = new ArrayList<>();
    private final Map<String, PackedFile> members = new TreeMap<>(); // by path

    /**
     * @param name the name shared by a series of releases
     * @param version the version of this release
     * @param sequence a number that increases with each release of the series
     */
    public ReleaseDraft(String name, String version, long sequence) throws CliException {
        try {
            repository = new FeatureRepository(
                    Names.name("the release", name), Names.version("the release's version", version));
        } catch (IllegalArgumentException e) {
            throw CliException.usage(String.valueOf(e.getMessage()), "Choose a different name or version");
        }
        this.sequence = sequence;
    }

    /** Allows the release to be installed over a newer one. */
    public ReleaseDraft allowDowngrade() {
        allowDowngrade = true;
        return this;
    }

    /**
     * Marks the release as irreversible, meaning that the previous version cannot read the data written by this
     * version.
     */
    public ReleaseDraft irreversible() {
        reversible = false;
        return this;
    }

    /** Adds a single-jar feature, whose name and version are taken from the jar. */
    public ReleaseDraft feature(Path jar) throws IOException {
        return feature("", "", "", List.of(jar));
    }

    /**
     * Adds a feature.
     *
     * @param name the feature name; if empty, it is derived from the first jar
     * @param version the feature version; if empty, the version of the first jar
     * @param replaces the feature that this one replaces; empty if none
     */
    public ReleaseDraft feature(String name, String version, String replaces, List<Path> jars) throws IOException {
        List<BundleJar> bundles = new ArrayList<>();
        for (Path jar : jars) {
            BundleJar bundle = BundleJar.read(jar);
            add(member(bundle));
            bundles.add(bundle);
        }
        if (bundles.isEmpty()) {
            throw CliException.usage("The feature " + name + " has no jar", "List its jars after --feature");
        }
        try {
            parts.add(FeatureRepository.Part.of(name, version, replaces, bundles));
        } catch (IllegalArgumentException e) {
            throw CliException.usage(String.valueOf(e.getMessage()), "Choose a different name or version");
        }
        return this;
    }

    /**
     * Includes a whole agent in the release.
     *
     * @param home a freshly unpacked installation directory
     */
    public ReleaseDraft addAgent(Path home) throws IOException {
        for (PackedFile member : InstallationDirectory.members(home)) {
            add(member);
        }
        agentVersion = InstallationDirectory.version(home);
        return this;
    }

    private static PackedFile member(BundleJar bundle) throws IOException {
        try {
            return PackedFile.of(bundle.path(), bundle.file());
        } catch (IllegalArgumentException e) {
            throw CliException.preconditionFailed(
                    bundle.file() + " cannot be included in a release: " + e.getMessage(),
                    "Shorten its name and version, or reduce its size");
        }
    }

    /** Adds a file. Two features may share a library, but only if the files are identical. */
    private void add(PackedFile member) throws CliException {
        PackedFile existing = members.putIfAbsent(member.entry().path(), member);
        if (existing != null && !existing.entry().equals(member.entry())) {
            throw CliException.preconditionFailed(
                    "Two different files would have the path " + member.entry().path(),
                    "Give one of the files a different version");
        }
    }

    /** Writes the release without a signature. */
    public void write(Path file) throws IOException {
        write(file, new Envelope(manifest().json(), List.of()));
    }

    /** Writes the release, signed with the given key. */
    public void write(Path file, SigningKey key) throws IOException {
        write(file, key.sign(new Envelope(manifest().json(), List.of())));
    }

    private ReleaseManifest manifest() throws CliException {
        if (parts.isEmpty() && agentVersion.isEmpty()) {
            throw CliException.usage("The release would be empty", "Specify at least one jar, or --agent-dir");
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
                    allowDowngrade,
                    reversible,
                    agentVersion,
                    parts.isEmpty() ? "" : repository.url(),
                    parts.stream().map(FeatureRepository.Part::signed).toList(),
                    members.values().stream().map(PackedFile::entry).toList());
        } catch (IllegalArgumentException e) {
            throw CliException.usage("The release would be invalid: " + e.getMessage(), "Correct the arguments");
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

    /** Writes the first archive entry, which is the only one that changes when a release is signed. */
    static void writeEnvelope(Envelope envelope, OutputStream out) throws IOException {
        byte[] json = envelope.json();
        if (json.length > Envelope.MAX_SIZE) {
            throw CliException.preconditionFailed(
                    "The manifest is too large: %d bytes, but the limit is %d"
                            .formatted(json.length, Envelope.MAX_SIZE),
                    "Split the contents into several releases");
        }
        out.write(TarHeader.of(ReleaseReader.ENVELOPE, json.length));
        out.write(json);
        out.write(new byte[TarHeader.padding(json.length)]);
    }
}
