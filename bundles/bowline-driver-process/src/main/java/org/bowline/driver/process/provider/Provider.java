package org.bowline.driver.process.provider;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.bowline.api.cluster.Assignment;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.cluster.NodeRole;
import org.bowline.driver.process.run.PreparedCommand;
import org.bowline.driver.process.run.ProcessSpec;

/**
 * What the roles of a cluster run.
 *
 * @param name of it
 * @param version of it
 * @param upgrade which versions it may follow
 * @param needs of every role
 * @param lists texts about the nodes, by the names of their variables
 * @param roles what a node does; a role that is not there runs nothing
 */
public record Provider(
        String name,
        String version,
        UpgradeRule upgrade,
        Needs needs,
        Map<String, NodeList> lists,
        Map<NodeRole, RoleCommands> roles) {
    private static final Pattern NUMBER = Pattern.compile("\\d+");

    public Provider {
        lists = Map.copyOf(lists);
        roles = Map.copyOf(roles);
    }

    /** For people. */
    public String title() {
        return name + " " + version;
    }

    /** Compares the numbers in the two versions, from left to right. */
    public boolean isOlderThan(Provider other) {
        return Arrays.compare(numbers(), other.numbers()) < 0;
    }

    private BigInteger[] numbers() {
        return NUMBER.matcher(version)
                .results()
                .map(found -> new BigInteger(found.group()))
                .toArray(BigInteger[]::new);
    }

    /** All that a host needs for that role; nothing if the role runs nothing. */
    public Needs needs(NodeRole role) {
        return roles.containsKey(role) ? needs.and(roles.get(role).needs()) : Needs.NOTHING;
    }

    /** What that assignment means on this host; empty if its role runs nothing. */
    public Optional<ProcessSpec> spec(Assignment own, NodeContext context) {
        TemplateVariables values = new TemplateVariables(own, Optional.empty(), context, lists);
        return Optional.ofNullable(roles.get(own.self().role())).map(role -> role.spec(title(), values));
    }

    /** What this node does when it has left; empty if that is nothing. */
    public Optional<PreparedCommand> cleanup(Assignment own, NodeContext context) {
        return command(RoleCommands::cleanup, own, own.self(), context);
    }

    /** The files in the folder of a node that deployers may read, by their names. */
    public Map<String, String> credentials(NodeRole role) {
        return roles.containsKey(role) ? roles.get(role).credentials() : Map.of();
    }

    /** What this control-plane node does before that node comes; empty if that is nothing. */
    public Optional<PreparedCommand> admission(Assignment own, Peer node, NodeContext context) {
        return command(RoleCommands::admit, own, node, context);
    }

    /** What this control-plane node does when that node goes; empty if that is nothing. */
    public Optional<PreparedCommand> expulsion(Assignment own, Peer node, NodeContext context) {
        return command(RoleCommands::expel, own, node, context);
    }

    private Optional<PreparedCommand> command(
            Function<RoleCommands, Optional<CommandTemplate>> which, Assignment own, Peer node, NodeContext context) {
        TemplateVariables values = new TemplateVariables(own, Optional.of(node), context, lists);
        return Optional.ofNullable(roles.get(node.role())).flatMap(which).map(command -> command.fill(values::value));
    }
}
