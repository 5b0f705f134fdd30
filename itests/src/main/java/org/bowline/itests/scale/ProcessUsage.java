package org.bowline.itests.scale;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bowline.itests.Agent;
import org.bowline.itests.ExternalProgram;

/**
 * The resource usage of a process, as reported by Linux and its JVM.
 *
 * @param threads thread counts by name, with digits removed from the names
 * @param files the open files, excluding sockets
 * @param sockets the open sockets
 * @param heap the heap in use after a garbage collection, in KB
 * @param rss the resident set size in KB
 */
public record ProcessUsage(Map<String, Integer> threads, int files, int sockets, long heap, long rss) {
    /**
     * The JVM option for agents whose heaps are compared. Without it, the serial collector leaves up to 6 MiB of
     * garbage in place as filler arrays, which a class histogram counts as live objects.
     */
    public static final String EXACT_HEAP = "-XX:MarkSweepDeadRatio=0";

    /** Allows for the JVM's compiler threads and for the thread pools of Jetty and HttpClient. */
    private static final int THREAD_TOLERANCE = 4;

    /** The JVM opens its jars and logs at unpredictable times. */
    private static final int FILE_TOLERANCE = 2;

    /** Allows for keep-alive connections from this client. */
    private static final int SOCKET_TOLERANCE = 2;

    private static final long HEAP_TOLERANCE = 6 << 10; // KB: used tokens, caches, classes

    /**
     * One collection is not enough: objects with finalizers or cleaners survive the first, and the JVM skips it while a
     * thread is in a JNI critical region, as during compression.
     */
    private static final int COLLECTIONS = 4;

    /** The last line of a class histogram: the number of live objects, and their size in bytes. */
    private static final Pattern TOTAL = Pattern.compile("(?m)^Total +\\d+ +(\\d+)");

    /** Samples a running agent after forcing a garbage collection. */
    public static ProcessUsage of(Agent agent) throws IOException {
        return of(agent.pid());
    }

    /** Samples a JVM after forcing a garbage collection. */
    public static ProcessUsage of(long pid) throws IOException {
        long heap = Long.MAX_VALUE;
        for (int i = 0; i < COLLECTIONS; i++) {
            heap = Math.min(heap, heap(pid));
        }
        return new ProcessUsage(threads(pid), open(pid, false), sockets(pid), heap, rss(pid));
    }

    private static long heap(long pid) throws IOException {
        Matcher total = TOTAL.matcher(jcmd(pid, "GC.class_histogram")); // collects and counts in one pause
        if (!total.find()) {
            throw new IOException("the class histogram of process " + pid + " has no total");
        }
        return Long.parseLong(total.group(1)) >> 10;
    }

    /** The number of sockets that the process has open. */
    public static int sockets(long pid) throws IOException {
        return open(pid, true);
    }

    /** The total number of threads. */
    public int threadCount() {
        return threads.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** Returns the number of additional threads, keyed by thread name. Names without an increase are omitted. */
    public Map<String, Integer> extraThreads(ProcessUsage before) {
        Map<String, Integer> more = new TreeMap<>();
        threads.forEach((name, count) -> {
            int grown = count - before.threads.getOrDefault(name, 0);
            if (grown > 0) {
                more.put(name, grown);
            }
        });
        return more;
    }

    /** Lists the resources that grew by more than normal JVM variation; empty if none did. */
    public List<String> growth(ProcessUsage before) {
        List<String> grown = new ArrayList<>();
        int more = threadCount() - before.threadCount();
        if (more > THREAD_TOLERANCE) {
            grown.add(more + " threads: " + extraThreads(before));
        }
        if (files - before.files > FILE_TOLERANCE) {
            grown.add("files " + before.files + " -> " + files);
        }
        if (sockets - before.sockets > SOCKET_TOLERANCE) {
            grown.add("sockets " + before.sockets + " -> " + sockets);
        }
        if (heap - before.heap > HEAP_TOLERANCE) {
            grown.add("heap " + before.heap + " -> " + heap + " KB");
        }
        return grown;
    }

    private static Map<String, Integer> threads(long pid) throws IOException {
        Map<String, Integer> names = new TreeMap<>();
        try (Stream<Path> tasks = Files.list(Path.of("/proc/" + pid + "/task"))) {
            for (Path task : tasks.toList()) {
                name(task).ifPresent(name -> names.merge(name, 1, Integer::sum));
            }
        }
        return names;
    }

    /** Linux truncates thread names to 15 characters. */
    private static Optional<String> name(Path task) throws IOException {
        try {
            String name = Files.readString(task.resolve("comm")).strip();
            return Optional.of(name.replaceAll("[0-9]+", "#"));
        } catch (NoSuchFileException e) {
            return Optional.empty(); // the thread has exited
        }
    }

    private static int open(long pid, boolean sockets) throws IOException {
        int count = 0;
        try (Stream<Path> all = Files.list(Path.of("/proc/" + pid + "/fd"))) {
            for (Path one : all.toList()) {
                try {
                    String target = Files.readSymbolicLink(one).toString();
                    count += target.startsWith("socket:") == sockets ? 1 : 0;
                } catch (NoSuchFileException e) {
                    // The file was closed concurrently.
                }
            }
        }
        return count;
    }

    /** The resident set size of the process in KB. */
    public static long rss(long pid) throws IOException {
        try (Stream<String> lines = Files.lines(Path.of("/proc/" + pid + "/status"))) {
            return lines.filter(line -> line.startsWith("VmRSS:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                    .findAny()
                    .orElse(0);
        }
    }

    /** Runs a {@code jcmd} command and returns its output. */
    public static String jcmd(long pid, String command) throws IOException {
        return ExternalProgram.run(
                Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(), Long.toString(pid), command);
    }
}
