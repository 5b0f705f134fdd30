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

/** The files in and below a folder as a tar archive, which is made while it is read. Follows links. */
record FolderArchive(List<Member> members) {
    /** @param name its path in the archive */
    record Member(Path file, String name, long size) {}

    /**
     * Looks at all files, and reads none yet.
     *
     * @param name with which all paths in the archive begin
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

    /** Says whose rights count: they are not those of who typed the command. */
    static UsageException unreadable(Path file) {
        return new UsageException("The agent cannot read a file " + file + ". If it exists, put it where the user "
                + System.getProperty("user.name") + " may read it.");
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
            throw new UsageException("There is no file in " + folder + ".");
        }
        if (files.size() > Uploads.MAX_FILES) {
            throw new RefusedException(
                    Refusal.FILES_TOO_MANY, folder + " has more than " + Uploads.MAX_FILES + " files");
        }
        return files;
    }

    /** Bytes of all files. */
    long size() {
        return members.stream().mapToLong(Member::size).sum();
    }

    /** The caller closes it. */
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

    /** Opens its file at the first read, so that only one is open at a time. */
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
            if (count > member.size() || read < 0 && count < member.size()) {
                throw new IOException(member.file() + " has changed while it was read; add the folder again");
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
