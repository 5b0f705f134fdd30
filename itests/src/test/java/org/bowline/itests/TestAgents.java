package org.bowline.itests;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bowline.itests.release.ReleaseSite;

/** Starts packed agents for tests, and says where the product and the files of its agents are. */
public final class TestAgents {
    /** JVM option for agents that transfer much: it costs a second at the start, and makes TLS ten times as fast. */
    public static final String FAST_CIPHERS = "-XX:TieredStopAtLevel=4";

    private static final Path TARGET = Path.of("target").toAbsolutePath();
    private static final int STARTS_AT_ONCE = 3; // more would not finish sooner on two cores

    private TestAgents() {}

    /** The unpacked product, as the build names it. */
    public static Path home() {
        return Path.of(System.getProperty("bowline.home"));
    }

    /** The version of the product and of its modules. */
    public static String product() {
        String name = String.valueOf(home().getFileName());
        return name.substring(name.lastIndexOf('-') + 1);
    }

    /** A new folder that stays after the test, so that logs can be read. */
    public static Path fresh(String name) throws IOException {
        Path all = Files.createDirectories(TARGET.resolve("agents"));
        return Files.createTempDirectory(all, name + "-");
    }

    /** A site without agents yet. Its agents write below a folder of that name, and have a {@link WarmStart}. */
    public static Site site(String folder) throws IOException {
        Site site = new Site(home(), fresh(folder));
        site.beforeFirstStart(WarmStart::prepare);
        return site;
    }

    /** Agents with these names, which are ready and not linked. */
    public static Site started(String folder, String... names) throws IOException {
        return start(site(folder), names);
    }

    /** Agents with these names, which are linked and Synced. The first one leads. */
    public static Site linked(String folder, String... names) throws IOException {
        Site site = started(folder, names);
        site.linkAll();
        return site;
    }

    /**
     * Linked agents that trust one publisher of releases. The first one leads.
     *
     * @param files gets releases, and content for uploads
     */
    public static ReleaseSite releaseSite(String folder, Path files, String... names) throws IOException {
        ReleaseSite site = new ReleaseSite(home(), fresh(folder), files);
        site.beforeFirstStart(WarmStart::prepare);
        start(site, names).linkAll();
        return site;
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

    /** The port on which other hosts dial that agent first. */
    public static int port(Agent agent) throws IOException {
        boolean ssh = transport().equals("ssh");
        return ssh ? agent.files().ssh(agent.base()) : agent.files().tls();
    }

    /** The transport that agents prefer by default; {@code -Dbowline.transport=ssh} changes it. */
    public static String transport() {
        return System.getProperty("bowline.transport", "tls");
    }

    /** The feature of that transport. */
    public static String transportFeature() {
        return "bowline-transport-" + transport();
    }

    /** The OSGi bundle of that transport. */
    public static String transportBundle() {
        return "org.bowline.transport." + transport();
    }

    /** The configuration of an agent on loopback, with free ports of its own. */
    public static AgentFiles agent(String name) throws IOException {
        return agent(name, "");
    }

    /** @param adminHash hash of the admin's password; empty if no admin is provisioned */
    public static AgentFiles agent(String name, String adminHash) throws IOException {
        String ip = "127.0.0.1";
        return new AgentFiles(name, ip, Ports.free(ip), Ports.free(ip), adminHash, AgentFiles.secret(), "");
    }
}
