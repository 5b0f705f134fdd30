package org.bowline.shell.link;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.bowline.api.Reason;
import org.bowline.api.operation.Operation.Status;
import org.bowline.api.pairing.LeaderView;
import org.bowline.api.pairing.LinkView;
import org.bowline.api.pairing.Pairing;
import org.bowline.spi.rest.ApiJson;
import org.bowline.spi.rest.Role;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.DetailCommand;
import org.bowline.spi.shell.Examples;
import org.bowline.spi.shell.RequiresRole;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code link:status}: shows whether this host is a leader or a follower, and the links in progress. */
@Service
@RequiresRole(Role.VIEWER)
@Command(
        scope = "link",
        name = "status",
        description = "Shows this host's role in its group, and the links in progress.")
@Examples("link:status")
public final class LinkStatusCommand extends DetailCommand {
    @Override
    protected int run(CommandOutput out) throws Exception {
        LeaderView leader = service(Pairing.class).leader();
        LinkView link = service(Pairing.class).link();
        print(out, tree(leader, link), () -> show(out, leader, link));
        return OK;
    }

    /** Omits the pairing token, because viewers can run this command and its output is often pasted into tickets. */
    private static JsonNode tree(LeaderView leader, LinkView link) {
        Map<String, Object> both = new LinkedHashMap<>();
        both.put("leader", leader);
        both.put("link", link);
        JsonNode tree = ApiJson.MAPPER.valueToTree(both);
        ((ObjectNode) tree.get("leader")).putNull("token");
        return tree;
    }

    private void show(CommandOutput out, LeaderView leader, LinkView link) {
        boolean lost = link.leaderLostSeconds().isPresent();
        out.line(role(leader, link));
        link.leaderLostSeconds().ifPresent(seconds -> out.line(lost(link.follower(), seconds)));
        if (link.follower() && lost) {
            out.line("If the leader's address has changed, run link:join with a new token from the leader.");
        } else if (lost) {
            out.line("If a control-plane node's address has changed, run diag:ping HOST --address IP.");
        }
        leader.challenge()
                .ifPresent(challenge ->
                        challenged(out, challenge, leader.cannotStart().isEmpty()));
        if (link.follower() || lost || leader.challenge().isPresent()) {
            out.line("Take over: %s", possible(leader.cannotTakeOver(), "link:takeover"));
        }
        for (LeaderView.Joining joining : leader.joining()) {
            String host = "%s (%s)".formatted(joining.name(), joining.address());
            out.line("Joining: %s, %s", host, state(joining.status(), joining.reason()));
        }
        for (LinkView.Operation operation : link.operations()) {
            out.line("Link: to %s, %s", operation.leader(), state(operation.status(), operation.reason()));
        }
    }

    private String role(LeaderView leader, LinkView link) {
        if (link.follower()) {
            return "Follower of " + link.leader().map(hostNames()::name).orElse("a leader") + ".";
        }
        Optional<Reason> cannotLead = leader.cannotStart();
        if (leader.leading()) {
            return cannotLead.isPresent()
                    ? "Leader, but not generating tokens. " + CommandOutput.text(cannotLead)
                    : "Leader, generating tokens. Run link:token to show the current token.";
        }
        return cannotLead.isPresent() && cannotLead.equals(link.cannotLink())
                ? "Standalone. " + CommandOutput.text(cannotLead)
                : "Standalone.\nLead a group: %s\nJoin a group: %s"
                        .formatted(possible(cannotLead, "link:token"), possible(link.cannotLink(), "link:join"));
    }

    private static String possible(Optional<Reason> obstacle, String command) {
        return obstacle.map(CommandOutput::text).orElse("possible, with " + command + ".");
    }

    private static String lost(boolean follower, long seconds) {
        Instant since = Instant.now().minusSeconds(seconds).truncatedTo(ChronoUnit.SECONDS);
        String lost = follower ? "The leader has been unreachable" : "The group has had no quorum";
        return "%s since %s (%d s).".formatted(lost, since, seconds);
    }

    private static void challenged(CommandOutput out, LeaderView.Challenge challenge, boolean leads) {
        out.line(
                "Challenged: %s (%s) took over in generation %d, and %d of %d hosts follow it.",
                challenge.name(),
                challenge.address(),
                challenge.generation(),
                challenge.following(),
                challenge.members());
        out.line(
                leads
                        ? "This host is still a leader. Follow the other host (link:follow),"
                                + " take over again (link:takeover), or unlink the other host."
                        : "Changes are refused until this host follows the other host (link:follow)"
                                + " or takes over (link:takeover).");
        out.line("Follow that host only if you know who took over. Otherwise, unlink it and revoke your join tokens.");
    }

    private static String state(Status status, Optional<Reason> reason) {
        return CommandOutput.title(status)
                + reason.map(cause -> ". " + CommandOutput.text(cause)).orElse("");
    }
}
