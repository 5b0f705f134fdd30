package org.bowline.site;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.site.targets.Comparison;
import org.bowline.site.targets.Target;
import org.bowline.spi.rest.Role;

/** A target with one value, which changes at once. */
public final class FakeTarget implements Target {
    public final List<Approval> starts = new ArrayList<>();
    public String current = "";
    public String failure = "";
    public boolean hasEarlierData;
    public boolean isPrerequisite;
    public Role role = Role.DEPLOYER;
    public Optional<String> problem = Optional.empty();
    public Optional<String> awaited = Optional.empty();
    public Optional<Reason> refusal = Optional.empty();
    public String consent;
    public String risk = "A risk";
    private final String name;
    private final String desired;

    public FakeTarget(String name, String desired) {
        consent = "for-" + name;
        this.name = name;
        this.desired = desired;
    }

    @Override
    public String id() {
        return name;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Comparison compare() {
        return new Comparison(
                Map.of("value", current),
                Map.of("value", desired),
                Map.of("value", ""),
                !current.equals(desired),
                hasEarlierData,
                List.of(),
                failure);
    }

    @Override
    public void require(Role actual) throws RefusedException {
        actual.require(role, "Changing " + name);
    }

    @Override
    public Plan plan(Actor actor) throws RefusedException {
        RefusedException.throwIf(refusal);
        return Plan.titled("Set " + name)
                .change("value", desired)
                .consent(consent, risk)
                .build();
    }

    @Override
    public void start(Approval approval, Actor actor) {
        starts.add(approval);
        current = desired;
    }

    @Override
    public boolean isBusy() {
        return awaited.isPresent();
    }

    @Override
    public boolean changesOneAtATime() {
        return false;
    }

    @Override
    public Optional<String> awaited() {
        return awaited;
    }

    @Override
    public Optional<String> problem() {
        return problem;
    }

    @Override
    public boolean isPrerequisite() {
        return isPrerequisite;
    }

    @Override
    public boolean mayBeResolvedBy(Target earlier, Reason reason) {
        return reason.is(Refusal.NO_CLUSTER);
    }
}
