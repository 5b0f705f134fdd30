package org.bowline.content.image;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bowline.base.archive.TarReader;

/** Detects whether a tar archive contains container images, using constant memory. */
public final class ImageDetector {

    private static final int SAMPLE = 2048; // leading bytes of an image list that are examined
    private static final Pattern LAYOUT_FILE =
            Pattern.compile("(|.*/)(oci-layout|blobs/sha256/[0-9a-f]{64}|[0-9a-f]{64}/layer\\.tar)");

    /** These names are too generic to indicate an image unless the file is the first member of the archive. */
    private static final Pattern FIRST_FILE =
            Pattern.compile("sha256:[0-9a-f]{64}|[0-9a-f]{64}(\\.json|\\.tar|\\.tar\\.gz|/VERSION|/json)");

    private static final Map<String, Pattern> LISTS = Map.of(
            OciLayout.LIST, Pattern.compile("\"manifests\".*\"application/vnd\\.", Pattern.DOTALL),
            DockerArchive.LIST, Pattern.compile("\\A\\s*+\\[.*\"(RepoTags|Layers)\"", Pattern.DOTALL));

    private ImageDetector() {}

    /**
     * Reads an archive up to the first file that belongs to an image layout.
     *
     * @return the directory of the layout with a trailing slash, or an empty string for the top level
     * @throws IOException if the stream fails, or the reader rejects the archive before such a file is found
     */
    public static Optional<String> findLayout(TarReader tar) throws IOException {
        boolean first = true;
        for (var next = tar.nextEntry(); next.isPresent(); next = tar.nextEntry()) {
            TarReader.Entry entry = next.get();
            if (entry.type() != TarReader.Type.FILE || entry.path().length() > ArchiveFiles.MAX_PATH) {
                continue;
            }
            String path = ArchiveFiles.normalize(entry.path());
            Matcher layout = LAYOUT_FILE.matcher(path);
            if (layout.matches()) {
                return Optional.of(layout.group(1));
            }
            if (path.equals(ArchiveFiles.ZARF) // a Zarf package can contain charts but no images
                    || (first && FIRST_FILE.matcher(path).matches())) {
                return Optional.of("");
            }
            if (isList(path, tar.content())) {
                return Optional.of(ArchiveFiles.folder(path));
            }
            first = false;
        }
        return Optional.empty();
    }

    /**
     * Returns whether both the name and the first bytes of a file suggest an image list. The name alone is not enough,
     * because other programs use the same file names.
     */
    static boolean isList(String path, InputStream content) throws IOException {
        Pattern list = LISTS.get(path.substring(path.lastIndexOf('/') + 1));
        return list != null
                && list.matcher(new String(content.readNBytes(SAMPLE), StandardCharsets.UTF_8))
                        .find();
    }
}
