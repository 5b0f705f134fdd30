package org.bowline.pairing;

import java.util.List;
import java.util.Map;
import org.bowline.api.Refusal;
import org.bowline.api.group.Invitation;
import org.bowline.api.group.MembershipStatus;
import org.bowline.api.group.Takeover;
import org.bowline.api.identity.HostFacts;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.LinkPreview.Check;
import org.jspecify.annotations.Nullable;

/**
 * What two hosts say on {@code pair/1}. Fields are only ever added; a reader ignores what it does not know.
 *
 * <p>To link: {@code hello} -> {@code welcome} (consumes nothing), then {@code prove} -> {@code admitted}. Each of
 * these four carries the MAC of {@link PasswordProof}. The others need no token: {@code confirm}, {@code leave},
 * {@code membership} and {@code takeover} are about the host that the channel's handshake proved.
 */
final class PairingMessages {

    /** The question whether the asker is a member of a group, and its answer. */
    static final String MEMBERSHIP = "membership";

    private PairingMessages() {}

    /** What every message is in. The body is kept as text, so that the MAC covers exactly what was sent. */
    record Envelope(String kind, String body, byte[] mac) {}

    /**
     * The joining host names a token and itself.
     *
     * @param secret of a reusable token; null for a pairing token. The leader needs it, because it has only the hash.
     *     Every member knows that hash, so it cannot serve as the password.
     */
    record Hello(String token, String group, byte[] nonce, HostFacts facts, boolean looking, byte @Nullable [] secret) {
        /** The same, of a host with no more endpoints than a member may have. */
        Hello fitting() {
            return new Hello(token, group, nonce, HostFactsUpdater.fitting(facts), looking, secret);
        }
    }

    /**
     * The leader describes its group, and the outcome of its checks.
     *
     * @param inventories what the group already has, by module; empty in a preview
     */
    record Welcome(
            byte[] nonce,
            HostFacts facts,
            String group,
            int members,
            long leftMillis,
            List<Outcome> outcomes,
            Map<String, byte[]> inventories) {
        Welcome {
            inventories = inventories == null ? Map.of() : Map.copyOf(inventories);
            outcomes = outcomes == null ? List.of() : List.copyOf(outcomes);
        }
    }

    /** The outcome of one rule on the leader; no refusal means that it passed. */
    record Outcome(String title, String detail, String refusal) {
        static Outcome of(Check check) {
            return new Outcome(
                    check.title(),
                    check.detail(),
                    check.failed().map(reason -> reason.refusal().code()).orElse(""));
        }

        Check check() {
            return LinkRules.check(title, detail, refusal.isEmpty(), Refusal.ofCode(refusal));
        }
    }

    /** The joining host asks to be admitted; what its modules bring, by module. */
    record Prove(Map<String, byte[]> offers) {
        Prove {
            offers = offers == null ? Map.of() : Map.copyOf(offers);
        }
    }

    /** The leader has admitted the host. */
    record Admitted(Invitation invitation) {}

    /** What was asked for is refused. */
    record Refused(String refusal, String detail) {}

    /** A member confirms that it follows, or says that it leaves; the link number tells which membership is meant. */
    record Member(String group, long link) {}

    /** Somebody took a group over; answered by {@code done} if the host follows it or takes note of it. */
    record Shown(Takeover takeover) {}

    /** Is the asker a member of that group? Answered by a {@link MembershipStatus}. */
    record Ask(String group) {}

    /** It was done; nothing more to say. */
    record Done(HostId by) {}
}
