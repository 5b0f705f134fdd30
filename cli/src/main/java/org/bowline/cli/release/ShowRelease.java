package org.bowline.cli.release;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.bowline.base.release.Envelope;
import org.bowline.base.release.PublisherKey;
import org.bowline.base.release.ReleaseManifest;
import org.bowline.cli.CliException;
import org.jspecify.annotations.Nullable;

/** {@code bowline show}. */
final class ShowRelease implements OfflineCommand {
    private static final String PEM = ".pem";
    private static final String VALID = ", valid: ";

    @Override
    public String help() {
        return """
        Usage: bowline show [--publishers DIR] RELEASE       (or: bowline inspect)
        Shows what a release brings and who says to have signed it, and verifies all digests.

          --publishers DIR   verifies the signatures too, with the keys in DIR/*.pem; a release
                             that none of them signed ends with code 5
        """;
    }

    @Override
    public void run(CommandLine line, PrintStream out) throws IOException {
        @Nullable Path publishers = null;
        @Nullable Path named = null;
        while (line.more()) {
            String argument = line.next();
            if (argument.equals("--publishers")) {
                publishers = line.path(line.value(argument));
            } else if (named == null) {
                named = line.input(argument);
            } else {
                throw line.wrong("one release at a time");
            }
        }
        ReleaseFile file = ReleaseFile.open(line.needed(named, "RELEASE"));
        head(file.manifest(), out);
        features(file.manifest(), out);
        files(file.manifest(), out);
        boolean trusted = signatures(file.envelope(), publishers, out);
        file.verify();
        out.println("All digests are right.");
        if (!trusted) {
            throw CliException.unfit(
                    "None of the publishers in " + publishers + " signed it",
                    "Sign it with bin/bowline sign, or name the folder with its publisher's key");
        }
    }

    private static void head(ReleaseManifest release, PrintStream out) {
        out.printf(
                "Release     %s %s, sequence %d%s%n",
                release.name(),
                release.version(),
                release.sequence(),
                release.older() ? ", may follow a later one" : "");
        if (release.bringsAgent()) {
            out.println("Product     " + release.product());
        }
        if (!release.wayBack()) {
            out.println("Way back    none: the version before cannot read what it writes");
        }
    }

    private static void features(ReleaseManifest release, PrintStream out) {
        for (ReleaseManifest.Feature feature : release.features()) {
            out.printf(
                    "Feature     %s %s%s%n",
                    feature.name(),
                    feature.version(),
                    feature.replaces().isEmpty() ? "" : ", takes the place of " + feature.replaces());
            for (ReleaseManifest.BundleFile bundle : feature.bundles()) {
                out.printf("  Bundle    %s %s%n", bundle.symbolicName(), bundle.version());
            }
        }
    }

    private static void files(ReleaseManifest release, PrintStream out) {
        out.printf("Files       %d, %d bytes%n", release.files().size(), release.size(file -> true));
        for (ReleaseManifest.Entry file : release.files()) {
            out.printf("  %s %10d %s%n", file.sha256(), file.size(), file.path());
        }
    }

    /** Whether a publisher signed it, or nobody asked. */
    private static boolean signatures(Envelope envelope, @Nullable Path publishers, PrintStream out)
            throws IOException {
        if (envelope.signatures().isEmpty()) {
            out.println("Signature   none");
        }
        Map<String, String> verdicts = publishers == null ? Map.of() : verdicts(envelope, publishers);
        String otherwise = publishers == null ? "" : ", no publisher of " + publishers;
        for (String key : envelope.keys()) {
            out.println("Signature   " + key + verdicts.getOrDefault(key, otherwise));
        }
        return publishers == null || verdicts.values().stream().anyMatch(verdict -> verdict.startsWith(VALID));
    }

    /** What the keys in that folder say of the signatures, by the keys' ids. */
    private static Map<String, String> verdicts(Envelope envelope, Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            throw CliException.notFound("There is no folder " + folder, "Name one with publishers' public keys");
        }
        Map<String, String> verdicts = new HashMap<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*" + PEM)) {
            for (Path file : files) {
                PublisherKey key = PublisherKey.read(file);
                String name = String.valueOf(file.getFileName()).replace(PEM, "");
                verdicts.put(key.id(), (envelope.signedBy(key) ? VALID : ", NOT valid: ") + name);
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        return verdicts;
    }
}
