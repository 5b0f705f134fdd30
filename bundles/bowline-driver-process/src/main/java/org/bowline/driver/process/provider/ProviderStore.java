package org.bowline.driver.process.provider;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.Optional;
import org.bowline.api.DisplayName;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.ContentStore;
import org.bowline.api.content.Digest;
import org.bowline.base.archive.TarReader;
import org.bowline.base.archive.TarReader.Member;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.hash.Sha256;
import org.bowline.base.process.FileTree;

/** Reads provider archives from the content store and unpacks them so that they can be run. */
public final class ProviderStore {
    /** The name of the manifest, which must be the first entry in the archive. */
    static final String MANIFEST = "provider.yaml";

    private static final int MAX_DETAIL = 1000; // characters; errors can quote arbitrarily long keys
    private static final long RESERVE = 16 << 20; // bytes

    private final ContentStore store;
    private final Path folder;
    private Optional<Unpacked> last = Optional.empty();

    /** @param folder a directory for the exclusive use of this store */
    public ProviderStore(ContentStore store, Path folder) {
        this.store = store;
        this.folder = folder;
    }

    /**
     * An unpacked provider.
     *
     * @param files the directory that contains its files
     */
    public record Unpacked(Digest content, Provider provider, Path files) {}

    static RefusedException invalid(String detail) {
        return new RefusedException(
                Refusal.PROVIDER_INVALID,
                detail.length() > MAX_DETAIL ? DisplayName.sanitise(detail, MAX_DETAIL) : detail);
    }

    private static TarReader archive(InputStream in) {
        return new TarReader(in, problem -> invalid("The archive " + problem));
    }

    /**
     * Reads a provider and validates every entry in its archive.
     *
     * @throws RefusedException {@code PROVIDER_INVALID}, {@code CONTENT_NOT_HERE}
     */
    public Provider read(Digest content) throws IOException {
        try (InputStream in = store.open(content, 0)) {
            return store.parse(content, () -> read(in));
        } catch (IOException e) {
            if (e instanceof RefusedException || store.size(content).isPresent()) {
                throw e;
            }
            throw new RefusedException(Refusal.CONTENT_NOT_HERE, "The provider was removed while it was being read", e);
        }
    }

    /** Reads a provider's entire archive. The caller must close the stream. */
    static Provider read(InputStream in) throws IOException {
        TarReader archive = archive(in);
        Provider provider = ProviderYaml.parse(manifest(archive));
        while (archive.next().isPresent()) {
            archive.skip();
        }
        return provider;
    }

    private Provider parse(Digest content, byte[] yaml) throws IOException {
        return store.parse(content, () -> ProviderYaml.parse(yaml));
    }

    /** Reads only the provider.yaml file. Returns empty if the provider is neither unpacked nor in the store. */
    public Optional<Provider> find(Digest content) throws IOException {
        if (store.size(content).isEmpty()) {
            Path unpacked = folder.resolve(content.hex()).resolve(MANIFEST);
            return Files.exists(unpacked)
                    ? Optional.of(parse(content, Files.readAllBytes(unpacked)))
                    : Optional.empty();
        }
        try (InputStream in = store.open(content, 0)) {
            return Optional.of(parse(content, manifest(archive(in))));
        }
    }

    /** Returns the unpacked provider, unpacking it on first use. */
    public synchronized Unpacked unpacked(Digest content) throws IOException {
        if (last.filter(one -> one.content().equals(content)).isEmpty()) {
            Path files = folder.resolve(content.hex());
            if (!Files.isDirectory(files)) {
                read(content); // validate before writing anything
                unpack(content, files);
            }
            byte[] manifest = Files.readAllBytes(files.resolve(MANIFEST));
            last = Optional.of(new Unpacked(content, parse(content, manifest), files));
        }
        return last.get();
    }

    /** Deletes all other unpacked providers. */
    public synchronized void keepOnly(Unpacked current) throws IOException {
        last = Optional.of(current);
        FileTree.keepOnly(current.files());
    }

    /** Deletes all unpacked providers. */
    public synchronized void clear() throws IOException {
        last = Optional.empty();
        FileTree.delete(folder);
    }

    private static byte[] manifest(TarReader archive) throws IOException {
        Optional<Member> first = archive.next();
        if (first.filter(member -> member.path().equals(MANIFEST) && !member.directory())
                .isEmpty()) {
            throw invalid("The archive does not begin with " + MANIFEST);
        }
        if (first.get().size() > ProviderYaml.MAX_BYTES) {
            throw invalid("The archive's %s is larger than %d KiB".formatted(MANIFEST, ProviderYaml.MAX_BYTES >> 10));
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        archive.copy(bytes);
        return bytes.toByteArray();
    }

    /** Unpacks into a temporary directory and then renames it, so that a power cut cannot leave a partial provider. */
    private void unpack(Digest content, Path files) throws IOException {
        Path unfinished = FileTree.stage(files);
        requireSpace(store.size(content).orElse(0L));
        MessageDigest hash = Sha256.digest();
        try (InputStream in = new DigestInputStream(store.open(content, 0), hash)) {
            TarReader archive = archive(in);
            Files.write(unfinished.resolve(MANIFEST), manifest(archive));
            Optional<Member> member = archive.next();
            while (member.isPresent()) {
                write(archive, member.get(), unfinished.resolve(member.get().path()));
                member = archive.next();
            }
            in.transferTo(OutputStream.nullOutputStream());
        }
        if (!Sha256.hex(hash).equals(content.hex())) {
            throw new IOException("the stored content does not match its digest " + content);
        }
        AtomicFiles.force(unfinished.resolve(MANIFEST));
        AtomicFiles.force(unfinished);
        AtomicFiles.move(unfinished, files);
    }

    private void requireSpace(long bytes) throws IOException {
        long free = Files.getFileStore(folder).getUsableSpace();
        if (free < bytes + RESERVE) {
            throw new IOException("the provider needs %d MB of disk space, but only %d MB are free"
                    .formatted((bytes + RESERVE) >> 20, free >> 20));
        }
    }

    private static void write(TarReader archive, Member member, Path target) throws IOException {
        if (member.directory()) {
            Files.createDirectories(target);
            return;
        }
        Files.createDirectories(target.getParent());
        try (OutputStream out = Files.newOutputStream(target, StandardOpenOption.CREATE_NEW)) {
            archive.copy(out);
        }
        Files.setPosixFilePermissions(
                target, PosixFilePermissions.fromString(member.executable() ? "rwx------" : "rw-------"));
        AtomicFiles.force(target);
    }
}
