package org.bowline.cluster.query;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.RefusalType;
import org.bowline.api.UntrustedText;
import org.bowline.api.cluster.Assignment;
import org.bowline.api.cluster.LogPage;
import org.bowline.api.cluster.Placement;
import org.bowline.api.cluster.Preflight;
import org.bowline.api.content.Digest;
import org.bowline.api.transport.Channel;
import org.bowline.api.transport.Frames;
import org.bowline.base.json.Json;
import org.jspecify.annotations.Nullable;

/** The read-only {@code node/1} protocol: one request and one response, each a JSON frame. */
final class NodeProtocol {
    static final String NAME = "node/1";
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** The limit for a preflight check, which may read a large archive and probe the network on a busy host. */
    static final Duration CHECK_TIMEOUT = Duration.ofMinutes(1);

    static final int MAX_REQUEST = 256 << 10; // bytes
    static final int MAX_RESPONSE = 4 << 20; // bytes; enough for a full page of logs

    private NodeProtocol() {}

    /**
     * A request to a driver for a preflight check, logs or credentials. Credentials are requested by leaving both
     * {@code check} and {@code logs} null.
     */
    record Request(
            String driver, @Nullable Check check, @Nullable Logs logs) {}

    /** The wire form of a {@link Placement}. */
    record Check(
            Digest content,
            Map<String, Digest> images,
            @Nullable Digest replaces,
            Assignment.Peer self,
            List<Assignment.Peer> nodes,
            Map<String, String> parameters,
            boolean workersFirst) {
        static Check of(Placement planned) {
            return new Check(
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

    record Logs(String component, int lines, String after) {}

    /** @param problems the unmet requirements that a check found, or the reason why the request failed */
    record Response(
            List<Reason> problems, String runs, List<String> warnings, LogPage log, Map<String, String> credentials) {
        Response {
            problems = List.copyOf(problems);
            runs = UntrustedText.wellFormed(runs);
            warnings = warnings.stream().map(UntrustedText::wellFormed).toList();
            Objects.requireNonNull(log);
            credentials = Map.copyOf(credentials);
        }

        static Response of(Preflight found) {
            return new Response(found.missing(), found.runs(), found.warnings(), LogPage.EMPTY, Map.of());
        }

        static Response of(LogPage log, Map<String, String> credentials) {
            return new Response(List.of(), "", List.of(), log, credentials);
        }

        static Response refused(RefusalType refusal, String detail) {
            return of(new Preflight("", List.of(new Reason(refusal, detail)), List.of()));
        }

        List<Reason> reasons() {
            return problems;
        }
    }

    static <T> T receive(Channel channel, Class<T> type, int maxBytes, Duration timeout) throws IOException {
        return Json.read(Frames.receive(channel, maxBytes, timeout), type);
    }
}
