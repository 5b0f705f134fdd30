package org.bowline.itests.kubernetes;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.bowline.itests.Agent;
import org.bowline.itests.ExternalProgram;
import org.bowline.itests.Site;

/**
 * Compares snapshots with restic, and measures a restore after the loss of a host. Run it with {@code itests/benchmark
 * snapshots}.
 */
public final class SnapshotBenchmark {
    private static final String USAGE = """
   Usage: itests/benchmark snapshots [files] [database] [restore]

   Runs three nodes in namespaces, as root. Needs restic, rclone and pgbench. Runs all parts unless you name some.
     files      100 000 files of 4 KiB: the first snapshot, and three after changing 1 % of the files
     database   2 GiB of PostgreSQL: the first snapshot, six after changing 1 % of the rows, and three under load
     restore    powers off the host of a 1 GiB database; time from the restore until the application serves

   Bowline stores each snapshot locally and on one other host. restic writes only to the other host.""";
    private static final List<String> PARTS = List.of("files", "database", "restore");
    private static final String CLAIM = GuestbookDatabase.CLAIM;
    private static final int RUNS = 3;
    private static final int RESTIC_PORT = 8000;
    private static final int AGENT_PORT = 5082;

    private record Result(double seconds, double mebibytes) {}

    private interface Action {
        void run() throws IOException;
    }

    private final KubernetesSite site;
    private final GuestbookDatabase database;

    private SnapshotBenchmark(KubernetesSite site) {
        this.site = site;
        database = new GuestbookDatabase(site);
    }

    /** Runs the parts that the arguments name, or all parts. */
    public static void main(String[] args) throws IOException {
        List<String> parts = args.length == 0 ? PARTS : List.of(args);
        if (!PARTS.containsAll(parts)) {
            System.out.println(USAGE);
            System.exit(parts.contains("--help") ? 0 : 2);
        }
        try (KubernetesSite site = new KubernetesSite(Path.of(System.getProperty("bowline.home")))) {
            SnapshotBenchmark benchmark = new SnapshotBenchmark(site);
            benchmark.prepare();
            if (parts.contains("files")) {
                benchmark.smallFiles();
            }
            if (parts.contains("database")) {
                benchmark.largeDatabase();
            }
            if (parts.contains("restore")) {
                benchmark.loseHost();
            }
        }
    }

    private void prepare() throws IOException {
        site.startLinked(3, "");

        site.createCluster(site.planCluster(site.upload(Inputs.bundle(Inputs.VERSION))));
        Agent first = site.agents().get(0);
        site.on(
                first,
                "%s/bin/bowline --base %s setting:set bowline.snapshots copies=1 intervalMinutes=600 -y --no-wait"
                        .formatted(first.home(), first.base()));
        database.install();
        database.sql("ALTER SYSTEM SET autovacuum = off"); // both programs must see the same changes
        database.sql("ALTER SYSTEM SET max_wal_size = '96MB'");
        database.sql("SELECT pg_reload_conf()");
        snapshot();
        site.on(
                copyHost(),
                "HOME=/run setsid -f rclone serve restic --addr :%d /var/lib/restic >/dev/null 2>&1; curl -s --noproxy '*' --retry 9 --retry-connrefused localhost:%1$d"
                        .formatted(RESTIC_PORT));
        site.on(site.volumeHost(CLAIM), restic("init"));
        site.on(site.volumeHost(CLAIM), restic("backup " + site.volumePath(CLAIM)));
        System.out.print(ExternalProgram.run("restic", "version"));
    }

    private Agent copyHost() throws IOException {
        return site.agent(site.volume(CLAIM).at("/newest/copies/0").asString());
    }

    private String restic(String arguments) throws IOException {
        return "NO_PROXY='*' RESTIC_PASSWORD=x restic -q --cache-dir /var/lib/restic-cache -r rest:http://%s:%d/ %s"
                .formatted(site.host(copyHost()).address(), RESTIC_PORT, arguments);
    }

    private void snapshot() throws IOException {
        site.complete("/volumes/guestbook/snapshots", Map.of());
    }

    private void onVolume(String script) throws IOException {
        site.on(site.volumeHost(CLAIM), "cd " + site.volumePath(CLAIM) + " && " + script);
    }

    private void smallFiles() throws IOException {
        onVolume(
                "for d in $(seq 100); do mkdir -p files/$d; base64 /dev/urandom | head -c 4000K | split -b 4K -a 3 -d - files/$d/; done");
        compare("100 000 files, first");
        for (int run = 0; run < RUNS; run++) {
            onVolume("for f in $(find files -type f | shuf -n 1000); do base64 /dev/urandom | head -c 4K >$f; done");
            compare("100 000 files, 1 % changed");
        }
        onVolume("rm -r files");
    }

    private void largeDatabase() throws IOException {
        database.fill(137);
        compare("2 GiB database, first");
        for (int run = 0; run < RUNS; run++) {
            database.sql("UPDATE pgbench_accounts SET abalance = abalance + 1 WHERE aid BETWEEN %1$d AND %1$d + 137000"
                    .formatted(run * 4_000_000));
            database.sql("CHECKPOINT");
            compare("2 GiB database, 1 % adjacent rows");
        }
        for (int run = 0; run < RUNS; run++) {
            database.sql("UPDATE pgbench_accounts SET abalance = abalance + 1 WHERE random() < 0.01");
            database.sql("CHECKPOINT");
            compare("2 GiB database, 1 % random rows");
        }
        Process load = new ProcessBuilder(database.command("pgbench", "-n", "-c4", "-T600"))
                .inheritIO()
                .start();
        try {
            for (int run = 0; run < RUNS; run++) {
                snapshot();
                System.out.println("2 GiB database under pgbench: pause "
                        + site.volume(CLAIM).at("/newest/pauseMillis") + " ms");
            }
        } finally {
            load.destroy();
        }
    }

    private void compare(String title) throws IOException {
        Agent host = site.volumeHost(CLAIM);
        String backup = restic("backup " + site.volumePath(CLAIM));
        Result peer = measure(host, RESTIC_PORT, () -> site.on(host, backup));
        Result own = measure(host, AGENT_PORT, this::snapshot);
        System.out.printf(
                Locale.ROOT,
                "%s: Bowline %.1f s, %.1f MiB, pause %s ms; restic %.1f s, %.1f MiB; ratios %.2f, %.2f%n",
                title,
                own.seconds(),
                own.mebibytes(),
                site.volume(CLAIM).at("/newest/pauseMillis"),
                peer.seconds(),
                peer.mebibytes(),
                own.seconds() / peer.seconds(),
                own.mebibytes() / peer.mebibytes());
    }

    /** Counts all IP packets from and to a port, in both directions. */
    private Result measure(Agent host, int port, Action action) throws IOException {
        String chain =
                "chain %1$s { type filter hook %1$s priority 0; tcp sport %2$d counter name traffic; tcp dport %2$d counter name traffic; };";
        site.on(
                host,
                "sync; echo 'table ip measured { counter traffic {}; %s %s }' | nft -f -"
                        .formatted(chain.formatted("input", port), chain.formatted("output", port)));
        long start = System.nanoTime();
        action.run();
        double seconds = (System.nanoTime() - start) / 1e9;
        String bytes = site.on(host, "nft list counter ip measured traffic; nft delete table ip measured")
                .replaceFirst("(?s).*bytes (\\d+).*", "$1");
        return new Result(seconds, Double.parseDouble(bytes) / (1 << 20));
    }

    private void loseHost() throws IOException {
        database.fill(64);
        snapshot();
        long bytes = site.volume(CLAIM).at("/newest/bytes").asLong();
        site.powerOff(site.volumeHost(CLAIM));
        long lost = System.nanoTime();
        Site.await(
                "the volume is unavailable",
                Site.TIMEOUT,
                () -> site.volume(CLAIM).path("state").asString().equals("unavailable"));
        long confirmed = System.nanoTime();
        site.complete("/volumes/guestbook/restore", Map.of());
        long restored = System.nanoTime();
        ExternalProgram.run(
                "timeout",
                "300",
                "sh",
                "-c",
                "until curl -sfm 2 --noproxy '*' -d entry %s:8080/cgi-bin/entries; do sleep 0.2; done"
                        .formatted(site.virtualIp()));
        System.out.printf(
                Locale.ROOT,
                "%d MiB: reported %.1f s after the power-off; from then, restored after %.1f s, and serving after %.1f s%n",
                bytes >> 20,
                (confirmed - lost) / 1e9,
                (restored - confirmed) / 1e9,
                (System.nanoTime() - confirmed) / 1e9);
    }
}
