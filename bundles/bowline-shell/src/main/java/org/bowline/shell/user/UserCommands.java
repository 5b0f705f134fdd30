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
import org.bowline.spi.rest.Role;
import org.bowline.spi.shell.BowlineCommand;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.Examples;
import org.bowline.spi.shell.ListingCommand;
import org.bowline.spi.shell.RequiresRole;
import org.bowline.spi.shell.Table;
import org.bowline.spi.shell.UsageException;

/**
 * The commands that list and change users. Passwords are never passed as arguments, because arguments are visible to
 * other processes.
 */
public final class UserCommands {
    private UserCommands() {}

    /** {@code user:list}: lists the users who can sign in on this host. */
    @Service
    @RequiresRole(Role.ADMIN)
    @Command(scope = "user", name = "list", description = "Lists the users who can sign in on this host.")
    @Examples("user:list")
    public static final class ListUsers extends ListingCommand {
        @Override
        protected int run(CommandOutput out) throws Exception {
            Table<UserRow> table = new Table<UserRow>()
                    .column("name", UserRow::name)
                    .column("role", UserRow::role)
                    .column("scope", UserRow::scope)
                    .column("note", row -> row.hidesGroupUser() ? "hides the site user with the same name" : "");
            print(
                    out,
                    table,
                    service(Accounts.class).users(),
                    "There are no users yet. Add one with: user:add NAME --role admin");
            return OK;
        }
    }

    /** {@code user:add}: adds a user. */
    @Service
    @RequiresRole(Role.ADMIN)
    @Command(
            scope = "user",
            name = "add",
            description = "Adds a user. Prompts for the password, or reads it from standard input.")
    @Examples("user:add ann --role admin --site")
    public static final class AddUser extends BowlineCommand {
        @Argument(name = "name", description = "The user name.", multiValued = true)
        List<String> words;

        @Option(name = "--role", description = "The user's role: viewer, operator, deployer or admin.")
        @Completion(
                value = StringsCompleter.class,
                values = {"viewer", "operator", "deployer", "admin"})
        String role = "viewer";

        @Option(name = "--site", description = "Lets the user sign in on all hosts of the site. Run this on a leader.")
        boolean ofGroup;

        @Override
        protected int run(CommandOutput out) throws Exception {
            String name = required(words, "user");
            service(Accounts.class).addUser(name, role, ofGroup, password(out, name), out.actor());
            out.line("%s can sign in on %s as %s.", name, ofGroup ? "all hosts of the site" : "this host", role);
            return OK;
        }
    }

    /** {@code user:configure}: changes a user's role or password. */
    @Service
    @RequiresRole(Role.ADMIN)
    @Command(scope = "user", name = "configure", description = "Changes a user's role, or resets the password.")
    @Examples({"user:configure ann --role operator", "user:configure ann --reset-password"})
    public static final class ConfigureUser extends BowlineCommand {
        @Argument(
                name = "name",
                description = "The user name. With --reset-password, it defaults to the only admin.",
                multiValued = true)
        @Completion(Completers.UserName.class)
        List<String> words;

        @Option(name = "--role", description = "The new role: viewer, operator, deployer or admin.")
        @Completion(
                value = StringsCompleter.class,
                values = {"viewer", "operator", "deployer", "admin"})
        String role = "";

        @Option(
                name = "--reset-password",
                description = "Prompts for a new password, or reads it from standard input, and signs the user out.")
        boolean resetPassword;

        @Override
        protected int run(CommandOutput out) throws Exception {
            if (role.isEmpty() != resetPassword) {
                throw new UsageException("Specify either --role or --reset-password.");
            }
            Accounts accounts = service(Accounts.class);
            if (resetPassword) {
                String named = argument(words, "user");
                resetPassword(out, accounts, named == null ? onlyAdmin(accounts) : named);
            } else {
                String name = required(words, "user");
                accounts.changeRole(name, role, out.actor());
                out.line("%s now has the %s role.", name, role);
            }
            return OK;
        }

        private static void resetPassword(CommandOutput out, Accounts accounts, String name) throws Exception {
            try {
                accounts.resetPassword(name, password(out, name), out.actor());
            } catch (RefusedException e) {
                if (Set.of(Refusal.USE_THE_LEADER, Refusal.MAJORITY_LOST).contains(e.refusal())) {
                    out.warn("Changing a site user's password requires a leader. To sign in without a leader,"
                            + " add a user on this host: user:add NAME --role admin");
                }
                throw e;
            }
            out.line("The password for %s was reset, and the user was signed out.", name);
        }

        private static String onlyAdmin(Accounts accounts) throws UsageException {
            List<String> admins = accounts.users().stream()
                    .filter(user -> user.role().equals("admin"))
                    .map(UserRow::name)
                    .toList();
            if (admins.size() != 1) {
                throw new UsageException(
                        admins.isEmpty()
                                ? "This host has no admin yet. Add one with: user:add NAME --role admin"
                                : "There are several admins. Specify a user from user:list.");
            }
            return admins.get(0);
        }
    }

    /** {@code user:remove}: removes a user. */
    @Service
    @RequiresRole(Role.ADMIN)
    @Command(scope = "user", name = "remove", description = "Removes a user. The last admin cannot be removed.")
    @Examples("user:remove ann")
    public static final class RemoveUser extends BowlineCommand {
        @Argument(name = "name", description = "The user name.", multiValued = true)
        @Completion(Completers.UserName.class)
        List<String> words;

        @Option(name = "-y", aliases = "--yes", description = "Skips the confirmation prompt.")
        boolean yes;

        @Override
        protected int run(CommandOutput out) throws Exception {
            String name = required(words, "user");
            out.confirm(yes, "Remove the user " + name + "?");
            service(Accounts.class).removeUser(name, out.actor());
            out.line("%s was removed and signed out.", name);
            return OK;
        }
    }

    /** Reads a new password. In a terminal the input is hidden, so the user has to type it twice. */
    private static char[] password(CommandOutput out, String name) throws IOException, UsageException {
        String password = out.promptSecret("New password for " + name + ": ");
        if (!password.isEmpty() && out.isInteractive() && !password.equals(out.promptSecret("Repeat the password: "))) {
            throw new UsageException("The passwords do not match. Nothing was changed.");
        }
        return password.toCharArray();
    }
}
