package org.bowline.rest;

import java.time.Instant;
import java.util.List;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.pairing.JoinTokens;
import org.bowline.api.update.RolloutView.State;
import org.bowline.base.process.ProcessTable.Row;

/** One token that never changes. */
final class FakeJoinTokens implements JoinTokens {
    @Override
    public List<Row> list() {
        return List.of(new Row("rack-7", "ann", Instant.EPOCH, 40, 0, State.USED_UP));
    }

    @Override
    public Created create(String name, int hours, int uses, Actor actor) {
        return new Created(name, Instant.EPOCH, uses, "join:");
    }

    @Override
    public void revoke(String name, Actor actor) throws RefusedException {
        throw new RefusedException(Refusal.JOIN_TOKEN_UNKNOWN, name);
    }
}
