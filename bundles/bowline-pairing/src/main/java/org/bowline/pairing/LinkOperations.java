package org.bowline.pairing;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.operation.Operation;
import org.bowline.api.operation.Operation.Status;
import org.bowline.api.operation.Operations;
import org.bowline.api.pairing.LinkView;
import org.bowline.pairing.join.LinkProgress;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Exposes this host's link attempts as operations. */
@Component
public final class LinkOperations implements Operations {
    private final TokenPairing pairing;

    @Activate
    public LinkOperations(@Reference TokenPairing pairing) {
        this.pairing = pairing;
    }

    @Override
    public List<Operation> operations() {
        return pairing.links().stream().map(LinkOperations::operation).toList();
    }

    private static Operation operation(LinkProgress run) {
        LinkView.Operation link = run.view();
        List<Operation.Step> steps =
                link.steps().stream().map(LinkOperations::step).toList();
        Status status = link.status();
        return new Operation(
                link.id(),
                "link",
                "Link to " + link.leader(),
                status,
                run.since(),
                status.finished() ? Optional.of(lastTaken(steps)) : Optional.empty(),
                steps,
                link.reason().map(reason -> new Reason(reason.refusal(), reason.title() + ": " + reason.detail())),
                Optional.empty());
    }

    private static Operation.Step step(LinkView.Step step) {
        return new Operation.Step(Optional.empty(), step.title(), step.status(), step.at(), "");
    }

    private static Instant lastTaken(List<Operation.Step> steps) {
        return steps.stream()
                .filter(step -> step.status() != Status.PENDING)
                .map(Operation.Step::at)
                .max(Instant::compareTo)
                .orElse(steps.get(0).at());
    }

    @Override
    public void cancel(String id, Actor actor) throws RefusedException {
        boolean inProgress = operations().stream().anyMatch(it -> it.id().equals(id) && !it.finished());
        throw inProgress
                ? new RefusedException(
                        Refusal.LINK_IN_PROGRESS,
                        "Linking cannot be cancelled. Wait for it to finish (up to a minute), then unlink")
                : new RefusedException(Refusal.NOT_FOUND, "The link operation has already finished");
    }

    @Override
    public Subscription watch(Runnable changed) {
        return pairing.watch(changed);
    }
}
