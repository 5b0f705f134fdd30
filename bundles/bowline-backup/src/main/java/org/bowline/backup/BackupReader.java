package org.bowline.backup;

import java.io.Closeable;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.identity.HostId;
import org.bowline.base.archive.TarReader;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.json.Json;

/** One backup while it is read. Whatever is wrong with it is refused as {@code BACKUP_INVALID}. One thread. */
final class BackupReader implements Closeable {
    private static final int BUFFER = 64 << 10; // bytes
    private static final int LONGEST_MANIFEST = 64 << 10; // bytes

    private final GZIPInputStream gzip;
    private final TarReader tar;

    private interface Step<T> {
        T run() throws IOException;
    }

    /** @param in stays open */
    BackupReader(InputStream in) throws IOException {
        gzip = reading(() -> new GZIPInputStream(
                new FilterInputStream(in) {
                    @Override
                    public void close() {}
                },
                BUFFER));
        tar = new TarReader(gzip, wrong -> invalid("It " + wrong), BackupPaths::isAllowed).ofAnyLength();
    }

    private static RefusedException invalid(String detail) {
        return new RefusedException(Refusal.BACKUP_INVALID, detail);
    }

    private static <T> T reading(Step<T> step) throws IOException {
        try {
            return step.run();
        } catch (EOFException e) {
            throw new RefusedException(Refusal.BACKUP_INVALID, "It ends too early", e);
        } catch (ZipException e) {
            throw new RefusedException(Refusal.BACKUP_INVALID, "It is damaged, or no .tar.gz", e);
        }
    }

    /** Reads the first file. */
    BackupManifest manifest() throws IOException {
        reading(tar::next)
                .filter(first -> first.path().equals(BackupManifest.FILE) && first.size() <= LONGEST_MANIFEST)
                .orElseThrow(() -> invalid("It does not begin with " + BackupManifest.FILE));
        byte[] json = reading(() -> tar.content().readAllBytes());
        BackupManifest manifest = Json.parse(new String(json, StandardCharsets.UTF_8), BackupManifest.class)
                .orElseThrow(() -> invalid("Its " + BackupManifest.FILE + " cannot be read"));
        if (manifest.format() != BackupManifest.FORMAT) {
            throw invalid("It was made by Bowline " + manifest.version() + "; install that version first");
        }
        return manifest;
    }

    /** Unpacks the other files into an empty folder. They are on the disk when this returns. */
    void unpack(Path folder, HostId host) throws IOException {
        for (var next = reading(tar::next); next.isPresent(); next = reading(tar::next)) {
            if (!next.get().folder()) {
                unpack(next.get().path(), folder);
            }
        }
        for (String path : BackupPaths.REQUIRED) {
            if (!Files.isRegularFile(folder.resolve(path))) {
                throw invalid("It has no " + path);
            }
        }
        requireKey(folder.resolve(BackupPaths.KEY), host);
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path path : (Iterable<Path>) all::iterator) {
                AtomicFiles.force(path);
            }
        }
    }

    private static void requireKey(Path file, HostId host) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            if (!host.equals(HostId.of(CertificateFactory.getInstance("X.509")
                    .generateCertificate(in)
                    .getPublicKey()))) {
                throw invalid("It has the key of another host");
            }
        } catch (CertificateException e) {
            throw new RefusedException(Refusal.BACKUP_INVALID, "The host's key in it is damaged", e);
        }
    }

    private void unpack(String path, Path folder) throws IOException {
        Path file = folder.resolve(path);
        try {
            Files.createDirectories(file.getParent());
            try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE_NEW)) {
                reading(() -> tar.content().transferTo(out));
            }
        } catch (FileAlreadyExistsException e) {
            throw new RefusedException(Refusal.BACKUP_INVALID, "It has two files in one place: " + path, e);
        }
    }

    @Override
    public void close() throws IOException {
        gzip.close();
    }
}
