package org.bowline.monitoring.metrics;

import java.io.File;
import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The metrics of the JVM and its process. They use the same names as the official Prometheus Java client. */
final class JvmMetrics {
    private static final Path STATUS = Path.of("/proc/self/status");
    private static final Pattern RESIDENT = Pattern.compile("VmRSS:\\s+(\\d+) kB");

    private JvmMetrics() {}

    static void write(MetricsText out) throws IOException {
        memory(out);
        out.gauge(
                "jvm_threads_current",
                "Live threads.",
                ManagementFactory.getThreadMXBean().getThreadCount());
        out.gauge(
                "jvm_classes_currently_loaded",
                "Loaded classes.",
                ManagementFactory.getClassLoadingMXBean().getLoadedClassCount());
        String name = "jvm_gc_collection_seconds";
        String help = "Count and duration of garbage collections.";
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            out.sample(name, "summary", help, "_count", collector.getCollectionCount(), "gc", collector.getName());
            out.sample(name, "summary", help, "_sum", collector.getCollectionTime() / 1e3, "gc", collector.getName());
        }
        process(out);
    }

    private static void memory(MetricsText out) {
        MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        Map.of("heap", memory.getHeapMemoryUsage(), "nonheap", memory.getNonHeapMemoryUsage())
                .forEach((area, use) -> {
                    out.gauge("jvm_memory_used_bytes", "Memory in use.", use.getUsed(), "area", area);
                    out.gauge("jvm_memory_max_bytes", "Maximum memory; -1 if unlimited.", use.getMax(), "area", area);
                });
    }

    private static void process(MetricsText out) throws IOException {
        out.gauge(
                "process_start_time_seconds",
                "Start time of the JVM, in seconds since the Unix epoch.",
                ManagementFactory.getRuntimeMXBean().getStartTime() / 1000);
        ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .ifPresent(time -> out.counter("process_cpu_seconds_total", "CPU time used.", time.toMillis() / 1e3));
        Matcher resident = RESIDENT.matcher(Files.exists(STATUS) ? Files.readString(STATUS) : "");
        if (resident.find()) {
            out.gauge("process_resident_memory_bytes", "Resident memory.", Long.parseLong(resident.group(1)) << 10);
        }
        String[] open = new File("/proc/self/fd").list();
        if (open != null) {
            out.gauge("process_open_fds", "Open files and connections.", open.length);
        }
    }
}
