package org.bowline.itests.kubernetes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.bowline.itests.Agent;

/** The steps of {@code bowline-demo --kubernetes}. */
public final class KubernetesDemo {
    private static final int HOSTS = 4;
    private static final int PORT = 8080;

    private final KubernetesSite site;
    private final Consumer<String> print;

    /** @param print receives one line for each step */
    public KubernetesDemo(KubernetesSite site, Consumer<String> print) {
        this.site = site;
        this.print = print;
    }

    /**
     * Applies the example site package and an update of it, cuts the power of one host, and returns when that host is
     * back.
     */
    public void play(String adminHash) throws IOException {
        ExampleSite example = new ExampleSite(site);
        print.accept("Starting and linking " + HOSTS + " hosts");
        site.beforeFirstStart(ExampleSite::trustPublisher);
        site.startLinked(HOSTS, adminHash);
        print.accept("Packing examples/sites/ferry/site.yaml");
        run(example, ExampleSite.applyCommand(example.pack("ferry-1.site.tar"), example.prepareVariables()));
        site.fetchKubeconfig();
        site.kubectl("get", "nodes").lines().forEach(print);

        example.edit("version: 1", "version: 2");
        example.edit("guestbook-1.0.0.tar", example.link(Inputs.application("guestbook-1.1.0.tar")));
        Path update = example.pack("ferry-2.update.site.tar", "--have=" + example.receipt());
        print.accept(
                "With the site's receipt, a package with a new guestbook has " + Files.size(update) / 1000 + " kB");
        run(example, ExampleSite.applyCommand(update, Map.of()));
        print.accept("$ bowline show " + ExampleSite.SHIP + ".receipt");
        example.run("show", example.receipt().toString()).lines().forEach(print);
        loseVirtualIpHolder(example);
    }

    private void run(ExampleSite example, String... command) throws IOException {
        print.accept("$ bowline " + String.join(" ", command));
        example.run(command).lines().forEach(print);
    }

    private void loseVirtualIpHolder(ExampleSite example) throws IOException {
        List<Agent> holders = site.virtualIpHolders();
        if (holders.size() != 1) {
            throw new IOException(holders.size() + " hosts have the virtual IP, expected 1");
        }
        Agent holder = holders.get(0);
        print.accept("Cutting the power of " + holder.name() + ", which has the virtual IP");
        try (RequestLoad load = new RequestLoad(site.virtualIp(), PORT)) {
            Instant off = Instant.now();
            site.powerOff(holder);
            load.awaitNoFailuresFor(Duration.ofSeconds(5));
            print.accept("The virtual IP moved to %s, and requests stopped failing after %.1f s"
                    .formatted(
                            site.virtualIpHolders().get(0).name(),
                            load.failingAfter(off).toMillis() / 1000.0));
        }
        run(example, "app:list");
        print.accept("Powering on " + holder.name());
        site.powerOn(holder);
        if (holder == site.agents().get(0)) {
            example.mountDisk();
        }
        site.awaitSettled();
    }

    /** The URL of the application. */
    public String page() {
        return "http://" + site.virtualIp() + ":" + PORT + "/";
    }
}
