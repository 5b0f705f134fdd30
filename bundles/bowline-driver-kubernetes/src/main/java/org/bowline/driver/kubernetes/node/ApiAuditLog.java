package org.bowline.driver.kubernetes.node;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bowline.api.cluster.LogPage;
import org.bowline.base.json.Json;
import org.jspecify.annotations.Nullable;

/**
 * Reads the end of the API server's audit log. Its events are too long for a {@link LogPage}, so each is summarised.
 */
record ApiAuditLog(Path file) {
    private static final int WINDOW = 1 << 20; // bytes

    /** The inode, which changes when the API server rotates the file, and an offset. */
    private static final Pattern CURSOR = Pattern.compile("(-?\\d+)\\.(\\d{1,18})");

    private record User(@Nullable String username) {}

    private record Status(int code) {}

    private record Event(
            String stageTimestamp,
            String verb,
            String requestURI,
            User user,
            @Nullable User impersonatedUser,
            List<String> sourceIPs,
            @Nullable Status responseStatus) {
        String summary() {
            String name = user.username() + (impersonatedUser == null ? "" : " as " + impersonatedUser.username());
            String source = sourceIPs.get(sourceIPs.size() - 1); // the others come from the client's headers
            String code = responseStatus == null ? "-" : Integer.toString(responseStatus.code());
            String path = requestURI.split("\\?", 2)[0]; // the query of an exec contains its command
            return String.join(" ", stageTimestamp, source, name, code, verb, path);
        }
    }

    /** Returns the last events after the cursor. The page is empty on a node without an API server. */
    LogPage read(int lines, String after) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            String inode = Files.getAttribute(file, "unix:ino").toString();
            long size = Files.size(file);
            long from = Math.max(size - WINDOW, offset(after, inode, size));
            in.skipNBytes(from);
            byte[] bytes = in.readNBytes(WINDOW);
            int end = bytes.length;
            while (end > 0 && bytes[end - 1] != '\n') {
                end--;
            }
            // The start of the window, a power cut and a full disk can each leave part of an event.
            List<String> events = new String(bytes, 0, end, StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("{\"kind\":\"Event\""))
                    .flatMap(line -> Json.parse(line, Event.class).stream())
                    .map(Event::summary)
                    .toList();
            return new LogPage(
                    events.subList(Math.max(0, events.size() - lines), events.size()), inode + "." + (from + end));
        } catch (NoSuchFileException e) {
            return LogPage.EMPTY;
        }
    }

    private static long offset(String cursor, String inode, long size) {
        Matcher parts = CURSOR.matcher(cursor);
        long offset = parts.matches() && parts.group(1).equals(inode) ? Long.parseLong(parts.group(2)) : 0;
        return offset <= size ? offset : 0;
    }
}
