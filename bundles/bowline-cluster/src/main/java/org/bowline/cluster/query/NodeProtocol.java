package org.bowline.cluster.query;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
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

/** The protocol {@code node/1}: one question and one answer, each a frame of JSON. No question changes anything. */
final class NodeProtocol {
    static final String NAME = "node/1";
    static final Duration TIMEOUT = Duration.ofSeconds(10);
    static final int MAX_QUESTION = 256 << 10; // bytes
    static final int MAX_ANSWER = 4 << 20; // bytes; a full page of a log

    private NodeProtocol() {}

    /** Asks a driver for a check or for logs; with neither, for credentials. */
    record Question(
            String driver, @Nullable Check check, @Nullable Logs logs) {}

    /** A {@link Placement}. */
    record Check(
            Digest content,
            Map<String, Digest> images,
            @Nullable Digest replaces,
            Assignment.Peer self,
            List<Assignment.Peer> nodes) {
        static Check of(Placement planned) {
            return new Check(
                    planned.content(),
                    planned.images(),
                    planned.replaces().orElse(null),
                    planned.self(),
                    planned.nodes());
        }

        Placement placement() {
            return new Placement(content, images, Optional.ofNullable(replaces), self, nodes);
        }
    }

    record Logs(int lines, String after) {}

    /** @param problems what a check has missed, or why a question has no answer */
    record Answer(
            List<Problem> problems, String runs, List<String> warnings, LogPage log, Map<String, String> credentials) {
        Answer {
            problems = List.copyOf(problems);
            runs = UntrustedText.wellFormed(runs);
            warnings = warnings.stream().map(UntrustedText::wellFormed).toList();
            Objects.requireNonNull(log);
            credentials = Map.copyOf(credentials);
        }

        static Answer of(Preflight found) {
            List<Problem> problems = found.missing().stream().map(Problem::of).toList();
            return new Answer(problems, found.runs(), found.warnings(), LogPage.EMPTY, Map.of());
        }

        static Answer of(LogPage log, Map<String, String> credentials) {
            return new Answer(List.of(), "", List.of(), log, credentials);
        }

        static Answer refused(RefusalType refusal, String detail) {
            return of(new Preflight("", List.of(new Reason(refusal, detail)), List.of()));
        }

        List<Reason> reasons() {
            return problems.stream().map(Problem::reason).toList();
        }
    }

    /** A reason with its whole type, because a driver may declare refusals of its own. */
    record Problem(String code, int status, String title, String fix, String detail) {
        Problem {
            title = UntrustedText.wellFormed(title);
            fix = UntrustedText.wellFormed(fix);
            detail = UntrustedText.wellFormed(detail);
            RefusalType.of(code, status, title, fix); // validates them
        }

        static Problem of(Reason why) {
            return new Problem(why.code(), why.refusal().status(), why.title(), why.fix(), why.detail());
        }

        Reason reason() {
            Refusal core = Refusal.ofCode(code);
            return new Reason(core.code().equals(code) ? core : RefusalType.of(code, status, title, fix), detail);
        }
    }

    static <T> T receive(Channel channel, Class<T> type, int most) throws IOException {
        return Json.read(Frames.receive(channel, most, TIMEOUT), type);
    }
}
