package org.bowline.itests;

import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.bowline.itests.scale.ProcessUsage;

/**
 * Measures an agent's footprint: the time and CPU it needs to start responding, and its memory, threads and CPU usage
 * while idle. It is measured twice: with TLS only, and with both transports. The baseline is the same distribution
 * stripped down to Karaf, SCR and Jetty.
 *
 * <p>Run on demand: {@code java -Dbowline.home=… -cp … org.bowline.itests.Footprint [rounds]}.
 */
public final class Footprint {
    private static final int SETTLE_SECONDS = 20; // lets JIT compilation finish
    private static final int REST_SECONDS = 30;
    private static final String IP = "127.0.0.1";

    /** The wall-clock and CPU seconds from start until the agent responds. */
    private record Start(double wall, double cpu) {}

    /** A configuration being measured. */
    private record Subject(String name, Path home, String settings, List<Start> first, List<Start> warm) {
        Subject(String name, Path home, String settings) {
            this(name, home, settings, new ArrayList<>(), new ArrayList<>());
        }
    }

    private final Path folder;
    private final Subject emptyKaraf;
    private final int emptyPort;

    private Footprint(Path folder, Path home) throws IOException {
        this.folder = folder;
        this.emptyPort = Ports.free(IP);
        this.emptyKaraf = new Subject("empty-karaf", emptyHome(home), "");
    }

    /** Runs the measurements and prints the results. */
    public static void main(String[] args) throws Exception {
        int rounds = args.length > 0 ? Integer.parseInt(args[0]) : 3;
        Path home = Path.of(System.getProperty("bowline.home"));
        new Footprint(Files.createTempDirectory("bowline-footprint-"), home).run(home, rounds);
    }

    private void run(Path home, int rounds) throws Exception {
        Subject tls = new Subject("tls", home, "transports: [tls]\ntransport: tls\n");
        Subject both = new Subject("tls-and-ssh", home, "transports: [tls, ssh]\ntransport: tls\n");
        for (int round = 1; round <= rounds; round++) {
            for (Subject subject : List.of(emptyKaraf, tls, both)) {
                measure(subject, round, round == rounds && !subject.equals(emptyKaraf));
            }
        }
        for (Subject subject : List.of(tls, both)) {
            print("first start, " + subject.name, subject.first, emptyKaraf.first);
            print("warm start, " + subject.name, subject.warm, emptyKaraf.warm);
        }
    }

    /** Measures the first start, then stops the agent cleanly and measures a warm start from Karaf's cache. */
    private void measure(Subject subject, int round, boolean atRest) throws Exception {
        int port = subject.equals(emptyKaraf) ? emptyPort : Ports.free(IP);
        AgentFiles files = new AgentFiles("edge", IP, port, Ports.free(IP), "", AgentFiles.secret(), subject.settings);
        try (Agent agent = new Agent(subject.home, folder.resolve(subject.name + "-" + round), files)) {
            subject.first.add(start(subject, agent));
            agent.stop();
            subject.warm.add(start(subject, agent));
            if (atRest) {
                measureAtRest(subject.name, agent);
            }
            agent.stop();
        }
    }

    private Start start(Subject subject, Agent agent) throws Exception {
        long began = System.nanoTime();
        agent.start();
        if (subject.equals(emptyKaraf)) {
            Site.await("the empty Karaf responds", Site.TIMEOUT, () -> responds(agent));
        } else {
            agent.awaitReady();
        }
        return new Start((System.nanoTime() - began) / 1e9, agent.cpuSeconds());
    }

    private static boolean responds(Agent agent) {
        try {
            return agent.rest().send("GET", "/", BodyPublishers.noBody()).status() > 0;
        } catch (IOException e) {
            return false; // not listening yet
        }
    }

    private static void measureAtRest(String name, Agent agent) throws Exception {
        TimeUnit.SECONDS.sleep(SETTLE_SECONDS);
        double before = agent.cpuSeconds();
        TimeUnit.SECONDS.sleep(REST_SECONDS);
        double share = 100 * (agent.cpuSeconds() - before) / REST_SECONDS;
        long rss = ProcessUsage.rss(agent.pid()); // read before ProcessUsage.of forces a GC
        int threads = ProcessUsage.of(agent).threadCount();
        System.out.printf(
                Locale.ROOT, "%s at rest: RSS %d KB, %d threads, CPU %.2f %% of a core%n", name, rss, threads, share);
    }

    private static void print(String what, List<Start> agent, List<Start> empty) {
        double wall = median(agent, Start::wall);
        double cpu = median(agent, Start::cpu);
        double emptyWall = median(empty, Start::wall);
        double emptyCpu = median(empty, Start::cpu);
        System.out.printf(
                Locale.ROOT,
                "%s, medians of %d: %.1f s wall, %.1f s CPU; empty Karaf %.1f s, %.1f s; difference %+.1f s, %+.1f s%n",
                what,
                agent.size(),
                wall,
                cpu,
                emptyWall,
                emptyCpu,
                wall - emptyWall,
                cpu - emptyCpu);
    }

    private static double median(List<Start> starts, ToDoubleFunction<Start> of) {
        return starts.stream()
                .mapToDouble(of)
                .sorted()
                .skip(starts.size() / 2)
                .findFirst()
                .orElseThrow();
    }

    /** Copies the distribution without Bowline's modules, and configures Jetty for HTTPS with a new key. */
    private Path emptyHome(Path product) throws IOException {
        Path home = folder.resolve("empty-home");
        ExternalProgram.run("cp", "-a", product.toString(), home.toString());
        Path features = home.resolve("etc/org.apache.karaf.features.cfg");
        Files.writeString(
                features, Files.readString(features).replaceAll("(?m)^(featuresBoot *=).*$", "$1 scr, bowline-http"));
        Path startup = home.resolve("etc/startup.properties");
        Files.writeString(
                startup,
                Files.readAllLines(startup).stream()
                        .filter(line -> !line.matches(".*(bowline|bouncycastle|jackson|yaml).*"))
                        .collect(Collectors.joining("\n", "", "\n")));
        Path keys = home.resolve("etc/keys.p12");
        String keytool =
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
        String options = " -genkeypair -alias empty -keyalg EC -dname CN=empty -storetype PKCS12 -storepass footprint";
        ExternalProgram.run((keytool + options + " -keystore " + keys).split(" "));
        Path custom = home.resolve("etc/custom.properties");
        Files.writeString(
                custom,
                Files.readString(custom).replace("https.enable = false", "https.enable = true")
                        + """
                        org.osgi.service.http.port.secure = %d
                        org.apache.felix.https.jetty.protocols.included = TLSv1.3
                        org.apache.felix.https.keystore = %s
                        org.apache.felix.https.keystore.type = PKCS12
                        org.apache.felix.https.keystore.password = footprint
                        org.apache.felix.https.keystore.key.password = footprint
                        """.formatted(emptyPort, keys));
        return home;
    }
}
