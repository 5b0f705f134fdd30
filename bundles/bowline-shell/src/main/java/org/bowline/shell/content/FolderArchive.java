package org.bowline.shell.content;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Uploads;
import org.bowline.base.archive.TarHeader;
import org.bowline.base.io.BulkInputStream;
import org.bowline.spi.shell.UsageException;
import org.jspecify.annotations.Nullable;

/** Streams a directory tree as a tar archive that is generated on the fly. Follows symbolic links. */
record FolderArchive(List<Member> members) {
    /** @param name the file's path in the archive */
    record Member(Path file, String name, long size) {}

    /**
     * Lists the files in a directory without reading them.
     *
     * @param name the prefix of all paths in the archive
     */
    static FolderArchive of(Path folder, String name) throws IOException, UsageException {
        List<Member> members = new ArrayList<>();
        for (Path file : files(folder)) {
            if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
                throw unreadable(file);
            }
            members.add(new Member(file, name + "/" + folder.relativize(file), Files.size(file)));
        }
        return new FolderArchive(members);
    }

    /**
     * Creates the error for an unreadable file. The message names the agent's user, because the file is read with that
     * user's permissions rather than the caller's.
     */
    static UsageException unreadable(Path file) {
        return new UsageException("The agent cannot read " + file + ". Check that it exists and that the user "
                + System.getProperty("user.name") + " can read it.");
    }

    private static List<Path> files(Path folder) throws IOException, UsageException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
            files = all.filter(path -> !Files.isDirectory(path))
                    .limit(Uploads.MAX_FILES + 1)
                    .sorted()
                    .toList();
        } catch (UncheckedIOException e) {
            throw new UsageException("The agent cannot read all of " + folder + ": " + e.getCause());
        }
        if (files.isEmpty()) {
            throw new UsageException("The directory " + folder + " contains no files.");
        }
        if (files.size() > Uploads.MAX_FILES) {
            throw new RefusedException(
                    Refusal.FILES_TOO_MANY, folder + " has more than " + Uploads.MAX_FILES + " files");
        }
        return files;
    }

    /** Returns the total size of the files in bytes. */
    long size() {
        return members.stream().mapToLong(Member::size).sum();
    }

    /** Opens the archive. The caller closes the stream. */
    InputStream open() {
        List<InputStream> parts = new ArrayList<>();
        for (Member member : members) {
            parts.add(new ByteArrayInputStream(TarHeader.ofAnyPath(member.name(), member.size())));
            parts.add(new Content(member));
            parts.add(new ByteArrayInputStream(new byte[TarHeader.padding(member.size())]));
        }
        parts.add(new ByteArrayInputStream(new byte[2 * TarHeader.BLOCK]));
        return new SequenceInputStream(Collections.enumeration(parts));
    }

    /** Opens the file on the first read, so that only one file is open at a time. */
    private static final class Content extends BulkInputStream {
        private final Member member;
        private @Nullable InputStream in;
        private long count;

        Content(Member member) {
            this.member = member;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            if (in == null) {
                in = Files.newInputStream(member.file());
            }
            int read = in.read(into, offset, length);
            count += Math.max(0, read);
            if (count > member.size() || (read < 0 && count < member.size())) {
                throw new IOException(member.file() + " changed while it was being read; add the directory again");
            }
            return read;
        }

        @Override
        public void close() throws IOException {
            if (in != null) {
                in.close();
            }
        }
    }
}
