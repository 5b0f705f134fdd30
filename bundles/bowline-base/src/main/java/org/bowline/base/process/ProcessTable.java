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
 * Reads the kernel's process table from {@code /proc}. {@link ProcessHandle} is not sufficient: it reports neither a
 * process's session nor whether it is a zombie, and its start time depends on the wall clock.
 */
public final class ProcessTable {
    private static final Path PROC = Path.of("/proc");
    private static final Path BOOT_ID = PROC.resolve("sys/kernel/random/boot_id");
    private static final int START_TIME_FIELD = 19; // starttime is field 22 in proc(5); parsing starts at field 3

    private ProcessTable() {}

    /**
     * A process.
     *
     * @param state the one-letter state from proc(5)
     * @param started the start time in clock ticks since boot
     */
    public record Row(long pid, char state, long parent, long session, long started) {
        public boolean alive() {
            return state != 'Z' && state != 'X';
        }
    }

    /** Returns the kernel's boot id, which changes with every boot. */
    public static String bootId() throws IOException {
        return Files.readString(BOOT_ID).strip();
    }

    /** Returns the process with the given PID, if it exists. */
    public static Optional<Row> row(long pid) {
        try {
            return Optional.of(parse(pid, Files.readString(PROC.resolve(pid + "/stat"), StandardCharsets.ISO_8859_1)));
        } catch (IOException e) {
            return Optional.empty(); // the process has exited, possibly during the read
        }
    }

    public static List<Row> all() throws IOException {
        List<Row> rows = new ArrayList<>();
        try (DirectoryStream<Path> directories = Files.newDirectoryStream(PROC, "[0-9]*")) {
            for (Path directory : directories) {
                row(Long.parseLong(directory.getFileName().toString())).ifPresent(rows::add);
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        return rows;
    }

    /**
     * Returns the PIDs of the processes whose environment contains the given variable, specified as {@code NAME=value}.
     */
    public static List<Long> withEnvironmentVariable(String variable, List<Row> rows) {
        List<Long> found = new ArrayList<>();
        for (Row row : rows) {
            try {
                String environment =
                        Files.readString(PROC.resolve(row.pid() + "/environ"), StandardCharsets.ISO_8859_1);
                if (("\0" + environment).contains("\0" + variable + "\0")) {
                    found.add(row.pid());
                }
            } catch (IOException e) {
                // The process has exited or belongs to another user.
            }
        }
        return found;
    }

    /** The program name can contain any character, including ')', so the fields start after the last parenthesis. */
    private static Row parse(long pid, String stat) {
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        return new Row(
                pid,
                fields[0].charAt(0),
                Long.parseLong(fields[1]),
                Long.parseLong(fields[3]),
                Long.parseLong(fields[START_TIME_FIELD]));
    }
}
