package org.bowline.monitoring.support;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bowline.api.cluster.LogPage;

/**
 * Reads this agent's log, with secrets masked. Only complete lines are returned, regardless of the cursor, because a
 * partial secret would not match the masking patterns. Thread-safe; blocks on disk I/O.
 *
 * @param file the path of {@code log/bowline.log}; rotated files have a numeric suffix
 */
record AgentLog(Path file) {
    private static final int PAGE = 512 << 10; // bytes read per page

    /** Complete lines, and the offset after the last one. */
    private record Lines(String text, long end) {}

    /**
     * Returns a page of the log. The cursor holds an offset and a hash of the file's identity, and is ignored if it
     * refers to another file.
     */
    LogPage page(int maxLines, String after) throws IOException {
        if (!Files.exists(file)) {
            return LogPage.EMPTY;
        }
        Object identity = Files.readAttributes(file, BasicFileAttributes.class).fileKey();
        String prefix = Integer.toHexString(Objects.hashCode(identity)) + "-";
        long from = after.matches(prefix + "[0-9]{1,18}") ? Long.parseLong(after.substring(prefix.length())) : 0;
        Lines read = read(file, from, PAGE);
        List<String> lines = read.text().lines().toList();
        List<String> last = lines.subList(lines.size() - Math.min(Math.max(0, maxLines), lines.size()), lines.size());
        return new LogPage(last.stream().map(Redaction::apply).toList(), prefix + read.end());
    }

    /**
     * Returns the last lines, up to the given number of bytes. Includes the previous file if the log was just rotated.
     */
    String tail(int bytes) throws IOException {
        if (!Files.exists(file)) {
            return "";
        }
        long left = bytes - Files.size(file);
        Optional<Path> previous = left > 0 ? previous() : Optional.empty();
        String before =
                previous.isPresent() ? read(previous.get(), 0, (int) left).text() : "";
        return Redaction.apply(before + read(file, 0, bytes).text());
    }

    private Optional<Path> previous() throws IOException {
        String numbered = Pattern.quote(file.getFileName().toString()) + "\\.[0-9]+";
        try (Stream<Path> all = Files.list(file.getParent())) {
            return all.filter(path -> path.getFileName().toString().matches(numbered))
                    .max(Comparator.naturalOrder()); // the newest rotated file has the highest number (at most 7)
        }
    }

    private static Lines read(Path path, long from, int maxLines) throws IOException {
        try (SeekableByteChannel channel = Files.newByteChannel(path)) {
            long size = channel.size();
            long requested = Math.max(from > size ? 0 : from, Math.max(0, size - maxLines));
            long start = Math.max(0, requested - 1); // the preceding byte shows whether a line starts here
            byte[] bytes = Channels.newInputStream(channel.position(start)).readNBytes((int) (size - start));
            String raw = new String(bytes, StandardCharsets.ISO_8859_1); // one character for each byte
            int begin = requested == 0 ? 0 : raw.indexOf('\n') + 1;
            int end = raw.lastIndexOf('\n') + 1;
            return new Lines(
                    new String(bytes, begin, end - begin, StandardCharsets.UTF_8), end == 0 ? requested : start + end);
        }
    }
}
