package org.bowline.rest.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Member;
import org.bowline.api.rest.Accounts;
import org.bowline.api.rest.Accounts.UserRow;
import org.bowline.api.rest.Accounts.UserScope;
import org.bowline.testkit.MemoryAudit;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GroupUsersTest {
    private static final Actor ROOT = new Actor("root", "shell");
    private static final char[] PASSWORD = "long enough it is".toCharArray();

    private final MemoryGroup.World world = new MemoryGroup.World();
    private Node leader;
    private Node follower;

    /** A host without local users. It picks up the group's users only when the test calls {@code follow}. */
    private final class Node {
        final TestIdentity identity = new TestIdentity();
        final TestHost host;
        final Member member;
        final MemoryGroup group;
        AccessControl access;
        Accounts accounts;

        Node(Path data) throws IOException {
            host = TestHost.linkable(data.getFileName().toString(), data);
            member = new Member(identity.id(), "key", host.facts(), 1);
            group = new MemoryGroup(world, member);
            restart();
            access.groupUsers.use(group);
            access.users.followGroup();
        }

        /** Restarts the host without the group module. */
        void restart() throws IOException {
            TestAccess created =
                    new TestAccess(host, identity, TestRestSettings.fresh(5080), new MemoryAudit(identity.id()));
            access = created.access;
            accounts = created.accounts;
        }

        void link() throws IOException {
            leader.group.commit(Commit.of(ROOT, new Change.Admit(member)));
            group.follow(leader.group.invitation(identity.id()));
        }

        List<String> follow() throws IOException {
            return access.users.followGroup();
        }

        boolean canSignIn(String name) {
            return access.users.check(name, PASSWORD).isPresent();
        }

        Path setupCode() {
            return host.data().resolve("ui/setup-code");
        }
    }

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        leader = new Node(directory.resolve("alpha"));
        follower = new Node(directory.resolve("beta"));
        leader.accounts.addUser("ann", "admin", true, PASSWORD, ROOT);
        leader.accounts.addUser("bob", "viewer", true, PASSWORD, ROOT);
    }

    private static void refused(Refusal expected, ThrowingCallable change) {
        assertThatThrownBy(change)
                .isInstanceOfSatisfying(
                        RefusedException.class, e -> assertThat(e.refusal()).isEqualTo(expected));
    }

    @Test
    void aLinkedHostAcceptsTheGroupsUsersAndNeedsNoSetup() throws IOException {
        assertThat(follower.setupCode()).exists();

        follower.link();
        follower.follow();

        assertThat(follower.canSignIn("bob")).isTrue();
        assertThat(follower.setupCode()).doesNotExist();
        refused(Refusal.USE_THE_LEADER, () -> follower.accounts.removeUser("bob", ROOT));

        leader.accounts.removeUser("bob", ROOT);
        follower.follow();
        assertThat(follower.canSignIn("bob")).isFalse();
    }

    @Test
    void signInWorksWhileTheGroupModuleOrItsStateIsUnavailable() throws IOException {
        follower.link();
        follower.follow();

        follower.restart();
        assertThat(follower.canSignIn("bob")).isTrue();
        assertThat(follower.setupCode()).doesNotExist();

        follower.access.groupUsers.use(follower.group);
        for (long revision : new long[] {0, follower.group.view().revision()}) {
            follower.group.simulateMissingState(OptionalLong.of(revision));
            follower.follow();
            assertThat(follower.canSignIn("bob")).isTrue();
        }
    }

    @Test
    void aLocalUserHidesAGroupUserWithTheSameName() throws IOException {
        follower.accounts.addUser("bob", "admin", false, "another long password".toCharArray(), ROOT);

        follower.link();
        follower.follow();

        assertThat(follower.canSignIn("bob")).isFalse();
        assertThat(follower.accounts.users()).contains(new UserRow("bob", "admin", UserScope.HOST, true));
        follower.accounts.removeUser("bob", ROOT);
        assertThat(follower.accounts.users()).contains(new UserRow("bob", "viewer", UserScope.GROUP, false));
    }

    @Test
    void anUnlinkedHostWithoutAnAdminKeepsTheGroupsAdmins() throws IOException {
        follower.link();
        follower.follow();

        follower.group.leave();

        assertThat(follower.follow()).containsExactly("ann");
        follower.restart();
        assertThat(follower.accounts.users()).containsExactly(new UserRow("ann", "admin", UserScope.HOST, false));
        assertThat(follower.canSignIn("ann")).isTrue();
        assertThat(follower.setupCode()).doesNotExist();
    }

    @Test
    void anAdminKeptFromAFormerGroupIsRemovedOnTheNextLink() throws IOException {
        follower.link();
        follower.follow();
        follower.group.leave();
        follower.follow();
        leader.accounts.addUser("eve", "admin", true, PASSWORD, ROOT);
        leader.accounts.removeUser("ann", ROOT);

        follower.link();
        follower.follow();

        assertThat(follower.canSignIn("ann")).isFalse();
        assertThat(follower.canSignIn("eve")).isTrue();
    }

    @Test
    void anUnlinkedHostWithAnAdminKeepsNoGroupUsers() throws IOException {
        follower.accounts.addUser("eve", "admin", false, PASSWORD, ROOT);
        follower.link();
        follower.follow();

        follower.group.leave();

        assertThat(follower.follow()).isEmpty();
        assertThat(follower.accounts.users()).extracting(UserRow::name).containsExactly("eve");
    }

    @Test
    void aJoiningHostBringsNoUsers() throws IOException {
        follower.accounts.addUser("eve", "admin", true, PASSWORD, ROOT);
        assertThat(new UsersLinkParticipant(follower.access).overridden()).containsExactly("User of the site: eve");

        follower.link();
        follower.follow();

        assertThat(follower.canSignIn("eve")).isFalse();
        assertThat(leader.accounts.users()).extracting(UserRow::name).containsExactly("ann", "bob");
    }

    @Test
    void theLastAdminOfAHostCannotBeRemoved() throws IOException {
        refused(Refusal.ADMIN_NEEDED, () -> follower.accounts.addUser("eve", "viewer", false, PASSWORD, ROOT));
        follower.accounts.addUser("eve", "admin", false, PASSWORD, ROOT);

        refused(Refusal.ADMIN_NEEDED, () -> follower.accounts.removeUser("eve", ROOT));
        refused(Refusal.ADMIN_NEEDED, () -> follower.accounts.changeRole("eve", "deployer", ROOT));
    }

    @Test
    void theLastGroupAdminCannotBeRemovedWhileOtherHostsAreLinked() throws IOException {
        leader.accounts.addUser("eve", "admin", false, PASSWORD, ROOT);
        refused(Refusal.ADMIN_NEEDED, () -> leader.accounts.changeRole("ann", "viewer", ROOT));
        leader.accounts.removeUser("bob", ROOT);
        follower.link();

        refused(Refusal.ADMIN_NEEDED, () -> leader.accounts.removeUser("ann", ROOT));

        leader.group.commit(Commit.of(ROOT, new Change.Expel(follower.identity.id(), 0)));
        leader.accounts.removeUser("ann", ROOT);
        assertThat(leader.canSignIn("ann")).isFalse();
    }

    @Test
    void anAccountSurvivesANewPasswordButIsNotInheritedByName() throws IOException {
        for (boolean ofGroup : List.of(true, false)) {
            String name = "eve-" + ofGroup;
            Accounts accounts = leader.accounts;
            accounts.addUser(name, "deployer", ofGroup, PASSWORD, ROOT);
            String account =
                    leader.access.users.account(leader.access.users.find(name).orElseThrow());
            assertThat(account.startsWith(Accounts.GROUP_ACCOUNT)).isEqualTo(ofGroup);

            accounts.resetPassword(name, "longer still it is".toCharArray(), ROOT);
            assertThat(accounts.hasLostRole(account, "deployer")).isFalse();
            accounts.changeRole(name, "operator", ROOT);
            assertThat(accounts.hasLostRole(account, "deployer")).isTrue();
            assertThat(accounts.hasLostRole(account, "operator")).isFalse();

            accounts.removeUser(name, ROOT);
            accounts.addUser(name, "deployer", ofGroup, PASSWORD, ROOT);
            assertThat(accounts.hasLostRole(account, "viewer")).isTrue();
        }
    }

    @Test
    void aGroupUserIsNotReportedAsRemovedFromAnOutdatedCopy() throws IOException {
        String account =
                leader.access.users.account(leader.access.users.find("ann").orElseThrow());
        follower.link();
        assertThat(follower.accounts.hasLostRole(account, "admin")).isFalse();

        follower.restart();
        assertThat(follower.accounts.hasLostRole(account, "admin")).isFalse();
    }

    @Test
    void tokensWithTheSameNameAreSeparateAccounts() throws IOException {
        Accounts.NewToken old = leader.accounts.createToken("ci", "deployer", OptionalInt.empty(), ROOT);
        leader.accounts.createToken("ci", "deployer", OptionalInt.empty(), ROOT);
        String account = leader.access.tokens.check(old.token()).account();
        assertThat(leader.accounts.hasLostRole(account, "deployer")).isFalse();

        leader.accounts.revokeToken(old.id(), ROOT);

        assertThat(leader.accounts.hasLostRole(account, "deployer")).isTrue();
    }
}
