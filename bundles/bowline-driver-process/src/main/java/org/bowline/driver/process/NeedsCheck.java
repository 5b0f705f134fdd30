package org.bowline.driver.process;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.content.Image;
import org.bowline.api.content.Images;
import org.bowline.base.process.LocalPorts;
import org.bowline.base.supervisor.PreparedCommand;
import org.bowline.driver.process.provider.Needs;

/**
 * Checks whether this host meets the requirements of a role. Has no side effects and runs no programs.
 *
 * @param images the image service; empty while its module is unavailable
 * @param network the {@code /proc/net} directory
 */
record NeedsCheck(Optional<Images> images, Path network) {
    private static final String UDP = "/udp";

    // Patterns for /proc/net/route and ipv6_route. Ignore the default route through lo, which rejects all traffic.
    private static final Pattern DEFAULT_IPV4 = Pattern.compile("\\S+\\s+0{8}(\\s+\\S+){5}\\s+0{8}\\s.*");
    private static final Pattern DEFAULT_IPV6 = Pattern.compile("0{32} 00 .*\\s(?!lo$)\\S+");

    /** Returns all unmet requirements other than port requirements. */
    List<Reason> missing(Needs needs) throws IOException {
        List<Reason> missing = new ArrayList<>();
        for (String condition : needs.host()) {
            unmetCondition(condition).ifPresent(problem -> missing.add(new Reason(Refusal.HOST_UNFIT, problem)));
        }
        for (String program : needs.programs()) {
            if (!isOnPath(program)) {
                missing.add(new Reason(Refusal.HOST_UNFIT, "The program " + program + " is not on the agent's PATH"));
            }
        }
        for (String image : needs.images()) {
            images.orElseThrow(() -> new IOException("the image service is unavailable on this host; try again"))
                    .cannotRun(image)
                    .ifPresent(missing::add);
        }
        return missing;
    }

    /** Returns a reason for each port that cannot be bound on the node's address. */
    static List<Reason> portsInUse(List<String> ports, String address) throws IOException {
        List<Reason> taken = new ArrayList<>();
        for (String port : ports) {
            InetSocketAddress socket = new InetSocketAddress(address, Integer.parseInt(port.replace(UDP, "")));
            LocalPorts.problem(socket, port.endsWith(UDP))
                    .ifPresent(problem -> taken.add(new Reason(
                            Refusal.PORT_TAKEN,
                            "Port %s cannot be opened on %s: %s".formatted(port, address, problem))));
        }
        return taken;
    }

    private Optional<String> unmetCondition(String condition) throws IOException {
        String user = System.getProperty("user.name");
        return switch (condition) {
            case Needs.ROOT -> unless(user.equals("root"), "The provider requires root, but the agent runs as " + user);
            case Needs.DEFAULT_ROUTE ->
                unless(
                        hasRoute("route", DEFAULT_IPV4) || hasRoute("ipv6_route", DEFAULT_IPV6),
                        "The provider requires a default route; a dummy route is sufficient");
            default ->
                unless(
                        condition.equals(Image.hostPlatform()),
                        "The provider requires " + condition + ", but this host is " + Image.hostPlatform());
        };
    }

    private static Optional<String> unless(boolean holds, String problem) {
        return holds ? Optional.empty() : Optional.of(problem);
    }

    private boolean hasRoute(String table, Pattern route) throws IOException {
        Path file = network.resolve(table);
        return Files.exists(file) && Files.readAllLines(file).stream().anyMatch(route.asMatchPredicate());
    }

    private static boolean isOnPath(String program) {
        return Stream.of(PreparedCommand.PATH.split(":"))
                .map(folder -> Path.of(folder, program))
                .anyMatch(file -> Files.isRegularFile(file) && Files.isExecutable(file));
    }
}
