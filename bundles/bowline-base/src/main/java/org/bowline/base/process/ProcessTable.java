package org.bowline.base.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The kernel's table of processes, as {@code /proc} shows it. {@link ProcessHandle} says neither to which session a
 * process belongs nor whether it is dead and only not buried yet, and tells the time of its start by a clock that may
 * be set.
 */
public final class ProcessTable {
    private static final Path PROC = Path.of("/proc");
    private static final Path BOOT = PROC.resolve("sys/kernel/random/boot_id");
    private static final int STARTED = 19; // fields behind the name, as in proc(5), less 3

    private ProcessTable() {}

    /**
     * A process.
     *
     * @param state one letter
     * @param started clock ticks since the machine's start
     */
    public record Row(long pid, char state, long parent, long session, long started) {
        public boolean alive() {
            return state != 'Z' && state != 'X';
        }
    }

    /** Names the time since the machine's start. */
    public static String boot() throws IOException {
        return Files.readString(BOOT).strip();
    }

    /** That process, if there is one. */
    public static Optional<Row> row(long pid) {
        try {
            return Optional.of(parse(pid, Files.readString(PROC.resolve(pid + "/stat"), StandardCharsets.ISO_8859_1)));
        } catch (IOException e) {
            return Optional.empty(); // it has ended, maybe while it was read
        }
    }

    public static List<Row> all() throws IOException {
        List<Row> rows = new ArrayList<>();
        try (DirectoryStream<Path> numbers = Files.newDirectoryStream(PROC, "[0-9]*")) {
            for (Path each : numbers) {
                row(Long.parseLong(each.getFileName().toString())).ifPresent(rows::add);
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        return rows;
    }

    /** Those of the processes that were given that variable, as {@code NAME=value}. */
    public static List<Long> with(String variable, List<Row> rows) {
        List<Long> found = new ArrayList<>();
        for (Row row : rows) {
            try {
                String given = Files.readString(PROC.resolve(row.pid() + "/environ"), StandardCharsets.ISO_8859_1);
                if (("\0" + given).contains("\0" + variable + "\0")) {
                    found.add(row.pid());
                }
            } catch (IOException e) {
                continue; // it has ended, or is another user's and none of ours
            }
        }
        return found;
    }

    /** The name of a program may contain anything, a parenthesis too; behind the last are fields. */
    private static Row parse(long pid, String stat) {
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        return new Row(
                pid,
                fields[0].charAt(0),
                Long.parseLong(fields[1]),
                Long.parseLong(fields[3]),
                Long.parseLong(fields[STARTED]));
    }
}
