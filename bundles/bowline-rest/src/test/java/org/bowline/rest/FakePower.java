package org.bowline.rest;

import java.util.List;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.settings.Power;

/** A machine that agrees and stays up. */
final class FakePower implements Power {
    @Override
    public Plan plan() {
        return new Plan("edge-1", 5, List.of("This host is the only leader."), Optional.empty());
    }

    @Override
    public Plan schedule(Action action, String name, Actor actor) {
        return plan();
    }
}
