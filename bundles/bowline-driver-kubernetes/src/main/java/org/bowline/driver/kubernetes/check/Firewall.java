package org.bowline.driver.kubernetes.check;

import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.bowline.driver.kubernetes.client.HostPrograms;

/**
 * The parts of a host's firewall that could block pods. They only explain a failed check: most firewalls have such
 * parts and work.
 *
 * @param rules the iptables rules that reject or drop packets in the chains FORWARD and INPUT
 * @param tables the other nftables tables that filter such packets, such as {@code inet firewalld}
 */
record Firewall(List<String> rules, List<String> tables) {
    /** iptables uses the table {@code ip filter}. */
    private static final Pattern KNOWN_TABLE = Pattern.compile("ip6 .*|ip (bowline.*|kube-proxy|filter|mangle)");

    static Firewall ofHost() throws IOException {
        String rules = HostPrograms.find("iptables").isPresent() ? HostPrograms.run("iptables", "-w", 5, "-S") : "";
        return parse(rules, HostPrograms.run("nft", "list", "chains"));
    }

    /** Parses the output of {@code iptables -S} and of {@code nft list chains}. */
    static Firewall parse(String iptables, String chains) {
        List<String> rules = iptables.lines()
                .filter(line -> line.matches("-A (FORWARD|INPUT) .*-j (REJECT|DROP)\\b.*|-P INPUT DROP"))
                .sorted() // FORWARD first
                .toList();
        Set<String> tables = new LinkedHashSet<>();
        String table = "";
        for (String line : chains.lines().map(String::strip).toList()) {
            if (line.startsWith("table ")) {
                table = line.replaceAll("^table | \\{$", "");
            } else if (line.matches("type filter hook (forward|input) .*")
                    && !KNOWN_TABLE.matcher(table).matches()) {
                tables.add(table);
            }
        }
        return new Firewall(rules, List.copyOf(tables));
    }

    /** Returns a sentence to append to a problem, or an empty string. */
    String suspicion() {
        if (!rules.isEmpty()) {
            return ". The host has the iptables rule " + rules.get(0);
        }
        return tables.isEmpty() ? "" : ". The host has a firewall in the nftables table " + tables.get(0);
    }
}
