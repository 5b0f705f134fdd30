package org.bowline.itests.kubernetes;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.bowline.itests.ExternalProgram;
import org.bowline.itests.Rest;
import org.bowline.itests.Site;

/**
 * Compares {@code site:apply} with a script of the separate commands. Each sets up {@code examples/sites/ferry} on
 * three newly linked hosts, from the upload until the first backup has been written. Run it with
 * {@code itests/benchmark site}.
 */
public final class SiteBenchmark {
    private static final String USAGE = """
            Usage: itests/benchmark site [RUNS]
            Sets up the example site with site:apply and with separate commands, in turns. The default is one run.""";
    private static final int HOSTS = 3;

    /** Prepares a site, and returns the part that is timed. */
    private interface Method {
        Timed prepare(KubernetesSite site, ExampleSite example) throws IOException;
    }

    private interface Timed {
        void run() throws IOException;
    }

    private SiteBenchmark() {}

    public static void main(String[] args) throws IOException {
        if (args.length > 1 || (args.length == 1 && !args[0].matches("[1-9]"))) {
            System.out.println(USAGE);
            System.exit(List.of(args).contains("--help") ? 0 : 2);
        }
        for (int run = args.length == 0 ? 1 : Integer.parseInt(args[0]); run > 0; run--) {
            double script = seconds(SiteBenchmark::separateCommands);
            double apply = seconds(SiteBenchmark::sitePackage);
            System.out.printf(
                    Locale.ROOT,
                    "Separate commands: %.1f s, site:apply: %.1f s, ratio: %.2f%n",
                    script,
                    apply,
                    apply / script);
        }
    }

    private static double seconds(Method method) throws IOException {
        try (KubernetesSite site = new KubernetesSite(Path.of(System.getProperty("bowline.home")))) {
            site.beforeFirstStart(ExampleSite::trustPublisher);
            site.startLinked(HOSTS, "");
            Timed timed = method.prepare(site, new ExampleSite(site));
            ExternalProgram.run("sync"); // earlier writes would slow down etcd
            long start = System.nanoTime();
            timed.run();
            return (System.nanoTime() - start) / 1e9;
        }
    }

    private static Timed sitePackage(KubernetesSite site, ExampleSite example) throws IOException {
        String[] command = ExampleSite.applyCommand(example.pack("ferry-1.site.tar"), example.prepareVariables());
        return () -> example.run(command);
    }

    private static Timed separateCommands(KubernetesSite site, ExampleSite example) throws IOException {
        Map<String, String> variables = example.prepareVariables();
        String domain = ExampleSite.SHIP + ".internal";
        String values = " -y --set ingress.domain=" + domain;
        List<String> afterSync = List.of(
                "setting:set bowline.ingress -y domain=" + domain,
                "cluster:create %s -y --control-plane edge-1,edge-2,edge-3 --set virtual-ip=%s"
                        .formatted(ExampleSite.SHIP, site.virtualIp()),
                "app:install guestbook --set title=Welcome" + values,
                "app:install guestbook --name logbook --set title=Log --set theme=dark --set port=8081" + values,
                "setting:set bowline.backup -y host=edge-1 keep=14 directory=%s publicKeys=%s"
                        .formatted(ExampleSite.DISK, variables.get("backupKey")));
        return () -> {
            example.run("content:add", Inputs.bundle(Inputs.VERSION).toString());
            example.run("content:add", Inputs.application("guestbook-1.0.0.tar").toString());
            site.awaitSynced();
            for (String command : afterSync) {
                example.run(command.split(" "));
            }
            Rest leader = site.agents().get(0).rest();
            Site.await(
                    "the first backup is written",
                    Site.TIMEOUT,
                    () -> leader.get("/backups/status").hasNonNull("time"));
        };
    }
}
