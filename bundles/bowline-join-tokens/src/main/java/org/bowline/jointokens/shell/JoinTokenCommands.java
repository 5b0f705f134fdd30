package org.bowline.jointokens.shell;

import java.util.List;
import java.util.stream.Stream;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.apache.karaf.shell.api.console.CommandLine;
import org.bowline.jointokens.JoinTokens;
import org.bowline.spi.rest.Role;
import org.bowline.spi.shell.BowlineCommand;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.DetailCommand;
import org.bowline.spi.shell.Examples;
import org.bowline.spi.shell.ListingCommand;
import org.bowline.spi.shell.RequiresRole;
import org.bowline.spi.shell.Table;
import org.bowline.spi.shell.WordCompleter;

/** The commands that manage join tokens. */
public final class JoinTokenCommands {
    private JoinTokenCommands() {}

    /** {@code join-token:list} */
    @Service
    @RequiresRole(Role.ADMIN)
    @Command(scope = "join-token", name = "list", description = "Lists the site's join tokens.")
    @Examples("join-token:list")
    public static final class ListJoinTokens extends ListingCommand {
        @Override
        protected int run(CommandOutput out) throws Exception {
            Table<JoinTokens.Row> table = new Table<JoinTokens.Row>()
                    .column("name", JoinTokens.Row::name)
                    .column("state", JoinTokens.Row::state)
                    .column("left", JoinTokens.Row::usesLeft)
                    .column("uses", JoinTokens.Row::uses)
                    .column("expires", JoinTokens.Row::expiresAt)
                    .column("by", JoinTokens.Row::createdBy);
            print(
                    out,
                    table,
                    service(JoinTokens.class).list(),
                    "There are no join tokens. Create one with join-token:create.");
            return OK;
        }
    }

    /** {@code join-token:create}: its output is valid YAML, so that it can be appended to a file. */
    @Service
    @RequiresRole(Role.ADMIN)
    @Command(
            scope = "join-token",
            name = "create",
            description = "Creates a join token to add to bowline.yaml on new hosts. This host becomes a leader.")
    @Examples("join-token:create rack-7 --uses 10 --hours 8")
    public static final class CreateJoinToken extends DetailCommand {
        @Option(name = "--hours", description = "How long the token is valid.")
        String hours = "24";

        @Option(name = "--uses", description = "How many hosts the token can link.")
        String uses = "1";

        @Argument(name = "name", multiValued = true, description = "A name for the token, such as rack-7.")
        List<String> words;

        @Override
        protected int run(CommandOutput out) throws Exception {
            String name = required(words, "name");
            int life = number("--hours", hours, 1, JoinTokens.MAX_HOURS);
            int hosts = number("--uses", uses, 1, JoinTokens.MAX_USES);
            JoinTokens.Created token = service(JoinTokens.class).create(name, life, hosts, out.actor());
            print(out, token, () -> {
                out.line("# Add this to bowline.yaml on each new host. The secret is shown only once.");
                out.line("# Uses: %d. Expires at %s.", token.uses(), token.expiresAt());
                token.yaml().lines().forEach(out::line);
            });
            return OK;
        }
    }

    /** {@code join-token:revoke} */
    @Service
    @RequiresRole(Role.ADMIN)
    @Command(
            scope = "join-token",
            name = "revoke",
            description = "Revokes a join token. Hosts that used it stay linked.")
    @Examples("join-token:revoke rack-7")
    public static final class RevokeJoinToken extends BowlineCommand {
        @Argument(name = "name", multiValued = true, description = "The token's name.")
        @Completion(JoinTokenName.class)
        List<String> words;

        @Override
        protected int run(CommandOutput out) throws Exception {
            String name = required(words, "join token");
            service(JoinTokens.class).revoke(name, out.actor());
            out.line("Join token %s has been revoked.", name);
            return OK;
        }
    }

    /** Completes the names of join tokens. */
    @Service
    public static final class JoinTokenName extends WordCompleter {
        @Override
        protected Stream<String> words(CommandLine line) {
            return query(JoinTokens.class, JoinTokens::list).map(JoinTokens.Row::name);
        }
    }
}
