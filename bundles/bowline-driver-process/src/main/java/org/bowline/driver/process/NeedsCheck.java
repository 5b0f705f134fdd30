package org.bowline.driver.process;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.content.Image;
import org.bowline.base.process.LocalPorts;
import org.bowline.base.supervisor.PreparedCommand;
import org.bowline.driver.process.provider.Needs;

/** Checks whether this host meets the requirements of a role. Has no side effects and runs no programs. */
final class NeedsCheck {
    private static final String UDP = "/udp";

    private NeedsCheck() {}

    /** Returns all unmet requirements other than port requirements. */
    static List<Reason> missing(Needs needs) {
        List<Reason> missing = new ArrayList<>();
        for (String condition : needs.host()) {
            unmetCondition(condition).ifPresent(problem -> missing.add(new Reason(Refusal.HOST_UNFIT, problem)));
        }
        for (String program : needs.programs()) {
            if (!isOnPath(program)) {
                missing.add(new Reason(Refusal.HOST_UNFIT, "The program " + program + " is not on the agent's PATH"));
            }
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

    private static Optional<String> unmetCondition(String condition) {
        String user = System.getProperty("user.name");
        return switch (condition) {
            case Needs.ROOT -> unless(user.equals("root"), "The provider requires root, but the agent runs as " + user);
            default ->
                unless(
                        condition.equals(Image.hostPlatform()),
                        "The provider requires " + condition + ", but this host is " + Image.hostPlatform());
        };
    }

    private static Optional<String> unless(boolean holds, String problem) {
        return holds ? Optional.empty() : Optional.of(problem);
    }

    private static boolean isOnPath(String program) {
        return Stream.of(PreparedCommand.PATH.split(":"))
                .map(folder -> Path.of(folder, program))
                .anyMatch(file -> Files.isRegularFile(file) && Files.isExecutable(file));
    }
}
