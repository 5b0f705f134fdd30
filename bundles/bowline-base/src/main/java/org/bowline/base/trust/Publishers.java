package org.bowline.base.trust;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.bowline.api.RefusedException;
import org.bowline.base.hash.Sha256;
import org.bowline.base.release.Envelope;
import org.bowline.base.release.PublisherKey;
import org.bowline.base.trust.Verification.Status;

/**
 * A snapshot of the publisher keys that the operator installed on this host, as they apply to one kind of code.
 *
 * @param installed the keys for all kinds, sorted by name
 * @param allowed the id prefixes of the keys that the group's settings allow; an empty list allows all. The settings
 *     cannot add a key
 * @param problems one message for each file that could not be read as a key
 */
public record Publishers(CodeKind kind, List<Publisher> installed, List<String> allowed, List<String> problems) {
    private static final String SUFFIX = ".pem";
    private static final int SHORT_ID = 12; // hex digits

    public Publishers {
        installed = List.copyOf(installed);
        allowed = List.copyOf(allowed);
        problems = List.copyOf(problems);
    }

    /**
     * An installed key.
     *
     * @param name the name of the key file, without the extension
     * @param kind what the key was installed for
     */
    public record Publisher(String name, PublisherKey key, CodeKind kind) {
        public String id() {
            return key.id();
        }
    }

    /** Reads the keys in {@code etc/publishers}. A missing directory is treated as empty. */
    public static Publishers read(Path folder, CodeKind kind, List<String> allowed) {
        List<Publisher> installed = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        for (CodeKind each : CodeKind.values()) {
            Path directory = folder.resolve(each.directory());
            if (!Files.isDirectory(directory)) {
                continue;
            }
            try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*" + SUFFIX)) {
                for (Path file : files) {
                    String name = String.valueOf(file.getFileName());
                    String publisher = name.substring(0, name.length() - SUFFIX.length());
                    try {
                        installed.add(new Publisher(publisher, PublisherKey.read(file), each));
                    } catch (IOException e) {
                        problems.add(each.directory() + name + " is not an Ed25519 public key: " + e.getMessage());
                    }
                }
            } catch (IOException | DirectoryIteratorException e) {
                problems.add(directory + " cannot be read: " + e.getMessage());
            }
        }
        installed.sort(Comparator.comparing(Publisher::name));
        return new Publishers(kind, installed, allowed, problems);
    }

    /** Returns the publishers that are trusted for this kind. */
    public List<Publisher> all() {
        return installed.stream()
                .filter(one -> one.kind() == kind && isAllowed(one))
                .toList();
    }

    /** Returns the publishers that are installed for this kind, but that the group's settings exclude. */
    public List<Publisher> barred() {
        return installed.stream()
                .filter(one -> one.kind() == kind && !isAllowed(one))
                .toList();
    }

    private boolean isAllowed(Publisher publisher) {
        return allowed.isEmpty() || allowed.stream().anyMatch(publisher.id()::startsWith);
    }

    /** Checks the signatures in an envelope. The caller must check that its payload describes the code. */
    public Verification verify(Envelope envelope) {
        List<String> claimed = envelope.keys();
        if (claimed.isEmpty()) {
            return Verification.UNSIGNED;
        }
        if (!envelope.payloadType().equals(kind.payloadType())) {
            return Verification.invalid("The signature was not made for " + kind.plural());
        }
        for (Publisher signer : withKeys(installed, claimed)) {
            if (!envelope.signedBy(signer.key())) {
                return Verification.invalid("The signature of " + signer.name() + " is not valid");
            }
        }
        List<String> trusted =
                withKeys(all(), claimed).stream().map(Publisher::id).toList();
        return trusted.isEmpty() ? untrusted(claimed) : signedBy(trusted);
    }

    /** Returns the result for code whose signatures by these trusted keys have been verified. */
    public Verification signedBy(List<String> keys) {
        return new Verification(Status.TRUSTED, keys, "Signed by " + names(keys), "");
    }

    private Verification untrusted(List<String> keys) {
        List<String> verified = verifiable(keys);
        String signed = verified.isEmpty() ? "Claims to be signed by " + names(keys) : "Signed by " + names(verified);
        List<Publisher> excluded = withKeys(barred(), keys);
        if (!excluded.isEmpty()) {
            return new Verification(
                    Status.UNTRUSTED,
                    keys,
                    signed + ", which the \"Trusted publishers\" setting excludes",
                    "If you trust the publisher, add " + shortId(excluded.get(0).id()) + " to that setting");
        }
        return new Verification(
                Status.UNTRUSTED,
                keys,
                signed + ", which this host does not trust for " + kind.plural(),
                "If you trust the publisher, install their public key as " + kind.keyFile("NAME") + " on every host");
    }

    /** Returns those of the keys whose signatures {@link #verify} checks. Anyone can claim the others. */
    List<String> verifiable(List<String> keys) {
        return withKeys(installed, keys).stream().map(Publisher::id).toList();
    }

    /** Returns the publishers of these keys for a message. A key that is not installed is shown by its id. */
    String names(List<String> keys) {
        return keys.stream().map(this::name).distinct().collect(Collectors.joining(", "));
    }

    private String name(String key) {
        return withKeys(installed, List.of(key)).stream()
                .findFirst()
                .map(Publisher::name)
                .orElse("the key " + shortId(key));
    }

    private static String shortId(String key) {
        return key.substring(0, SHORT_ID);
    }

    private static List<Publisher> withKeys(List<Publisher> publishers, List<String> keys) {
        return publishers.stream().filter(one -> keys.contains(one.id())).toList();
    }

    /**
     * Returns the trusted publishers that signed a release. The list is never empty.
     *
     * @throws RefusedException {@code RELEASE_UNSIGNED}, {@code NO_PUBLISHER_KEY}, {@code PUBLISHER_UNKNOWN},
     *     {@code RELEASE_TAMPERED}
     */
    public List<Publisher> signers(Envelope release) throws RefusedException {
        Verification signature = verify(release);
        RefusedException.throwIf(TrustRule.releaseRefusal(this, signature));
        return withKeys(all(), signature.keys());
    }

    /** Returns a fingerprint that changes whenever the set of trusted keys changes. */
    public String fingerprint() {
        return Sha256.hex(all().stream()
                .map(Publisher::id)
                .sorted()
                .collect(Collectors.joining(","))
                .getBytes(StandardCharsets.US_ASCII));
    }
}
