package org.bowline.itests.browser;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.itests.Agent;
import org.bowline.itests.AgentFiles;
import org.bowline.itests.ExternalProgram;
import org.bowline.itests.kubernetes.KubernetesSite;

/**
 * Measures how soon each page of a large site shows its data. Run it with {@code itests/benchmark pages}. It is among
 * the browser tests because only they have Playwright.
 */
public final class PageBenchmark {
    private static final String USAGE = """
            Usage: itests/benchmark pages [--keep]
            Runs two nodes in namespaces, as root, with 50 applications and 100 volumes. Measures each page in Chromium, after a
            click and with an empty cache, and compares that with kubectl get. With --keep, the site keeps running afterwards.""";
    private static final String PASSWORD = "a long enough password";
    private static final int ROUNDS = 5;
    private static final String CLAIM = LargeSite.FIRST + "/data-web-0";

    /** In an order in which each page has a link to the next one. */
    private static final List<Target> PAGES = List.of(
            target("Linked Edge Hosts", "/hosts", "code.token", "tbody tr + tr"),
            target("Content", "/content", rowsOf("Content items")),
            target("Cluster", "/cluster", rowsOf("Nodes"), rowsOf("Workloads")),
            target("Applications", "/applications", rowsOf("Applications"), rowsOf("Application packages")),
            target("One application", "/applications?name=" + LargeSite.FIRST, ".facts .chip", ".graph-canvas canvas"),
            target("Volumes", "/volumes", rowsOf("Volumes")),
            target("One volume", "/volumes?claim=" + CLAIM, rowsOf("Snapshots"), ".graph-canvas canvas"),
            target("Backups", "/backups", ".facts", rowsOf("etcd backups on this node")),
            target("Updates", "/updates", "[aria-label='Releases and versions']"),
            target("Configuration", "/config", ".setting"),
            target("Access", "/access", rowsOf("Users")),
            target("Activity", "/activity", ".timeline .told code"),
            target("This host", "/host", ".graph-canvas canvas"),
            target("Diagnostics", "/diagnostics", rowsOf("Transport")),
            target("Overview", "/", ".tile", ".graph-spark", rowsOf("Applications")));

    /** @param data see {@link PageTimer#load} */
    private record Target(String title, String path, String data) {}

    private PageBenchmark() {}

    private static Target target(String title, String path, String... selectors) {
        String data = Stream.of(selectors).map(one -> ":has(" + one + ")").collect(Collectors.joining());
        return new Target(title, path, data);
    }

    private static String rowsOf(String table) {
        return "table[aria-label='" + table + "'] tbody tr";
    }

    /** Prints the figures. */
    public static void main(String[] args) throws IOException, InterruptedException {
        boolean keep = List.of(args).equals(List.of("--keep"));
        if (args.length > 0 && !keep) {
            System.out.println(USAGE);
            System.exit(args[0].equals("--help") ? 0 : 2);
        }
        try (KubernetesSite site = new KubernetesSite(Path.of(System.getProperty("bowline.home")))) {
            try {
                System.out.println("Creating a cluster of two nodes");
                site.startLinked(2, AgentFiles.hash(PASSWORD));
                LargeSite.fill(site);
                measure(site.agents().get(0).url(), site.laptopCommand("kubectl", "get", "pods,pvc", "-A"));
            } catch (IOException | RuntimeException e) {
                System.err.println(site.diagnostics());
                throw e;
            } finally {
                if (keep) {
                    awaitEnter(site.agents().get(0));
                }
            }
        }
    }

    private static void awaitEnter(Agent leader) throws IOException {
        System.out.printf("Sign in at %s as admin, with \"%s\". Press Enter to stop.%n", leader.url(), PASSWORD);
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine();
    }

    /**
     * Visits all pages in each round, so that a busy moment does not spoil all samples of one page.
     *
     * @param peer a command that lists the same site
     */
    static void measure(String url, List<String> peer) throws IOException {
        Map<Target, List<Long>> clicks = new LinkedHashMap<>();
        Map<Target, List<Long>> loads = new LinkedHashMap<>();
        List<Long> ofPeer = new ArrayList<>();
        try (Chromium chromium = new Chromium()) {
            LocalUi signIn = chromium.open(url).go("/");
            signIn.signInAgain(PASSWORD);
            signIn.see(LargeSite.APPLICATIONS + " installed", LargeSite.VOLUMES + " volumes");
            signIn.close();
            for (int round = 0; round < ROUNDS; round++) {
                clickThrough(chromium, url, clicks);
                loadEach(chromium, url, loads);
                long start = System.nanoTime();
                ExternalProgram.capture(peer);
                ofPeer.add(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start));
            }
        }

        long reference = median(ofPeer);
        System.out.printf("Median and longest of %d rounds. kubectl get pods,pvc -A: %d ms%n", ROUNDS, reference);
        System.out.printf("%-18s %-32s %s%n", "Page", "After a click", "With an empty cache");
        for (Target page : PAGES) {
            System.out.printf(
                    "%-18s %-32s %s%n",
                    page.title(), describe(clicks.get(page), reference), describe(loads.get(page), reference));
        }
    }

    private static void clickThrough(Chromium chromium, String url, Map<Target, List<Long>> millis) {
        try (PageTimer tab = new PageTimer(chromium.tabWithEmptyCache())) {
            Target last = PAGES.get(PAGES.size() - 1);
            tab.load(url + last.path(), last.data());
            for (Target page : PAGES) {
                millis.computeIfAbsent(page, any -> new ArrayList<>()).add(tab.follow(page.path(), page.data()));
            }
        }
    }

    private static void loadEach(Chromium chromium, String url, Map<Target, List<Long>> millis) {
        for (Target page : PAGES) {
            try (PageTimer tab = new PageTimer(chromium.tabWithEmptyCache())) {
                millis.computeIfAbsent(page, any -> new ArrayList<>()).add(tab.load(url + page.path(), page.data()));
            }
        }
    }

    private static String describe(List<Long> millis, long reference) {
        long median = median(millis);
        double ratio = (double) median / reference;
        return String.format(Locale.ROOT, "%4d ms, %4d ms; ratio %.1f", median, Collections.max(millis), ratio);
    }

    private static long median(List<Long> millis) {
        return millis.stream().sorted().toList().get(millis.size() / 2);
    }
}
