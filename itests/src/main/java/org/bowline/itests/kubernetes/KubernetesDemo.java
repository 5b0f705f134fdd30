package org.bowline.itests.kubernetes;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.bowline.itests.Agent;

/** The steps of {@code bowline-demo --kubernetes}. */
public final class KubernetesDemo {
    private static final int HOSTS = 4;

    private final KubernetesSite site;
    private final Consumer<String> print;

    /** @param print receives one line for each step */
    public KubernetesDemo(KubernetesSite site, Consumer<String> print) {
        this.site = site;
        this.print = print;
    }

    /** Creates a cluster that serves a page, cuts the power of one host, and returns when that host is back. */
    public void play(String adminHash) throws IOException {
        Path bundle = Inputs.bundle(Inputs.VERSION);
        print.accept("Starting and linking " + HOSTS + " hosts");
        site.startLinked(HOSTS, adminHash);
        print.accept("Uploading " + bundle.getFileName() + " and the application's image");
        String digest = site.upload(bundle);
        site.upload(Inputs.busybox());
        print.accept(
                "Creating a cluster of three control-plane nodes and a worker, with virtual IP " + site.virtualIp());
        site.createCluster(site.planCluster(digest));
        site.kubectl("get", "nodes").lines().forEach(print);
        print.accept("Installing the Helm chart examples/charts/hello");
        site.installHello(HOSTS);
        printPage();
        loseVirtualIpHolder();
    }

    private void loseVirtualIpHolder() throws IOException {
        List<Agent> holders = site.virtualIpHolders();
        if (holders.size() != 1) {
            throw new IOException(holders.size() + " hosts have the virtual IP, expected 1");
        }
        Agent holder = holders.get(0);
        print.accept("Cutting the power of " + holder.name() + ", which has the virtual IP");
        try (RequestLoad load = new RequestLoad(site.virtualIp(), 80)) {
            Instant off = Instant.now();
            site.powerOff(holder);
            load.awaitNoFailuresFor(Duration.ofSeconds(5));
            print.accept("The virtual IP moved to %s, and requests stopped failing after %.1f s"
                    .formatted(
                            site.virtualIpHolders().get(0).name(),
                            load.failingAfter(off).toMillis() / 1000.0));
        }
        printPage();
        print.accept("Powering on " + holder.name());
        site.powerOn(holder);
        site.awaitSettled();
    }

    private void printPage() throws IOException {
        print.accept(page() + " is served by pod "
                + RequestLoad.get(site.virtualIp(), 80).strip());
    }

    /** The URL of the application. */
    public String page() {
        return "http://" + site.virtualIp() + "/";
    }
}
