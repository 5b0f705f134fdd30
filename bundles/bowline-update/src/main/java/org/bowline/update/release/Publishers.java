package org.bowline.update.release;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.base.hash.Sha256;
import org.bowline.base.release.Envelope;
import org.bowline.base.release.PublisherKey;

/**
 * A snapshot of the publisher keys that the operator installed on this host.
 *
 * @param all the trusted publishers, sorted by name
 * @param barred the installed publishers that the group's settings exclude
 * @param problems one message for each file that could not be read as a key
 */
public record Publishers(List<Publisher> all, List<Publisher> barred, List<String> problems) {
    private static final String SUFFIX = ".pem";

    public Publishers {
        all = List.copyOf(all);
        barred = List.copyOf(barred);
        problems = List.copyOf(problems);
    }

    /**
     * A publisher and its key.
     *
     * @param name the name of the key file, without the extension
     */
    public record Publisher(String name, PublisherKey key) {
        public String id() {
            return key.id();
        }
    }

    /** Reads the keys in a directory. A missing directory is treated as empty. */
    public static Publishers read(Path folder) {
        List<Publisher> all = new ArrayList<>();
        List<String> faults = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*" + SUFFIX)) {
            for (Path file : files) {
                String name = String.valueOf(file.getFileName());
                try {
                    all.add(new Publisher(name.substring(0, name.length() - SUFFIX.length()), PublisherKey.read(file)));
                } catch (IOException e) {
                    faults.add(name + " is not an Ed25519 public key: " + e.getMessage());
                }
            }
        } catch (NoSuchFileException | NotDirectoryException e) {
            return new Publishers(List.of(), List.of(), List.of());
        } catch (IOException | DirectoryIteratorException e) {
            faults.add(folder + " cannot be read: " + e.getMessage());
        }
        all.sort(Comparator.comparing(Publisher::name));
        return new Publishers(all, List.of(), faults);
    }

    /**
     * Returns a copy without the publishers that the group excludes. The group's settings cannot add a publisher.
     *
     * @param allowed the ID prefixes of the allowed keys; an empty list allows all
     */
    Publishers only(List<String> allowed) {
        if (allowed.isEmpty()) {
            return this;
        }
        Map<Boolean, List<Publisher>> partitions = all.stream()
                .collect(Collectors.partitioningBy(one -> allowed.stream().anyMatch(one.id()::startsWith)));
        return new Publishers(
                partitions.getOrDefault(true, List.of()), partitions.getOrDefault(false, List.of()), problems);
    }

    /**
     * Returns the trusted publishers that signed a release. The list is never empty.
     *
     * @throws RefusedException {@code RELEASE_UNSIGNED}, {@code NO_PUBLISHER_KEY}, {@code PUBLISHER_UNKNOWN},
     *     {@code RELEASE_TAMPERED}
     */
    List<Publisher> signers(Envelope envelope) throws RefusedException {
        List<String> keys = envelope.keys();
        if (keys.isEmpty()) {
            throw new RefusedException(Refusal.RELEASE_UNSIGNED, "The release has no signature");
        }
        if (all.isEmpty() && barred.isEmpty()) {
            throw new RefusedException(Refusal.NO_PUBLISHER_KEY, "No *.pem file in etc/publishers contains a key");
        }
        List<Publisher> signers =
                all.stream().filter(one -> keys.contains(one.id())).toList();
        for (Publisher signer : signers) {
            if (!envelope.signedBy(signer.key())) {
                throw new RefusedException(
                        Refusal.RELEASE_TAMPERED, "The signature of " + signer.name() + " is not valid");
            }
        }
        if (signers.isEmpty()) {
            throw new RefusedException(
                    Refusal.PUBLISHER_UNKNOWN,
                    barred.stream()
                            .filter(one -> keys.contains(one.id()))
                            .findFirst()
                            .map(one -> "The \"Trusted publishers\" setting excludes " + one.name())
                            .orElse("Signed with " + String.join(", ", keys)));
        }
        return signers;
    }

    /** Returns a fingerprint that changes whenever the set of trusted keys changes. */
    public String fingerprint() {
        return Sha256.hex(all.stream()
                .map(Publisher::id)
                .sorted()
                .collect(Collectors.joining(","))
                .getBytes(StandardCharsets.US_ASCII));
    }
}
