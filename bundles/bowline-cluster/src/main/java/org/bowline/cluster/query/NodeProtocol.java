package org.bowline.cluster.query;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.cluster.Assignment;
import org.bowline.api.cluster.LogPage;
import org.bowline.api.cluster.Placement;
import org.bowline.api.cluster.Preflight;
import org.bowline.api.content.Digest;
import org.jspecify.annotations.Nullable;

/** The messages of the read-only {@code node/1} protocol, which queries a host's driver. */
final class NodeProtocol {
    static final String NAME = "node/1";
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** The limit for a preflight check, which may read a large archive and probe the network on a busy host. */
    static final Duration CHECK_TIMEOUT = Duration.ofMinutes(1);

    static final int MAX_RESPONSE = 4 << 20; // bytes; enough for a full page of logs

    private NodeProtocol() {}

    enum Query {
        /** Takes a {@link Check}, and returns a {@link Preflight}. */
        CHECK,
        /** Takes {@link Logs}, and returns a {@link LogPage}. */
        LOGS,
        /** Takes the driver's name, and returns {@link Credentials}. */
        CREDENTIALS
    }

    /** The wire form of a {@link Placement}. */
    record Check(
            String driver,
            Digest content,
            Map<String, Digest> images,
            @Nullable Digest replaces,
            Assignment.Peer self,
            List<Assignment.Peer> nodes,
            Map<String, String> parameters,
            boolean workersFirst) {
        static Check of(String driver, Placement planned) {
            return new Check(
                    driver,
                    planned.content(),
                    planned.images(),
                    planned.replaces().orElse(null),
                    planned.self(),
                    planned.nodes(),
                    planned.parameters(),
                    planned.workersFirst());
        }

        Placement placement() {
            return new Placement(content, images, Optional.ofNullable(replaces), self, nodes, parameters, workersFirst);
        }
    }

    record Logs(String driver, String component, int lines, String after) {}

    record Credentials(Map<String, String> values) {
        Credentials {
            values = Map.copyOf(values);
        }
    }
}
