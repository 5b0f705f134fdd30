package org.bowline.driver.kubernetes.network;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.process.FileTree;
import org.bowline.driver.kubernetes.api.NetworkModule;
import org.bowline.driver.kubernetes.client.HostPrograms;
import org.bowline.driver.kubernetes.model.NodePaths;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The running {@link NetworkModule}s, and the directory of CNI plug-ins. A module's plug-in is named after its OSGi
 * bundle, and outlasts a restart or failure of the module, so that its rules stay in force. Thread-safe.
 */
public final class NetworkModules {
    private static final Logger LOG = LoggerFactory.getLogger(NetworkModules.class);
    private static final List<String> UPSTREAM = List.of("bridge", "host-local", "loopback", "portmap");

    /** An update uninstalls a bundle before it installs the next, and a new agent installs them one by one. */
    static final Duration ABSENCE = Duration.ofMinutes(1);

    private final NodePaths paths;
    private final Predicate<String> installed;
    private final LongSupplier nanos;
    private final Map<NetworkModule, String> bundles = new ConcurrentHashMap<>();
    private final Map<String, Long> absentSince = new HashMap<>(); // guarded by this

    /**
     * @param installed matches the symbolic names of the installed bundles
     * @param nanos a monotonic clock
     */
    public NetworkModules(NodePaths paths, Predicate<String> installed, LongSupplier nanos) {
        this.paths = paths;
        this.installed = installed;
        this.nanos = nanos;
    }

    /** @param bundle the symbolic name of the module's bundle */
    public void add(NetworkModule module, String bundle) {
        bundles.put(module, bundle);
    }

    public void remove(NetworkModule module) {
        bundles.remove(module);
    }

    public boolean has(NetworkModule.Feature feature) {
        return bundles.keySet().stream().anyMatch(module -> module.feature() == feature);
    }

    public List<NetworkModule> all() {
        return bundles.keySet().stream()
                .sorted(Comparator.comparing(NetworkModule::feature))
                .toList();
    }

    /** Returns a module's plug-in if it is installed. */
    public Optional<Path> pluginOf(NetworkModule module) {
        return Optional.ofNullable(bundles.get(module))
                .map(paths.cni()::resolve)
                .filter(Files::exists);
    }

    /** Brings the directory up to date, and returns the names of the modules' plug-ins. Blocks while one is removed. */
    public synchronized List<String> installPlugins() throws IOException {
        Files.createDirectories(paths.cni());
        for (String name : UPSTREAM) {
            if (!Files.isSymbolicLink(paths.cni().resolve(name))) {
                Files.createSymbolicLink(paths.cni().resolve(name), Path.of("../../bin", name));
            }
        }
        for (Map.Entry<NetworkModule, String> module : bundles.entrySet()) {
            Optional<String> script = module.getKey().cniPlugin();
            if (script.isPresent()) {
                write(paths.cni().resolve(module.getValue()), script.get());
            }
        }
        List<String> names = new ArrayList<>();
        for (Path plugin : plugins()) {
            String name = plugin.getFileName().toString();
            if (isAbandoned(name)) {
                LOG.warn("Removing the network rules of {}, which is no longer installed", name);
                HostPrograms.run(plugin, "remove");
            } else {
                names.add(name);
            }
        }
        return names;
    }

    private static void write(Path file, String script) throws IOException {
        if (Files.notExists(file) || !Files.readString(file).equals(script)) {
            AtomicFiles.replace(
                    file,
                    out -> out.write(script.getBytes(StandardCharsets.UTF_8)),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        }
    }

    private boolean isAbandoned(String bundle) {
        if (bundles.containsValue(bundle) || installed.test(bundle)) {
            absentSince.remove(bundle);
            return false;
        }
        long since = absentSince.computeIfAbsent(bundle, name -> nanos.getAsLong());
        return nanos.getAsLong() - since >= ABSENCE.toNanos();
    }

    private List<Path> plugins() throws IOException {
        return FileTree.children(paths.cni()).stream()
                .filter(file -> !Files.isSymbolicLink(file) && !file.toString().endsWith(".tmp"))
                .sorted()
                .toList();
    }

    /** Has the modules' plug-ins undo their changes. */
    synchronized void removePlugins() throws IOException {
        for (Path plugin : plugins()) {
            HostPrograms.run(plugin, "remove");
        }
    }
}
