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
 * What a process holds, as Linux and its JVM tell it.
 *
 * @param threads by name, without the numbers in it
 * @param files open ones that are no sockets
 * @param sockets open ones
 * @param heap KB in use after a collection
 * @param rss KB of memory
 */
public record ProcessUsage(Map<String, Integer> threads, int files, int sockets, long heap, long rss) {
    /** Compiler threads of the JVM, and threads of Jetty's and HttpClient's pools. */
    private static final int THREADS_MORE = 4;

    /** The JVM maps jars and its logs as it likes. */
    private static final int FILES_MORE = 2;

    /** A connection of this client that the agent still keeps. */
    private static final int SOCKETS_MORE = 2;

    private static final long HEAP_MORE = 6 << 10; // KB: used tokens, caches, classes

    private static final Pattern USED = Pattern.compile("used (\\d+)K");

    /** Of the heap of SerialGC: its young and its old generation. */
    private static final Pattern GENERATION = Pattern.compile("(?m)^ *(def new|tenured) generation.*$");

    /** Of an agent that runs; collects its garbage first. */
    public static ProcessUsage of(Agent agent) throws IOException {
        long pid = agent.pid();
        jcmd(pid, "GC.run");
        Matcher generations = GENERATION.matcher(jcmd(pid, "GC.heap_info"));
        long heap = 0;
        while (generations.find()) {
            Matcher used = USED.matcher(generations.group());
            heap += used.find() ? Long.parseLong(used.group(1)) : 0;
        }
        return new ProcessUsage(threads(pid), open(pid, false), sockets(pid), heap, rss(pid));
    }

    /** How many sockets that process has. */
    static int sockets(long pid) throws IOException {
        return open(pid, true);
    }

    /** All threads. */
    public int threadCount() {
        return threads.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** Threads that are more now than before, by name. */
    public Map<String, Integer> moreThan(ProcessUsage before) {
        Map<String, Integer> more = new TreeMap<>();
        threads.forEach((name, count) -> {
            int grown = count - before.threads.getOrDefault(name, 0);
            if (grown > 0) {
                more.put(name, grown);
            }
        });
        return more;
    }

    /** What is more than before by more than a JVM's own ways explain; empty if it is flat. */
    public List<String> growth(ProcessUsage before) {
        List<String> grown = new ArrayList<>();
        int more = threadCount() - before.threadCount();
        if (more > THREADS_MORE) {
            grown.add(more + " threads: " + moreThan(before));
        }
        if (files - before.files > FILES_MORE) {
            grown.add("files " + before.files + " -> " + files);
        }
        if (sockets - before.sockets > SOCKETS_MORE) {
            grown.add("sockets " + before.sockets + " -> " + sockets);
        }
        if (heap - before.heap > HEAP_MORE) {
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

    /** Linux keeps 15 characters of it. */
    private static Optional<String> name(Path task) throws IOException {
        try {
            String name = Files.readString(task.resolve("comm")).strip();
            return Optional.of(name.replaceAll("[0-9]+", "#"));
        } catch (NoSuchFileException e) {
            return Optional.empty(); // it ended meanwhile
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
                    continue; // it was closed meanwhile
                }
            }
        }
        return count;
    }

    /** KB of memory that process has. */
    public static long rss(long pid) throws IOException {
        try (Stream<String> lines = Files.lines(Path.of("/proc/" + pid + "/status"))) {
            return lines.filter(line -> line.startsWith("VmRSS:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                    .findAny()
                    .orElse(0);
        }
    }

    /** What the JDK's {@code jcmd} says to that command. */
    public static String jcmd(long pid, String command) throws IOException {
        return ExternalProgram.run(
                Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(), Long.toString(pid), command);
    }
}
