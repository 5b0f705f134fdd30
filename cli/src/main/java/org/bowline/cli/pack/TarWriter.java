package org.bowline.cli.pack;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bowline.base.archive.TarHeader;

/** Writes a reproducible tar archive: entries have no owner and no timestamp. Not thread-safe. */
final class TarWriter {
    private final OutputStream out;

    /** @param out receives the archive; the caller closes it after {@link #finish} */
    TarWriter(OutputStream out) {
        this.out = out;
    }

    void addFile(String path, byte[] content) throws IOException {
        boolean fits = path.length() <= TarHeader.NAME_LENGTH && path.matches("[ -~]+");
        out.write(fits ? TarHeader.of(path, content.length) : TarHeader.ofAnyPath(path, content.length));
        out.write(content);
        out.write(new byte[TarHeader.padding(content.length)]);
    }

    void addFile(String path, Path content) throws IOException {
        long size = Files.size(content);
        add(TarHeader.of(path, size), content, size);
    }

    void addProgram(String path, Path content) throws IOException {
        long size = Files.size(content);
        add(TarHeader.ofProgram(path, size), content, size);
    }

    void addDirectory(String path) throws IOException {
        out.write(TarHeader.ofDirectory(path));
    }

    private void add(byte[] header, Path content, long size) throws IOException {
        out.write(header);
        try (InputStream in = Files.newInputStream(content)) {
            if (in.transferTo(out) != size) {
                throw new IOException(content + " changed while it was being packed");
            }
        }
        out.write(new byte[TarHeader.padding(size)]);
    }

    /** Writes the end-of-archive marker. */
    void finish() throws IOException {
        out.write(new byte[2 * TarHeader.BLOCK]);
    }
}
