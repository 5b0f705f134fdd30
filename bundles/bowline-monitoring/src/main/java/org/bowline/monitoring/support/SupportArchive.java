package org.bowline.monitoring.support;

import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.bowline.api.identity.HostId;

/** Writes one support bundle. Entry paths never come from a host's response. Thread-safe. */
final class SupportArchive implements Closeable {
    private static final String ROOT = "bowline-support/";

    private final Zip zip; // guarded by this
    private final List<String> missing = new ArrayList<>(); // guarded by this

    /** A zip stream that can be aborted, so that a partial archive cannot be mistaken for a complete one. */
    private static final class Zip extends ZipOutputStream {
        Zip(OutputStream out) {
            super(out);
        }

        void release() {
            def.end();
        }
    }

    SupportArchive(OutputStream out) {
        zip = new Zip(new BufferedOutputStream(out));
    }

    /** Adds a file to a host's directory. The host name may contain any character and need not be unique. */
    void add(String name, HostId host, SupportFile file, String text) throws IOException {
        String plain = name.replaceAll("[^A-Za-z0-9_-]", "_");
        String folder = plain.substring(0, Math.min(plain.length(), 64)) + "-" + host.value();
        add(folder + "/" + file.file, text);
    }

    /** Adds a file under a path that the caller has validated. */
    synchronized void add(String path, String text) throws IOException {
        zip.putNextEntry(new ZipEntry(ROOT + path));
        zip.write(text.getBytes(StandardCharsets.UTF_8));
        zip.closeEntry();
    }

    synchronized void recordMissing(String what) {
        missing.add(what);
    }

    /** Finishes the archive by adding its table of contents, and returns a list of what is missing. */
    synchronized List<String> finish(SupportPlan plan, String madeOn) throws IOException {
        List<String> all = Stream.concat(plan.missing().stream(), missing.stream())
                .sorted()
                .toList();
        StringBuilder text =
                new StringBuilder("Bowline support bundle, created on %s at %s\n\n%s\n\nFiles for each host:\n"
                        .formatted(madeOn, Instant.now().truncatedTo(ChronoUnit.SECONDS), plan.privacy()));
        plan.parts().forEach(part -> text.append("  %-15s %s\n".formatted(part.file(), part.content())));
        text.append(all.isEmpty() ? "\nNothing is missing.\n" : "\nMissing:\n");
        all.forEach(line -> text.append("  ").append(line).append('\n'));
        add("README.txt", text.toString());
        zip.finish();
        zip.flush();
        return all;
    }

    /** Leaves the underlying stream open. */
    @Override
    public synchronized void close() {
        zip.release();
    }
}
