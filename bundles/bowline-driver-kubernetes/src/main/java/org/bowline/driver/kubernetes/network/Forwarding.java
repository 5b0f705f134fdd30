package org.bowline.driver.kubernetes.network;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.net.NetworkCards;
import org.bowline.base.process.FileTree;
import org.bowline.driver.kubernetes.client.HostPrograms;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What this host would forward without Kubernetes, which turns on forwarding for all interfaces.
 *
 * @param routed the interfaces that forwarded packets before Kubernetes started in this boot, or {@link #ALL}
 * @param guests the interfaces of other containers and of virtual machines, whose programs have their own rules
 * @param switches the other bridges, which may be isolated on purpose. The frames between their ports pass the same
 *     hook as routed packets
 */
record Forwarding(List<String> routed, List<String> guests, List<String> switches) {
    static final String ALL = "all";

    /** See {@link #restore}. */
    static final String REMAINING_TABLE = "ip bowline-remaining";

    private static final Logger LOG = LoggerFactory.getLogger(Forwarding.class);
    private static final Path SETTINGS = Path.of("/proc/sys/net/ipv4/conf");
    private static final Path INTERFACES = Path.of("/sys/class/net");
    private static final Path BEFORE = Path.of("/run/bowline-forwarded-before"); // may outlast the node
    private static final Pattern DOCKER = Pattern.compile("docker.*|br-\\p{XDigit}{12}");

    /** Call this before {@link #enable}. The first call after a boot remembers the settings. */
    static Forwarding ofHost() throws IOException {
        if (Files.notExists(BEFORE)) {
            AtomicFiles.replace(
                    BEFORE, String.join("\n", forwardingInterfaces()).getBytes(StandardCharsets.UTF_8));
        }
        List<String> guests = new ArrayList<>();
        List<String> switches = new ArrayList<>();
        for (Path card : FileTree.children(INTERFACES).stream().sorted().toList()) {
            String name = card.getFileName().toString();
            // keepalived's interfaces belong to the LAN.
            if (name.equals(PodNetwork.BRIDGE) || name.startsWith("vrrp") || Files.exists(card.resolve("master"))) {
                continue;
            }
            if (NetworkCards.scope(name) == NetworkCards.Scope.INTERNAL) {
                guests.add(name);
            } else if (Files.isDirectory(card.resolve("bridge"))) {
                switches.add(name);
            }
        }
        return new Forwarding(Files.readAllLines(BEFORE), guests, switches);
    }

    private static List<String> forwardingInterfaces() throws IOException {
        List<String> names = new ArrayList<>();
        for (Path card : FileTree.children(SETTINGS)) {
            String name = card.getFileName().toString();
            if (!name.equals("default")
                    && Files.readAllLines(card.resolve("forwarding")).contains("1")) {
                names.add(name);
            }
        }
        return names;
    }

    /** Call this only while the rules of {@link FirewallRules} are in place. */
    static void enable() throws IOException {
        set(ALL, "1");
    }

    /** Returns the rules of a forward chain that drop what the host has not forwarded before. */
    List<String> rules() {
        if (routed.contains(ALL)) {
            return List.of();
        }
        List<String> rules =
                new ArrayList<>(List.of("ct state { established, related } accept", "ct status dnat accept"));
        routed.forEach(name -> rules.add("iifname " + quote(name) + " accept"));
        for (String name : guests) {
            rules.add("iifname " + quote(name) + " accept");
            if (!DOCKER.matcher(name).matches()) { // Docker closes its networks only if it turns on forwarding itself
                rules.add("oifname " + quote(name) + " accept");
            }
        }
        for (String name : switches) {
            rules.add("iifname " + quote(name) + " oifname " + quote(name) + " accept");
        }
        rules.add("drop");
        return rules;
    }

    /** nft cannot escape a quotation mark. */
    static String quote(String device) {
        return '"' + device.replace('"', '_') + '"';
    }

    /**
     * Returns to the settings from before Kubernetes. If a program that was started since may need forwarding, that
     * stays on until the next boot, with the {@link #rules} in a table of their own. Call it before the other rules are
     * removed.
     */
    static void restore() throws IOException {
        if (Files.notExists(BEFORE)) {
            return;
        }
        Forwarding host = ofHost();
        boolean needed = host.guests.stream()
                .anyMatch(name -> Files.isDirectory(INTERFACES.resolve(name).resolve("bridge")));
        if (host.routed.contains(ALL)) {
            Files.delete(BEFORE);
        } else if (needed) {
            LOG.info("IP forwarding stays on until the next boot, but only for {}", host.guests);
            HostPrograms.run(
                    "nft",
                    "add table %1$s; flush table %1$s; table %1$s { chain forward { type filter hook forward priority -5; %2$s; }; }"
                            .formatted(REMAINING_TABLE, String.join("; ", host.rules())));
        } else {
            set(ALL, "0");
            for (String name : host.routed) {
                if (Files.exists(SETTINGS.resolve(name))) {
                    set(name, "1");
                }
            }
            Files.delete(BEFORE);
        }
    }

    private static void set(String card, String value) throws IOException {
        Path setting = SETTINGS.resolve(card).resolve("forwarding");
        if (!Files.readAllLines(setting).contains(value)) {
            Files.writeString(setting, value);
        }
    }
}
