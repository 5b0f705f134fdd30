package org.bowline.itests;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bowline.itests.kubernetes.KubernetesSite;
import org.bowline.itests.release.ReleaseSite;

/** Starts packaged agents for tests, and locates the installation directory and the agents' files. */
public final class TestAgents {
    /**
     * A JVM option for agents that transfer a lot of data. It adds a second to startup, and makes TLS ten times faster.
     */
    public static final String FAST_CIPHERS = "-XX:TieredStopAtLevel=4";

    private static final Path TARGET = Path.of("target").toAbsolutePath();
    private static final int STARTS_AT_ONCE = 3; // more would be no faster on two cores

    private TestAgents() {}

    /** The installation directory, as set by the build. */
    public static Path home() {
        return Path.of(System.getProperty("bowline.home"));
    }

    /** The version of the agent and its modules. */
    public static String product() {
        String name = String.valueOf(home().getFileName());
        return name.substring(name.lastIndexOf('-') + 1);
    }

    /** Creates a directory that is kept after the test, so that its logs can be inspected. */
    public static Path fresh(String name) throws IOException {
        Path all = Files.createDirectories(TARGET.resolve("agents"));
        return Files.createTempDirectory(all, name + "-");
    }

    /** Creates an empty site. Its agents write to a directory with the given name, and use {@link WarmStart}. */
    public static Site site(String folder) throws IOException {
        Site site = new Site(home(), fresh(folder));
        site.beforeFirstStart(WarmStart::prepare);
        return site;
    }

    /** Starts standalone agents with the given names and waits until they are ready. */
    public static Site started(String folder, String... names) throws IOException {
        return start(site(folder), names);
    }

    /** Starts agents with the given names, links them and waits until they are Synced. The first one is the leader. */
    public static Site linked(String folder, String... names) throws IOException {
        Site site = started(folder, names);
        site.linkAll();
        return site;
    }

    /**
     * Starts linked agents that trust one release publisher. The first one is the leader.
     *
     * @param files the directory for releases and generated content
     */
    public static ReleaseSite releaseSite(String folder, Path files, String... names) throws IOException {
        ReleaseSite site = new ReleaseSite(home(), fresh(folder), files);
        site.beforeFirstStart(WarmStart::prepare);
        start(site, names).linkAll();
        return site;
    }

    /** Starts linked agents on hosts that can run Kubernetes. The first one is the leader. Requires root. */
    public static KubernetesSite kubernetesSite(int hosts, Site.Setup... setups) throws IOException {
        return kubernetesSite(hosts, "", setups);
    }

    /** @param adminHash hash of the admin's password; empty if no admin is provisioned */
    public static KubernetesSite kubernetesSite(int hosts, String adminHash, Site.Setup... setups) throws IOException {
        KubernetesSite site = new KubernetesSite(home());
        try {
            site.beforeFirstStart(WarmStart::prepare);
            for (Site.Setup setup : setups) {
                site.beforeFirstStart(setup);
            }
            site.startLinked(hosts, adminHash);
            return site;
        } catch (IOException e) {
            System.err.println(site.diagnostics());
            site.close();
            throw e;
        }
    }

    private static Site start(Site site, String... names) throws IOException {
        for (int i = 0; i < names.length; i++) {
            site.start(agent(names[i]));
            if (i % STARTS_AT_ONCE == STARTS_AT_ONCE - 1) {
                site.awaitReady();
            }
        }
        site.awaitReady();
        return site;
    }

    /** The port of the agent's preferred transport. */
    public static int port(Agent agent) throws IOException {
        boolean ssh = transport().equals("ssh");
        return ssh ? agent.files().ssh(agent.base()) : agent.files().tls();
    }

    /** The transport that agents prefer by default; {@code -Dbowline.transport=ssh} changes it. */
    public static String transport() {
        return System.getProperty("bowline.transport", "tls");
    }

    /** The feature of the default transport. */
    public static String transportFeature() {
        return "bowline-transport-" + transport();
    }

    /** The OSGi bundle of the default transport. */
    public static String transportBundle() {
        return "org.bowline.transport." + transport();
    }

    /** The configuration for an agent on loopback, with newly allocated ports. */
    public static AgentFiles agent(String name) throws IOException {
        return agent(name, "");
    }

    /** @param adminHash hash of the admin's password; empty if no admin is provisioned */
    public static AgentFiles agent(String name, String adminHash) throws IOException {
        String ip = "127.0.0.1";
        return new AgentFiles(name, ip, Ports.free(ip), Ports.free(ip), adminHash, AgentFiles.secret(), "");
    }

    /**
     * Copies the installation directory into a folder, and returns the copy, which does not start the given modules.
     */
    public static Path homeWithout(Path folder, String... modules) throws IOException {
        String feature = "(" + String.join("|", modules) + ")";
        Path home = folder.resolve(home().getFileName());
        ExternalProgram.run("cp", "-a", home().toString(), home.toString());
        Path features = home.resolve("etc/org.apache.karaf.features.cfg");
        Files.writeString(
                features,
                Files.readString(features).replaceAll(", " + feature + "/[\\w.-]+|" + feature + "/[\\w.-]+, ", ""));
        Path startup = home.resolve("etc/startup.properties");
        Files.writeString(startup, Files.readString(startup).replaceAll("(?m)^.*/" + feature + "/.*\n", ""));
        return home;
    }
}
