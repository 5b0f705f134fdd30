package org.bowline.itests.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.bowline.itests.Agent;
import org.bowline.itests.AgentFiles;
import org.bowline.itests.Rest;
import org.bowline.itests.Site;
import tools.jackson.databind.JsonNode;

/**
 * Replaces each module in turn on five packaged agents, and then the whole agent, while large content items sync.
 * Measures how long REST and the links were unavailable, as seen from outside. The run fails if a release does not
 * reach all hosts or if content arrives with the wrong digest. It also fails if a host is shown as missing or unlinked,
 * or as {@code Unreachable} for longer than the module's grade allows.
 *
 * <p>Run on demand: {@code java -Dbowline.home=… -cp … org.bowline.itests.release.ModuleOutages [feature]...}. By
 * default, all modules except the unused transport are replaced. Each host is limited to 100 Mbit/s, because the five
 * hosts share the same CPUs. Use {@code -Drate} to set a different rate in MiB/s (0 for no limit), {@code -Dload=0} to
 * disable syncing, and {@code -Dbowline.transport=ssh} to link over SSH.
 */
public final class ModuleOutages {
    private static final int HOSTS = 5;
    private static final int LOAD = Integer.getInteger("load", 400); // MB
    private static final int RATE = Integer.getInteger("rate", 11); // MiB/s per host
    private static final Duration ROLLOUT = Duration.ofMinutes(5);

    /** The feature name used by a release that replaces the whole agent. */
    private static final String AGENT = "bowline-agent";

    /** The maximum outage in seconds for each module grade. */
    private static final Map<String, Integer> TARGETS = Map.of("hot", 1, "warm", 3, "cold", 30);

    /** The REST path that fails while a module is unavailable. */
    private static final Map<String, String> PATHS = Map.ofEntries(
            Map.entry("bowline-local-ui", "/hosts"),
            Map.entry("bowline-rest", "/hosts"),
            Map.entry("bowline-registry", "/registry"),
            Map.entry("bowline-shell", "/hosts"),
            Map.entry("bowline-update", "/updates"),
            Map.entry("bowline-monitoring", "/support-bundle/plan"),
            Map.entry("bowline-content", "/content"),
            Map.entry("bowline-pairing", "/hosts"),
            Map.entry("bowline-settings", "/config"),
            Map.entry("bowline-cluster", "/cluster"),
            Map.entry("bowline-driver-process", "/cluster"),
            Map.entry("bowline-audit", "/audit?limit=1"),
            Map.entry("bowline-peers", "/hosts"),
            Map.entry("bowline-identity", "/hosts"),
            Map.entry("bowline-transport-tls", "/hosts"),
            Map.entry("bowline-transport-ssh", "/hosts"));

    /** The features of all modules that can be replaced without a restart. */
    static final List<String> MODULES = PATHS.keySet().stream().sorted().toList();

    private final ReleaseSite site;
    private final Rollouts rollouts;
    private final GroupWatch watch;
    private final Path folder;
    private final List<String> faults = new ArrayList<>();
    private int number;

    private ModuleOutages(ReleaseSite site, GroupWatch watch, Path folder) {
        this.site = site;
        this.folder = folder;
        this.watch = watch;
        rollouts = new Rollouts(site.leader(), ROLLOUT);
    }

    /** Runs the measurements and prints the results. Exits with code 1 if a check failed. */
    public static void main(String[] args) throws Exception {
        Path home = Path.of(System.getProperty("bowline.home"));
        Path folder = Files.createTempDirectory("bowline-outages-");
        System.out.println("logs in " + folder + "/*/log");
        List<String> faults;
        try (ReleaseSite site = new ReleaseSite(home, folder, folder)) {
            List<String> features = args.length > 0 ? List.of(args) : all();
            start(site);
            try (GroupWatch watch = new GroupWatch(site.group())) {
                faults = new ModuleOutages(site, watch, folder).run(features);
            }
        }
        faults.forEach(fault -> System.out.println("WRONG: " + fault));
        System.out.println(faults.isEmpty() ? "no faults" : faults.size() + " faults");
        System.exit(faults.isEmpty() ? 0 : 1);
    }

    private static List<String> all() {
        boolean ssh = System.getProperty("bowline.transport", "").equals("ssh");
        String unused = ssh ? "bowline-transport-tls" : "bowline-transport-ssh";
        return Stream.concat(MODULES.stream().filter(name -> !name.equals(unused)), Stream.of(AGENT))
                .toList();
    }

    private static void start(ReleaseSite site) throws IOException {
        for (int i = 1; i <= HOSTS; i++) {
            site.start(AgentFiles.on("edge-" + i, "127.0.0." + (60 + i), "")).awaitReady();
        }
        site.linkAll();
        if (RATE > 0) {
            limitTransfers(site.leader());
        }
    }

    private static void limitTransfers(Agent leader) throws IOException {
        List<String> rate = List.of(String.valueOf(RATE));
        Map<String, ?> limit = Map.of("values", Map.of("mibPerSecond", rate));
        Rest.Response response = leader.rest().change("/config/bowline.transfer", "*", limit);
        if (response.status() != 200) {
            throw new IOException("could not set the transfer limit: " + response.body());
        }
    }

    private List<String> run(List<String> features) throws Exception {
        System.out.println("module                 grade  all done  REST down   no link  unreachable");
        SyncLoad load = new SyncLoad(site.group(), folder.resolve("load.bin"), Math.max(1, LOAD));
        try (SyncLoad running = LOAD > 0 ? load.begin() : load) {
            for (String feature : features) {
                replace(feature);
            }
        }
        System.out.println(load.summary());
        return faults;
    }

    private void replace(String feature) throws IOException {
        number++;
        String version = "0.1." + number;
        String digest = rollouts.upload(release(feature, version));
        JsonNode plan = plan(digest);
        watch.begin(PATHS.getOrDefault(feature, "/hosts"));
        long began = System.nanoTime();
        JsonNode rollout = rollouts.ended(rollouts.start(digest));
        double taken = (System.nanoTime() - began) / 1e9;
        for (Agent agent : site.group()) {
            Site.awaitHosts(agent, HOSTS, ModuleOutages::reached, "all hosts reachable", ROLLOUT);
        }
        GroupWatch.Seen seen = watch.seen();
        String grade = plan.at("/changes/1/what").asString(); // the line after the summary
        print(feature, grade, taken, seen);
        check(feature, version, rollout, Objects.requireNonNull(TARGETS.get(grade)), seen);
    }

    private Path release(String feature, String version) throws IOException {
        if (!feature.equals(AGENT)) {
            return site.releases().next(feature, version, number);
        }
        Path copy = folder.resolve("homes").resolve(AGENT + "-" + version);
        return site.releases().agent(AgentCopy.of(site.leader().home(), copy, version), version, number);
    }

    private static boolean reached(JsonNode row) {
        return !row.path("health").path("state").asString().equals("unreachable");
    }

    private JsonNode plan(String digest) throws IOException {
        Rest.Response plan =
                site.leader().rest().send("POST", "/updates?dryRun=true", Rest.json(Map.of("release", digest)));
        return plan.body();
    }

    private static void print(String feature, String grade, double taken, GroupWatch.Seen seen) {
        System.out.printf(
                Locale.ROOT,
                "%-22s %-5s %7.1f s %8.2f s %7.2f s %10.2f s%n",
                feature,
                grade,
                taken,
                seen.rest(),
                seen.link(),
                seen.unreachable());
    }

    private void check(String feature, String version, JsonNode rollout, int aim, GroupWatch.Seen seen)
            throws IOException {
        if (!rollout.path("state").asString().equals("done")) {
            faults.add(feature + ": " + rollout);
        }
        String bundle = feature.equals(AGENT) ? "org.bowline.api" : "org." + feature.replace('-', '.');
        String missing = site.versionMismatch(bundle, version);
        if (!missing.isEmpty()) {
            faults.add(missing);
        }
        seen.wrong().forEach(what -> faults.add(feature + ": " + what));
        if (seen.unreachable() > aim && !feature.equals(AGENT)) {
            faults.add("%s: a host was shown Unreachable for %.2f s, the target is %d s"
                    .formatted(feature, seen.unreachable(), aim));
        }
    }
}
