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
import org.bowline.base.supervisor.PreparedCommand;
import org.bowline.base.supervisor.ProcessSpec;

/**
 * Describes what each role in a cluster runs.
 *
 * @param name the provider name
 * @param version the provider version
 * @param upgrade the versions that can be upgraded to this one
 * @param needs the requirements shared by all roles
 * @param lists the node lists, by variable name
 * @param roles the commands of each role; a role without an entry runs nothing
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

    /** Returns the display name. */
    public String title() {
        return name + " " + version;
    }

    /** Compares the numeric components of the two versions from left to right. */
    public boolean isOlderThan(Provider other) {
        return Arrays.compare(numbers(), other.numbers()) < 0;
    }

    private BigInteger[] numbers() {
        return NUMBER.matcher(version)
                .results()
                .map(found -> new BigInteger(found.group()))
                .toArray(BigInteger[]::new);
    }

    /** Returns all of the role's requirements, or none if the role runs nothing. */
    public Needs needs(NodeRole role) {
        return roles.containsKey(role) ? needs.and(roles.get(role).needs()) : Needs.NOTHING;
    }

    /** Returns the process to run for the assignment, or empty if its role runs nothing. */
    public Optional<ProcessSpec> spec(Assignment own, NodeContext context) {
        TemplateVariables values = new TemplateVariables(own, Optional.empty(), context, lists);
        return Optional.ofNullable(roles.get(own.self().role())).map(role -> role.spec(title(), values));
    }

    /** Returns the files in the node's data directory that deployers may read, by credential name. */
    public Map<String, String> credentials(NodeRole role) {
        return roles.containsKey(role) ? roles.get(role).credentials() : Map.of();
    }

    /** Returns the command that this control-plane node runs before the given node joins, if any. */
    public Optional<PreparedCommand> admission(Assignment own, Peer node, NodeContext context) {
        return command(RoleCommands::admit, own, node, context);
    }

    /** Returns the command that this control-plane node runs when the given node leaves, if any. */
    public Optional<PreparedCommand> expulsion(Assignment own, Peer node, NodeContext context) {
        return command(RoleCommands::expel, own, node, context);
    }

    private Optional<PreparedCommand> command(
            Function<RoleCommands, Optional<CommandTemplate>> which, Assignment own, Peer node, NodeContext context) {
        TemplateVariables values = new TemplateVariables(own, Optional.of(node), context, lists);
        return Optional.ofNullable(roles.get(node.role())).flatMap(which).map(command -> command.fill(values::value));
    }
}
