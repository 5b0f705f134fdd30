package org.bowline.driver.container.podman;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bowline.api.cluster.LogPage;
import org.bowline.driver.container.manifest.Pod;

/**
 * The logs of all containers of a cluster on this host, a file each, which outlives restarts and upgrades. Podman's
 * conmon writes them in the format of Kubernetes: time, stream, F or P (partial), text. Safe for use by any thread.
 */
final class ContainerLogs {
    private static final long MAX_SIZE = 10 << 20; // bytes of a file; then it begins anew
    private static final int WINDOW = 512 << 10; // bytes that are read of its end
    private static final String ENDING = ".log";
    private static final Pattern LINE = Pattern.compile("(\\d{4}-\\S{20,35}) std(?:out|err) [FP] (.*)", Pattern.DOTALL);
    private static final Pattern POSITION = Pattern.compile("([\\w-]+)\\.(\\d{1,12})");

    private final Path folder;

    private record Line(Instant time, String container, String text) {}

    /** @param end the offset behind the last whole line */
    private record Tail(List<Line> lines, long end) {}

    /** @param cluster its folder */
    ContainerLogs(Path cluster) {
        folder = cluster.resolve("logs");
    }

    private Path file(Pod pod, Pod.Container container) {
        return folder.resolve(pod.name() + "_" + container.name() + ENDING);
    }

    /** For {@code podman run}. */
    List<String> options(Pod pod, Pod.Container container) {
        return List.of(
                "--log-driver=k8s-file", "--log-opt=path=" + file(pod, container), "--log-opt=max-size=" + MAX_SIZE);
    }

    /** Before each start, since conmon counts only what it writes itself. Answers the size of the log. */
    long prepare(Pod pod, Pod.Container container) throws IOException {
        Files.createDirectories(folder);
        Path file = file(pod, container);
        if (Files.exists(file) && Files.size(file) > MAX_SIZE) {
            Files.delete(file);
        }
        return Files.exists(file) ? Files.size(file) : 0;
    }

    /** The last line behind an offset that says anything; empty if there is none. */
    String lastLine(Pod pod, Pod.Container container, long from) throws IOException {
        List<String> lines = tail(file(pod, container), from).lines().stream()
                .map(Line::text)
                .filter(text -> !text.isBlank())
                .toList();
        return new LogPage(lines, "")
                .lines().stream().reduce("", (before, last) -> last).strip();
    }

    /** The lines of all containers by their time. The cursor has an offset for each file. */
    LogPage read(int most, String after) throws IOException {
        if (!Files.isDirectory(folder)) {
            return LogPage.EMPTY;
        }
        Map<String, Long> offsets = new TreeMap<>();
        POSITION.matcher(after).results().forEach(found -> offsets.put(found.group(1), Long.valueOf(found.group(2))));
        List<Line> lines = new ArrayList<>();
        List<String> cursor = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*" + ENDING)) {
            for (Path file : files) {
                Tail tail = tail(file, offsets.getOrDefault(key(file), 0L));
                cursor.add(key(file) + "." + tail.end());
                lines.addAll(tail.lines());
                lines.sort(Comparator.comparing(Line::time));
                lines.subList(0, Math.max(0, lines.size() - most)).clear();
            }
        }
        return new LogPage(
                lines.stream()
                        .map(line -> line.time().truncatedTo(ChronoUnit.SECONDS) + " " + line.container() + " "
                                + line.text())
                        .toList(),
                String.join("~", cursor));
    }

    private static String key(Path file) {
        return String.valueOf(file.getFileName()).replace(ENDING, "");
    }

    private static Tail tail(Path file, long offset) throws IOException {
        try (FileChannel in = FileChannel.open(file)) {
            long size = in.size();
            long from = Math.max(size - WINDOW, offset <= size ? offset : 0);
            byte[] bytes = Channels.newInputStream(in.position(from)).readNBytes((int) (size - from));
            int whole = bytes.length;
            while (whole > 0 && bytes[whole - 1] != '\n') {
                whole--;
            }
            String container = key(file).replace('_', '/');
            List<Line> lines = Stream.of(new String(bytes, 0, whole, StandardCharsets.UTF_8).split("\n"))
                    .flatMap(line -> parse(container, line).stream())
                    .toList();
            return new Tail(lines, from + whole);
        } catch (NoSuchFileException e) {
            return new Tail(List.of(), 0); // it has just begun anew
        }
    }

    /** Empty for the rest of a line that began before the window. */
    private static Optional<Line> parse(String container, String line) {
        Matcher parts = LINE.matcher(line);
        try {
            return parts.matches()
                    ? Optional.of(new Line(OffsetDateTime.parse(parts.group(1)).toInstant(), container, parts.group(2)))
                    : Optional.empty();
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }
}
