package org.bowline.pairing;

import java.io.IOException;
import java.util.List;
import org.bowline.api.Actor;
import org.bowline.api.audit.Audit;
import org.bowline.api.pairing.JoinTokens;
import org.bowline.base.process.ProcessTable.Row;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Creates and revokes join tokens for people, and audits that. */
@Component
public final class GroupJoinTokens implements JoinTokens {
    private final TokenPairing pairing;
    private final JoinTokenStore store;
    private final Audit audit;

    @Activate
    public GroupJoinTokens(@Reference TokenPairing pairing) {
        this.pairing = pairing;
        this.store = new JoinTokenStore(pairing.services());
        this.audit = pairing.services().audit();
    }

    @Override
    public List<Row> list() {
        return store.list();
    }

    @Override
    public Created create(String name, int hours, int uses, Actor actor) throws IOException {
        Audit.Action<Created> create = () -> {
            store.requireCreatable(name, hours, uses); // first: a refusal must not leave a new leader behind
            pairing.startLeading(actor);
            return store.create(name, hours, uses, actor);
        };
        return audit.during(
                actor,
                "link.join-token-create",
                name,
                create,
                token -> "Uses: " + uses + "; expires at " + token.expiresAt());
    }

    @Override
    public void revoke(String name, Actor actor) throws IOException {
        Audit.Action<String> revoke = () -> {
            store.revoke(name, actor);
            return name;
        };
        audit.during(actor, "link.join-token-revoke", name, revoke, done -> "");
    }
}
