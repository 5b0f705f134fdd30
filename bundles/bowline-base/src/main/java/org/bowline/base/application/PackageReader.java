package org.bowline.base.application;

import static org.bowline.base.application.PackageException.Problem.CORRUPT;
import static org.bowline.base.application.PackageException.Problem.NOT_A_PACKAGE;
import static org.bowline.base.application.PackageException.Problem.TRUNCATED;

import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.bowline.api.MemoryBudget;
import org.bowline.base.application.PackageHeader.Blob;
import org.bowline.base.archive.TarReader;
import org.bowline.base.hash.Sha256;
import org.bowline.base.io.BulkInputStream;
import org.bowline.base.json.Json;
import org.bowline.base.json.StrictJson;
import org.bowline.base.release.Envelope;

/**
 * Reads a package from an untrusted source in a single pass, with bounded memory. Call {@link #next} for each blob that
 * is not omitted, in order, and then {@link #finish}. Invalid input causes a {@link PackageException}. Not thread-safe.
 */
public final class PackageReader {
    private static final int MAX_HEADER = StrictJson.MAX_SIZE; // bytes in all members of the header
    private static final int PARSED_COST = 8; // bytes of heap to parse, verify and rewrite one byte of the header

    private final TarReader tar;
    private final PackageHeader header;
    private boolean recognised;

    /**
     * Reads the header.
     *
     * @param in the package, positioned at its first byte; the caller closes it
     * @param budget is charged for the header; keep it open while the reader is in use
     */
    public PackageReader(InputStream in, MemoryBudget budget) throws IOException {
        tar = new TarReader(in, this::refusal).withoutMemberLimit();
        if (!tar.next().map(TarReader.Member::path).orElse("").equals(PackageHeader.LAYOUT)) {
            throw notAPackage();
        }
        recognised = true;
        List<String> paths = new ArrayList<>(List.of(PackageHeader.LAYOUT));
        List<byte[]> members = new ArrayList<>(List.of(budget.read(tar.content(), MAX_HEADER)));
        long size = members.get(0).length;
        while (paths.size() < PackageHeader.MEMBERS) {
            TarReader.Member member = member();
            if (member.size() > MAX_HEADER - size
                    || (paths.size() == 3 && !member.path().equals(PackageHeader.CONTENTS))) {
                throw notAPackage();
            }
            paths.add(member.path());
            members.add(budget.read(tar.content(), (int) member.size()));
            size += member.size();
        }
        budget.charge(PARSED_COST * size);
        Map<String, byte[]> expected;
        try { // only parses, so an IOException means invalid data
            var contents =
                    Json.checked(() -> StrictJson.MAPPER.readValue(members.get(3), PackageHeader.Contents.class));
            if (contents == null) {
                throw notAPackage();
            }
            header = new PackageHeader(Envelope.parse(members.get(2)), contents);
            expected = header.members();
        } catch (IOException e) {
            throw (IOException) new PackageException(CORRUPT, "has an invalid manifest").initCause(e);
        }
        if (!paths.equals(List.copyOf(expected.keySet()))
                || !Arrays.deepEquals(members.toArray(), expected.values().toArray())) {
            throw new PackageException(CORRUPT, "has an index that does not match its manifest");
        }
    }

    public PackageHeader header() {
        return header;
    }

    /** Returns the manifest of an application package. Its signatures have not been verified. */
    public ApplicationManifest application() throws IOException {
        if (header.isSite()) {
            throw new PackageException(NOT_A_PACKAGE, "is a site package, not an application package");
        }
        return ApplicationManifest.of(header.envelope());
    }

    /** Moves to the member of a blob, and returns the member's size in bytes. */
    public long next(Blob blob) throws IOException {
        TarReader.Member member = member();
        if (!member.path().equals(blob.path())) {
            throw new PackageException(CORRUPT, "contains " + member.path() + " in place of " + blob.path());
        }
        return member.size();
    }

    /** Returns the content of the current member, which has not been verified. */
    public InputStream content() {
        return tar.content();
    }

    /** Checks that the archive ends here. */
    public void finish() throws IOException {
        if (tar.next().isPresent()) {
            throw new PackageException(CORRUPT, "contains a file that its table of contents does not list");
        }
        if (!tar.hasEndMark()) {
            throw refusal("is truncated");
        }
    }

    /** Returns a stream that fails, at the latest at its end, if the content is not the blob. It closes the content. */
    public static InputStream verified(Blob blob, InputStream content) {
        return new BulkInputStream() {
            private final MessageDigest hash = Sha256.digest();
            private long count;
            private boolean valid;

            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                int read = valid ? -1 : content.read(buffer, offset, length);
                if (read >= 0) {
                    hash.update(buffer, offset, read);
                    count += read;
                } else if (!valid) {
                    valid = count == blob.size()
                            && Sha256.hex(hash).equals(blob.digest().hex());
                }
                if (count > blob.size() || (read < 0 && !valid)) {
                    throw new PackageException(CORRUPT, "has data that does not match the digest " + blob.digest());
                }
                return read;
            }

            @Override
            public void close() throws IOException {
                content.close();
            }
        };
    }

    private TarReader.Member member() throws IOException {
        return tar.next()
                .orElseThrow(() -> tar.hasEndMark() && header == null ? notAPackage() : refusal("is truncated"));
    }

    private PackageException refusal(String problem) {
        return recognised
                ? new PackageException(problem.equals("is truncated") ? TRUNCATED : CORRUPT, problem)
                : notAPackage();
    }

    private static PackageException notAPackage() {
        return new PackageException(NOT_A_PACKAGE, "is not a package, or not its first part");
    }
}
