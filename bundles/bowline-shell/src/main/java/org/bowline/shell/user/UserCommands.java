package org.bowline.shell.user;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.apache.karaf.shell.support.completers.StringsCompleter;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.rest.Accounts;
import org.bowline.api.rest.Accounts.UserRow;
import org.bowline.shell.command.Completers;
import org.bowline.spi.shell.BowlineCommand;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.ListingCommand;
import org.bowline.spi.shell.Table;
import org.bowline.spi.shell.UsageException;

/** The commands that list and change users. No password is ever an argument: other processes could read it. */
public final class UserCommands {
    private UserCommands() {}

    /** {@code user:list}. */
    @Service
    @Command(scope = "user", name = "list", description = "Lists who can sign in on this host.")
    public static final class ListUsers extends ListingCommand {
        @Override
        protected int run(CommandOutput out) throws Exception {
            Table<UserRow> table = new Table<UserRow>()
                    .column("name", UserRow::name)
                    .column("role", UserRow::role)
                    .column("scope", UserRow::scope)
                    .column("note", row -> row.hidesGroupUser() ? "hides the group's user of this name" : "");
            print(out, table, service(Accounts.class).users(), "Nobody can sign in yet: user:add NAME --role admin");
            return OK;
        }
    }

    /** {@code user:add}. */
    @Service
    @Command(
            scope = "user",
            name = "add",
            description = "Adds a user. The password is asked for, or read from standard input.")
    public static final class AddUser extends BowlineCommand {
        @Argument(name = "name", description = "What the user signs in with.", multiValued = true)
        List<String> words;

        @Option(name = "--role", description = "viewer, operator, deployer or admin.")
        @Completion(
                value = StringsCompleter.class,
                values = {"viewer", "operator", "deployer", "admin"})
        String role = "viewer";

        @Option(name = "--group", description = "The user can sign in on all hosts of the group; only on a leader.")
        boolean ofGroup;

        @Override
        protected int run(CommandOutput out) throws Exception {
            String name = required(words, "user");
            service(Accounts.class).addUser(name, role, ofGroup, password(out, name), out.actor());
            out.line("%s can sign in on %s as %s.", name, ofGroup ? "all hosts of the group" : "this host", role);
            return OK;
        }
    }

    /** {@code user:role}. */
    @Service
    @Command(scope = "user", name = "role", description = "Gives a user another role: user:role ann operator")
    public static final class ChangeRole extends BowlineCommand {
        @Argument(
                name = "name role",
                description = "The user, and viewer, operator, deployer or admin.",
                multiValued = true)
        @Completion(Completers.UserName.class)
        List<String> words;

        @Override
        protected int run(CommandOutput out) throws Exception {
            if (words.size() != 2) {
                throw new UsageException("Name a user and a role: user:role ann operator");
            }
            service(Accounts.class).changeRole(words.get(0), words.get(1), out.actor());
            out.line("%s has the role %s.", words.get(0), words.get(1));
            return OK;
        }
    }

    /** {@code user:reset}. */
    @Service
    @Command(
            scope = "user",
            name = "reset",
            description = "Gives a user a new password, which is asked for, or read from standard input.")
    public static final class ResetPassword extends BowlineCommand {
        @Argument(name = "name", description = "The user; the only admin if left out.", multiValued = true)
        @Completion(Completers.UserName.class)
        List<String> words;

        @Override
        protected int run(CommandOutput out) throws Exception {
            Accounts accounts = service(Accounts.class);
            String named = argument(words, "user");
            String name = named == null ? onlyAdmin(accounts) : named;
            try {
                accounts.resetPassword(name, password(out, name), out.actor());
            } catch (RefusedException e) {
                if (Set.of(Refusal.USE_THE_LEADER, Refusal.MAJORITY_LOST).contains(e.refusal())) {
                    out.warn("This is a user of the group. To get in without a leader: user:add NAME --role admin");
                }
                throw e;
            }
            out.line("%s has a new password, and is signed out.", name);
            return OK;
        }

        private static String onlyAdmin(Accounts accounts) throws UsageException {
            List<String> admins = accounts.users().stream()
                    .filter(user -> user.role().equals("admin"))
                    .map(UserRow::name)
                    .toList();
            if (admins.size() != 1) {
                throw new UsageException(
                        admins.isEmpty()
                                ? "This host has no admin yet: user:add NAME --role admin"
                                : "Which user? Look at user:list.");
            }
            return admins.get(0);
        }
    }

    /** {@code user:remove}. */
    @Service
    @Command(scope = "user", name = "remove", description = "Removes a user; never the last admin.")
    public static final class RemoveUser extends BowlineCommand {
        @Argument(name = "name", description = "The user.", multiValued = true)
        @Completion(Completers.UserName.class)
        List<String> words;

        @Option(name = "-y", aliases = "--yes", description = "Does not ask.")
        boolean yes;

        @Override
        protected int run(CommandOutput out) throws Exception {
            String name = required(words, "user");
            out.confirm(yes, "Remove the user " + name + "?");
            service(Accounts.class).removeUser(name, out.actor());
            out.line("%s is removed, and signed out.", name);
            return OK;
        }
    }

    /** Who types it cannot see it, and so types it twice. */
    private static char[] password(CommandOutput out, String name) throws IOException, UsageException {
        String password = out.askSecret("New password of " + name + ": ");
        if (!password.isEmpty() && out.answers() && !password.equals(out.askSecret("The same again: "))) {
            throw new UsageException("The two passwords differ. Nothing was changed.");
        }
        return password.toCharArray();
    }
}
