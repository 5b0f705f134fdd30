package org.bowline.cli.release;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.base.release.Envelope;
import org.bowline.base.release.PublisherKey;
import org.bowline.base.release.ReleaseManifest;
import org.bowline.cli.CliException;
import org.bowline.cli.CommandLine;
import org.bowline.cli.OfflineCommand;
import org.bowline.cli.pack.PackageFile;
import org.bowline.cli.pack.ShowReceipts;
import org.bowline.site.file.ReceiptFile;
import org.jspecify.annotations.Nullable;

/** {@code bowline show}: prints the contents of a release, a package or receipts, and verifies it. */
final class ShowRelease implements OfflineCommand {
    private static final String PEM = ".pem";
    private static final String VALID = ", valid: ";

    @Override
    public String help() {
        return """
            Usage: bowline show [--publishers DIR] FILE...    (or: bowline inspect)
            Shows the contents and signatures of a release, an application package or a site package,
            and verifies the digests of its files. For a split package, specify the first part.
            For a Kubernetes bundle or a provider, shows the signatures and checks that they match the file.
            For a receipt, shows the state of its site. For several receipts, prints one table.

              --publishers DIR   Also verify the signatures against the keys in DIR/*.pem. Exits with code 5
                                 if none of these publishers signed the file.

            Examples:
              bowline show shop-1.0.0.tar
              bowline show receipts/*.receipt
              bowline show --publishers /etc/bowline/publishers hello.release
            """;
    }

    @Override
    public void run(CommandLine line, PrintStream out) throws IOException {
        @Nullable Path publishers = null;
        List<Path> files = new ArrayList<>();
        while (line.more()) {
            String argument = line.next();
            if (argument.equals("--publishers")) {
                publishers = line.path(line.value(argument));
            } else {
                files.add(line.input(argument));
            }
        }
        Path path = line.required(files.isEmpty() ? null : files.get(0), "FILE");
        if (!hasReceipt(files)) {
            if (files.size() > 1) {
                throw line.usageError("specify only one file, or several receipts");
            }
            show(path, publishers, out);
        } else if (publishers == null) {
            ShowReceipts.show(files, out);
        } else {
            throw line.usageError("a receipt is signed by a host, not by a publisher");
        }
    }

    private static boolean hasReceipt(List<Path> files) throws IOException {
        for (Path file : files) {
            if (ReceiptFile.isReceipt(file)) {
                return true;
            }
        }
        return false;
    }

    private static void show(Path path, @Nullable Path publishers, PrintStream out) throws IOException {
        Optional<ArchiveFile> archive = ArchiveFile.open(path);
        boolean trusted;
        if (archive.isPresent()) {
            Optional<Envelope> envelope = archive.get().envelope();
            if (envelope.isEmpty()) { // there is no digest to verify
                out.println("Signature   none");
                requireTrusted(publishers == null, path, publishers);
                return;
            }
            trusted = signatures(envelope.get(), publishers, out);
        } else if (PackageFile.isPackage(path)) {
            PackageFile file = new PackageFile(path);
            trusted = signatures(file.describe(out), publishers, out);
            file.verify();
        } else {
            ReleaseFile file = ReleaseFile.open(path);
            summary(file.manifest(), out);
            features(file.manifest(), out);
            files(file.manifest(), out);
            trusted = signatures(file.envelope(), publishers, out);
            file.verify();
        }
        out.println("All digests are valid.");
        requireTrusted(trusted, path, publishers);
    }

    private static void requireTrusted(boolean trusted, Path path, @Nullable Path publishers) throws CliException {
        if (!trusted) {
            throw CliException.preconditionFailed(
                    path + " is not signed by any publisher in " + publishers,
                    "Specify the directory with its publisher's key. If a signature is not valid, get a new copy");
        }
    }

    private static void summary(ReleaseManifest release, PrintStream out) {
        out.printf(
                "Release     %s %s, sequence %d%s%n",
                release.name(),
                release.version(),
                release.sequence(),
                release.older() ? ", may be installed over a newer release" : "");
        if (release.containsAgent()) {
            out.println("Agent       " + release.product());
        }
        if (!release.wayBack()) {
            out.println("Rollback    not possible: the previous version cannot read this version's data");
        }
    }

    private static void features(ReleaseManifest release, PrintStream out) {
        for (ReleaseManifest.Feature feature : release.features()) {
            out.printf(
                    "Feature     %s %s%s%n",
                    feature.name(),
                    feature.version(),
                    feature.replaces().isEmpty() ? "" : ", replaces " + feature.replaces());
            for (ReleaseManifest.BundleFile bundle : feature.bundles()) {
                out.printf("  Module    %s %s%n", bundle.symbolicName(), bundle.version());
            }
        }
    }

    private static void files(ReleaseManifest release, PrintStream out) {
        out.printf("Files       %d, %d bytes%n", release.files().size(), release.size(file -> true));
        for (ReleaseManifest.Entry file : release.files()) {
            out.printf("  %s %10d %s%n", file.sha256(), file.size(), file.path());
        }
    }

    /** Prints the signatures. Returns true if a known publisher signed the release, or if no publishers were given. */
    private static boolean signatures(Envelope envelope, @Nullable Path publishers, PrintStream out)
            throws IOException {
        if (envelope.signatures().isEmpty()) {
            out.println("Signature   none");
        }
        Map<String, String> verdicts = publishers == null ? Map.of() : verdicts(envelope, publishers);
        String fallback = publishers == null ? "" : ", no matching key in " + publishers;
        for (String key : envelope.keys()) {
            out.println("Signature   " + key + verdicts.getOrDefault(key, fallback));
        }
        return publishers == null || verdicts.values().stream().anyMatch(verdict -> verdict.startsWith(VALID));
    }

    /** Checks the signatures against the keys in the directory, and returns the results by key id. */
    private static Map<String, String> verdicts(Envelope envelope, Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            throw CliException.notFound(
                    "Directory not found: " + directory, "Specify a directory that contains publishers' public keys");
        }
        Map<String, String> verdicts = new HashMap<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*" + PEM)) {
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
