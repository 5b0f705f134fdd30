package org.bowline.applications.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.bowline.applications.Fixtures.HOST;
import static org.bowline.applications.Fixtures.NEW;
import static org.bowline.applications.Fixtures.revision;
import static org.bowline.applications.Fixtures.rolledBack;
import static org.bowline.applications.Fixtures.stoppedAgain;
import static org.bowline.applications.Fixtures.stored;
import static org.bowline.applications.Fixtures.volume;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.applications.model.Action;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.state.ReleaseState;
import org.bowline.applications.status.PodRollout;
import org.bowline.applications.values.Values;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.volumes.api.Volumes.Volume;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlanTest {
    private static final long MB = 1_000_000;
    private static final String WEB =
            "{kind: Deployment, metadata: {name: web}, spec: {replicas: %d, template: {spec: {containers: [{image: '%s'}]}}}}";
    private static final String DATABASE =
            "{kind: StatefulSet, metadata: {name: %s}, spec: {volumeClaimTemplates: [{metadata: {name: data}}]}}";
    private static final ReleaseState INSTALLED =
            new ReleaseState(NEW, List.of(stored(3, "deployed"), stored(2, "superseded"), stored(1, "superseded")));

    private final PlanBuilder builder = builder(INSTALLED);

    private static PlanBuilder builder(ReleaseState state) {
        return new PlanBuilder(Action.UPGRADE, state, revision(DATABASE.formatted("db"), WEB.formatted(2, "web:1")));
    }

    private static Plan plan(PlanBuilder builder, String... objects) {
        return builder.build("1.1.0", Values.NONE, revision(objects).rendered());
    }

    private static List<String> section(Plan plan, String name) {
        return plan.changes().stream()
                .filter(one -> one.section().equals(name))
                .map(one -> (one.subject() + " " + one.what()).strip())
                .toList();
    }

    private static void assertRefused(RefusalType type, ThrowingCallable action) {
        assertThatThrownBy(action)
                .isInstanceOfSatisfying(
                        RefusedException.class, e -> assertThat(e.refusal()).isEqualTo(type));
    }

    @Test
    void onlyTheWorkloadWhoseImageChangesIsRestarted() {
        Plan plan = plan(builder, DATABASE.formatted("db"), WEB.formatted(2, "web:2"));

        assertThat(section(plan, "Images")).containsExactly("docker.io/library/web 1 -> 2");
        assertThat(section(plan, "Restarts")).containsExactly("Deployment web");
    }

    @Test
    void scalingRestartsNothing() {
        assertThat(section(plan(builder, WEB.formatted(3, "web:1")), "Restarts"))
                .isEmpty();
    }

    @Test
    void aRenamedDatabaseLeavesItsDataBehind() {
        String renamed = DATABASE.formatted("store");
        builder.compareVolumes(
                List.of(volume("a", "data-db-0"), volume("b", "data-store-0"), volume("c", "other")),
                revision(renamed).rendered());

        Plan plan = plan(builder, renamed, WEB.formatted(2, "web:1"));

        assertThat(section(plan, "Volumes")).containsExactly("data-store-0 reused", "data-db-0 kept");
        assertThat(section(plan, "Deleted objects")).containsExactly("StatefulSet db");
        assertThat(plan.warnings()).singleElement().asString().contains("data-db-0");
    }

    @Test
    void aRandomObjectNameKeepsTheApprovalValidButAnotherRevisionDoesNot() {
        String job = "{kind: Job, metadata: {name: %s}}";
        ReleaseState changed = new ReleaseState(NEW, List.of(stored(4, "deployed")));

        assertThat(plan(builder, job.formatted("a")).fingerprint())
                .isEqualTo(plan(builder(INSTALLED), job.formatted("b")).fingerprint())
                .isNotEqualTo(plan(builder(changed), job.formatted("a")).fingerprint());
    }

    @Test
    void anApprovalToEraseCoversOneVolumeWhateverItsSize() {
        assertThat(erasing(volume("a", "rows")).fingerprint())
                .isEqualTo(erasing(new Volume("a", "shop/rows", HOST, "b", Optional.of(1L << 20)))
                        .fingerprint())
                .isNotEqualTo(erasing(volume("restored", "rows")).fingerprint());
    }

    @Test
    void anUnknownVolumeCannotBeErased() {
        assertRefused(ApplicationRefusals.VOLUME_UNKNOWN, () -> Approval.ANY.check(erasing(volume("a", "rows-2"))));
    }

    private static Plan erasing(Volume volume) {
        PlanBuilder plan = builder(INSTALLED);
        plan.eraseVolumes(List.of(volume), List.of("rows"));
        return plan.buildUninstall();
    }

    @ParameterizedTest
    @CsvSource({"100, 9000, a, 1, 0", "100, 9000, b, 0, 1", "100, 1300, none, 2, 0", "0, 9000, a, 0, 0"})
    void aFullDiskRefusesThePlanOnlyIfTheApplicationCannotAvoidIt(
            int added, int freeOnB, String occupied, int refusals, int warnings) {
        ImageCheck.checkSpace(builder, added * MB, Map.of("a", 60 * MB, "b", freeOnB * MB), Set.of(occupied));

        assertThat(plan(builder).missing())
                .hasSize(refusals)
                .allMatch(one -> one.reason().is(ApplicationRefusals.DISK_FULL));
        assertThat(plan(builder).warnings()).hasSize(warnings);
    }

    @Test
    void aRollbackRestoresTheRequestedOrThePreviousRevision() throws RefusedException {
        assertThat(Preconditions.rollbackTarget(INSTALLED, Optional.empty()).number())
                .isEqualTo(2);
        assertThat(Preconditions.rollbackTarget(INSTALLED, Optional.of(1)).number())
                .isOne();
        assertRefused(ApplicationRefusals.NO_REVISION, () -> Preconditions.rollbackTarget(INSTALLED, Optional.of(3)));
    }

    @Test
    void aRollbackAfterAFailureThatWasNotRolledBackNeedsARevisionUnlessThereIsOnlyOne() throws RefusedException {
        ReleaseState ambiguous = new ReleaseState(NEW.finish(stoppedAgain(2)), INSTALLED.revisions());
        ReleaseState clear =
                new ReleaseState(NEW.finish(stoppedAgain(1)), List.of(stored(2, "failed"), stored(1, "deployed")));

        assertRefused(
                ApplicationRefusals.REVISION_REQUIRED, () -> Preconditions.rollbackTarget(ambiguous, Optional.empty()));
        assertThat(Preconditions.rollbackTarget(ambiguous, Optional.of(2)).number())
                .isEqualTo(2);
        assertThat(Preconditions.rollbackTarget(clear, Optional.empty()).number())
                .isOne();
    }

    @ParameterizedTest
    @CsvSource({
        "StatefulSet, 'updateStrategy: {rollingUpdate: {partition: 1}}', 1",
        "StatefulSet, 'updateStrategy: {rollingUpdate: {partition: 0}}', 0",
        "Deployment, 'paused: true', 1",
        "Deployment, 'paused: false', 0"
    })
    void aStoppedWorkloadIsNotChangedIfItWouldStartItsEarlierTemplate(String kind, String spec, int refusals) {
        String workload = "{kind: %s, metadata: {name: db}, spec: {%s}}".formatted(kind, spec);
        PodRollout installed =
                new PodRollout(ClusterState.of(), List.of(), builder.from().rendered());

        StoppedCheck.check(builder, installed, revision(workload).rendered());

        assertThat(plan(builder).missing())
                .hasSize(refusals)
                .allMatch(one -> one.reason().is(ApplicationRefusals.NEEDS_START));
        assertThat(section(plan(builder, workload), "Starts"))
                .singleElement()
                .asString()
                .contains(kind, "db");
    }

    @Test
    void anOperationThatEndsWithoutARevisionInvalidatesTheApproval() {
        ReleaseState later = new ReleaseState(NEW.finish(rolledBack(3)), INSTALLED.revisions());

        assertThat(plan(builder(later)).fingerprint())
                .isNotEqualTo(plan(builder).fingerprint());
    }

    @Test
    void aPendingRevisionOfAnotherClientIsAnnounced() {
        ReleaseState state = new ReleaseState(NEW, List.of(stored(2, "pending-upgrade"), stored(1, "deployed")));

        assertThat(plan(builder(state)).warnings()).singleElement().asString().contains("Another Helm client");
    }

    @Test
    void aRollbackNeedsAnInstalledRelease() {
        assertRefused(
                ApplicationRefusals.NOT_INSTALLED,
                () -> Preconditions.checkInstalled(Action.ROLLBACK, new ReleaseState(NEW, List.of())));
    }

    @Test
    void aSecondInstallationAndAnExtremeTimeoutAreRefused() {
        assertRefused(ApplicationRefusals.EXISTS, () -> Preconditions.checkInstalled(Action.INSTALL, INSTALLED));
        assertRefused(Refusal.REQUEST_INVALID, () -> Preconditions.timeoutSeconds(Optional.of(9)));
        assertRefused(Refusal.REQUEST_INVALID, () -> Preconditions.timeoutSeconds(Optional.of(7201)));
    }

    @Test
    void theLimitsOfTheTimeoutAreAllowed() throws RefusedException {
        assertThat(Preconditions.timeoutSeconds(Optional.of(10))).isEqualTo(10);
        assertThat(Preconditions.timeoutSeconds(Optional.of(7200))).isEqualTo(7200);
        assertThat(Preconditions.timeoutSeconds(Optional.empty())).isEqualTo(300);
    }

    @Test
    void anUninstallationListsWhatIsErasedKeptAndDeleted() {
        builder.eraseVolumes(List.of(volume("c", "logs"), volume("b", "cache"), volume("a", "rows")), List.of("cache"));
        Plan plan = builder.buildUninstall();

        assertThat(section(plan, "Volumes")).containsExactly("cache erased", "rows kept", "logs kept");
        assertThat(section(plan, "Deleted objects")).containsOnly("StatefulSet db", "Deployment web");
        assertThat(plan.warnings()).singleElement().asString().contains("snapshots");
    }

    @Test
    void severalVolumesOfOneClaimAreListedWithTheirIds() {
        builder.eraseVolumes(
                List.of(volume("pvc-a", "rows"), volume("pvc-b", "rows"), volume("pvc-c", "logs")), List.of("rows"));

        assertThat(builder.buildUninstall().changes())
                .filteredOn(change -> change.section().equals("Volumes"))
                .satisfiesExactly(
                        change -> assertThat(change.note()).endsWith("pvc-a"),
                        change -> assertThat(change.note()).endsWith("pvc-b"),
                        change -> assertThat(change.note()).doesNotContain("pvc-c"));
    }

    @Test
    void anObjectThatBecomesAHookIsDeletedAndANewWorkloadIsNotRestarted() {
        String hook = "{kind: Deployment, metadata: {name: web, annotations: {helm.sh/hook: pre-upgrade}}}";
        Plan plan = plan(builder, DATABASE.formatted("db"), DATABASE.formatted("added"), hook);

        assertThat(section(plan, "Deleted objects")).containsExactly("Deployment web");
        assertThat(section(plan, "New objects")).containsExactly("StatefulSet 1 new");
        assertThat(section(plan, "Restarts")).isEmpty();
    }

    @Test
    void aVolumeThatBothVersionsUseIsNotListed() {
        builder.compareVolumes(List.of(volume("a", "data-db-0")), builder.from().rendered());

        assertThat(section(plan(builder), "Volumes")).isEmpty();
    }

    @Test
    void aVolumeInAnotherNamespaceIsNotPromisedASnapshot() {
        String claim = "{kind: PersistentVolumeClaim, metadata: {name: rows, namespace: shop-2}}";
        PlanBuilder upgrade = new PlanBuilder(Action.UPGRADE, INSTALLED, revision(DATABASE.formatted("db"), claim));
        upgrade.describeSnapshot(
                true,
                List.of(
                        volume("a", "data-db-0"),
                        volume("b", "dropped"),
                        new Volume("c", "shop-2/rows", HOST, "b", Optional.of(1L))));

        assertThat(section(plan(upgrade), "Volumes")).containsExactly("data-db-0 snapshotted");
        assertThat(plan(upgrade).warnings())
                .singleElement()
                .asString()
                .contains("omits shop-2/rows,")
                .doesNotContain("data-db");
    }

    @Test
    void aMissingSnapshotMattersOnlyIfTheChartHasClaimsOrTheNamespaceHasVolumes() {
        builder.describeSnapshot(false, List.of());
        assertThat(plan(builder).warnings()).hasSize(1);

        PlanBuilder withoutClaims = new PlanBuilder(Action.UPGRADE, INSTALLED, revision());
        withoutClaims.describeSnapshot(false, List.of());
        Plan stateless = plan(withoutClaims);
        assertThat(stateless.warnings()).isEmpty();
        assertThat(stateless.missing()).isEmpty();

        withoutClaims.describeSnapshot(false, List.of(volume("a", "of-an-operator")));
        assertThat(plan(withoutClaims).warnings()).hasSize(1);
        assertThat(plan(withoutClaims).fingerprint()).isNotEqualTo(stateless.fingerprint());
    }

    @Test
    void aVolumeThatWasNotMeasuredIsNotShownAsEmpty() {
        Plan plan = erasing(new Volume("a", "shop/rows", HOST, "b", Optional.empty()));

        assertThat(plan.changes()).extracting(Plan.Change::note).contains("unknown size on b");
    }

    @Test
    void aVolumeOnAnUnlinkedHostIsNotListedAsErased() {
        Plan plan = erasing(new Volume(
                "a",
                "shop/rows",
                HOST,
                HOST.value(),
                false,
                Optional.empty(),
                Instant.EPOCH,
                Optional.empty(),
                Optional.empty()));

        assertThat(section(plan, "Volumes")).singleElement().asString().contains("files stay");
    }
}
