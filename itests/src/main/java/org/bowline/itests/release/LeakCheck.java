package org.bowline.itests.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bowline.itests.Agent;
import org.bowline.itests.AgentFiles;
import org.bowline.itests.ExternalProgram;
import org.bowline.itests.scale.ProcessUsage;

/**
 * Repeats an operation on a packaged leader and its follower, and fails if either leaks class loaders, classes,
 * threads, heap, sockets or open files. By default it replaces each module 20 times under sync and REST load. With
 * {@code link} it unlinks and relinks the follower.
 *
 * <p>Run on demand: {@code java -Dtimes=20 -Dbowline.home=… -cp … org.bowline.itests.release.LeakCheck
 * [link|FEATURE]...}. The canary observation period is set to 0 instead of 22 s.
 */
public final class LeakCheck {
    private static final int TIMES = Integer.getInteger("times", 20);
    private static final int LOAD = 16; // MB
    private static final int WARM_UP = 3; // repetitions that are not measured
    private static final Duration ROLLOUT = Duration.ofMinutes(3);
    private static final int SETTLE_SECONDS = 45; // all pools stop their idle threads within 30 s
    private static final int LOADER_TOLERANCE = 4; // some are freed late; a real leak retains one per repetition
    private static final int CLASS_TOLERANCE =
            1000; // allows for late unloading, and for classes that the JDK generates for reflection
    private static final String LINK = "link";

    private final ReleaseSite site;
    private final Rollouts rollouts;
    private final Path folder;
    private int number;

    private LeakCheck(ReleaseSite site, Path folder) {
        this.site = site;
        this.folder = folder;
        rollouts = new Rollouts(site.leader(), ROLLOUT);
    }

    /** Repeats the operations named in the arguments. Exits with code 1 if it finds a leak. */
    public static void main(String[] args) throws Exception {
        Path folder = Files.createTempDirectory("bowline-leaks-");
        System.out.println("logs in " + folder + "/*/log");
        Path home = folder.resolve("home");
        ExternalProgram.run("cp", "-a", System.getProperty("bowline.home"), home.toString());
        Files.writeString(home.resolve("etc/bowline.update.cfg"), "canary.seconds = 0\n");
        List<String> grown;
        try (ReleaseSite site = new ReleaseSite(home, folder, folder)) {
            site.start(withBothTransports("leader", "127.0.0.71"));
            site.start(withBothTransports("follower", "127.0.0.72"));
            site.awaitReady();
            site.linkAll();
            List<String> repeated = args.length > 0 ? List.of(args) : ModuleOutages.MODULES;
            grown = new LeakCheck(site, folder).run(repeated);
        }
        grown.forEach(line -> System.out.println("GREW: " + line));
        System.out.println(grown.isEmpty() ? "no leaks found" : grown.size() + " leaks found");
        System.exit(grown.isEmpty() ? 0 : 1);
    }

    /** An agent that prefers SSH implicitly offers TLS too. */
    private static AgentFiles withBothTransports(String name, String ip) throws IOException {
        AgentFiles agent = AgentFiles.on(name, ip, "");
        boolean prefersSsh = System.getProperty("bowline.transport", "").equals("ssh");
        return prefersSsh ? agent : agent.with("transports: [tls, ssh]");
    }

    /** The resources that an agent holds. The class count covers all class loaders. */
    private record Usage(ProcessUsage process, long loaders, long classes) {
        private static final Pattern TOTAL = Pattern.compile("Total = \\d+ +(\\d+)");

        static Usage of(Agent agent) throws IOException {
            ProcessUsage process = ProcessUsage.of(agent);
            String stats = ProcessUsage.jcmd(agent.pid(), "VM.classloader_stats");
            Matcher total = TOTAL.matcher(stats);
            return new Usage(
                    process,
                    stats.lines()
                            .filter(line -> line.contains("BundleClassLoader"))
                            .count(),
                    total.find() ? Long.parseLong(total.group(1)) : 0);
        }

        List<String> growth(Usage before) {
            List<String> grown = new ArrayList<>(process.growth(before.process));
            if (loaders - before.loaders > LOADER_TOLERANCE) {
                grown.add("class loaders " + before.loaders + " -> " + loaders);
            }
            if (classes - before.classes > CLASS_TOLERANCE) {
                grown.add("classes " + before.classes + " -> " + classes);
            }
            return grown;
        }

        @Override
        public String toString() {
            return process + "  loaders " + loaders + "  classes " + classes;
        }
    }

    private List<String> run(List<String> repeated) throws Exception {
        for (String one : repeated) {
            repeat(one, WARM_UP);
        }
        List<String> grown = new ArrayList<>();
        Map<Agent, Usage> before = usage("at first");
        for (String one : repeated) {
            repeat(one, TIMES);
            Map<Agent, Usage> after = usage(one);
            after.forEach((agent, usage) -> usage.growth(Objects.requireNonNull(before.get(agent)))
                    .forEach(what -> grown.add(one + " on " + agent.name() + ": " + what)));
            before.putAll(after);
        }
        return grown;
    }

    private void repeat(String what, int times) throws Exception {
        long began = System.nanoTime();
        if (what.equals(LINK)) {
            for (int i = 0; i < times; i++) {
                relink(i % 2 == 0);
            }
        } else {
            update(what, times);
        }
        System.out.println(what + ": " + (System.nanoTime() - began) / 1_000_000 / times + " ms each");
    }

    private void relink(boolean byLeader) throws IOException {
        Agent follower = site.group().get(1);
        site.unlink(follower, byLeader ? site.leader() : follower);
        site.link(follower);
    }

    private void update(String feature, int times) throws Exception {
        try (GroupWatch watch = new GroupWatch(site.group());
                SyncLoad load = new SyncLoad(site.group(), folder.resolve("load.bin"), LOAD).begin()) {
            for (int i = 0; i < times; i++) {
                number++;
                rollouts.all(site.releases().next(feature, "0.1." + number, number));
            }
        }
    }

    /** Samples each agent's resources after idle threads have exited. */
    private Map<Agent, Usage> usage(String when) throws Exception {
        TimeUnit.SECONDS.sleep(SETTLE_SECONDS);
        Map<Agent, Usage> all = new LinkedHashMap<>();
        for (Agent agent : site.group()) {
            all.put(agent, Usage.of(agent));
            System.out.println(when + ", " + agent.name() + ": " + all.get(agent));
        }
        return all;
    }
}
