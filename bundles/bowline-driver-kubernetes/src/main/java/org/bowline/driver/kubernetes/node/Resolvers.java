package org.bowline.driver.kubernetes.node;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bowline.driver.kubernetes.model.Subnet;

/**
 * The host's DNS configuration, as far as pods can use it.
 *
 * @param servers IPv4 addresses; loopback addresses are left out, because a pod cannot reach them
 * @param search the search domains; none without a server, because looking them up would only fail
 */
record Resolvers(List<String> servers, List<String> search) {
    private static final int MAX_SERVERS = 3; // as in resolv.conf(5)
    private static final int MAX_DOMAINS = 6;
    private static final Pattern DOMAIN = Pattern.compile("(?=.{1,200}$)[\\w-]{1,63}(\\.[\\w-]{1,63})*");

    /** With systemd-resolved, {@code /etc/resolv.conf} names only its local stub. */
    static Resolvers ofHost() throws IOException {
        Path resolved = Path.of("/run/systemd/resolve/resolv.conf");
        Path file = Files.exists(resolved) ? resolved : Path.of("/etc/resolv.conf");
        return parse(Files.exists(file) ? Files.readAllLines(file, StandardCharsets.ISO_8859_1) : List.of());
    }

    /** Parses the lines of a resolv.conf. Of several {@code search} and {@code domain} lines, the last one counts. */
    static Resolvers parse(List<String> lines) {
        List<String> servers = new ArrayList<>();
        List<String> search = List.of();
        for (String line : lines) {
            List<String> words = List.of(line.replaceFirst("[#;].*", "").strip().split("\\s+"));
            List<String> values = words.subList(1, words.size());
            if (words.get(0).equals("nameserver")) {
                servers.addAll(values);
            } else if (words.get(0).equals("search") || words.get(0).equals("domain")) {
                search = values;
            }
        }
        List<String> usable = servers.stream()
                .filter(server -> Subnet.isAddress(server) && !server.startsWith("127."))
                .limit(MAX_SERVERS)
                .toList();
        List<String> domains = search.stream()
                .map(domain -> domain.replaceFirst("\\.$", ""))
                .filter(DOMAIN.asMatchPredicate())
                .limit(MAX_DOMAINS)
                .toList();
        return new Resolvers(usable, usable.isEmpty() ? List.of() : domains);
    }

    /** Returns the file that the kubelet reads whenever it starts a pod. */
    String resolvConf() {
        String nameServers =
                servers.stream().map(server -> "nameserver " + server + "\n").collect(Collectors.joining());
        return nameServers + (search.isEmpty() ? "" : "search " + String.join(" ", search) + "\n");
    }

    /**
     * Returns the part of CoreDNS's configuration for names outside the cluster. A pod appends each search domain even
     * to a Service's full name before it tries that name, and such a query must not depend on the host's servers.
     */
    String corefile() {
        if (servers.isEmpty()) {
            return "# The host has no name server.\n";
        }
        String zones = search.stream().map(domain -> " cluster.local." + domain).collect(Collectors.joining());
        String local = zones.isEmpty() ? "" : "template IN ANY" + zones + " {\n  rcode NXDOMAIN\n}\n";
        return local + "forward . " + String.join(" ", servers) + "\n";
    }
}
