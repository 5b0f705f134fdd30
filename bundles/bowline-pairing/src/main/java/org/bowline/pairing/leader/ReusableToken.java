package org.bowline.pairing.leader;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Slice;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.TokenAuthority;
import org.bowline.base.hash.Sha256;
import org.bowline.pairing.state.PairingSliceValue;
import org.jspecify.annotations.Nullable;

/**
 * A token that is verified by a {@link TokenAuthority}. The pairing module keeps its own record of the hosts that have
 * used the token but not yet confirmed. This lets a confirmation revoke the right to retry even while the authority's
 * module is being replaced.
 */
record ReusableToken(TokenAuthority authority, Slice<PairingSliceValue> facts, String name, String hash) {
    private static final Pattern KEY = Pattern.compile(PairingSliceValue.USE + "([^/]+)/(.+)/[^/]+");

    /** Looks up a token. The refusal does not reveal whether the name exists. */
    static ReusableToken find(
            @Nullable TokenAuthority authority, Slice<PairingSliceValue> facts, String name, byte[] secret)
            throws RefusedException {
        String hash = Sha256.hex(secret); // the hash is not secret, so no constant-time comparison is needed
        if (authority == null) {
            throw new RefusedException(
                    Refusal.JOIN_TOKEN_REFUSED, "The join token module is not running on the leader");
        }
        if (!authority.knows(name, hash)) {
            throw new RefusedException(
                    Refusal.JOIN_TOKEN_REFUSED, "The join token is mistyped, revoked, or from another group");
        }
        return new ReusableToken(authority, facts, name, hash);
    }

    /** Prepares the commit for one use of the token. The commit also removes the records of revoked tokens. */
    TokenAuthority.Use use(HostId host) throws RefusedException {
        String key = PairingSliceValue.USE + hash + "/" + name + "/" + host;
        TokenAuthority.Use use = authority.use(name, hash, facts.get(key).isPresent());
        List<Change> changes = new ArrayList<>(use.commit().changes());
        facts.all().keySet().stream().filter(this::isRevoked).map(facts::remove).forEach(changes::add);
        changes.add(facts.put(key, new PairingSliceValue(host)));
        return new TokenAuthority.Use(
                use.remaining(), new Commit(changes, use.commit().preconditions(), Actor.SYSTEM));
    }

    private boolean isRevoked(String key) {
        Matcher use = KEY.matcher(key);
        return use.matches() && !authority.knows(use.group(2), use.group(1));
    }
}
