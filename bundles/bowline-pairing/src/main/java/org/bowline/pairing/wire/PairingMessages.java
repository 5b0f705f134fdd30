package org.bowline.pairing.wire;

import java.util.List;
import java.util.Map;
import org.bowline.api.Refusal;
import org.bowline.api.group.Invitation;
import org.bowline.api.group.MembershipStatus;
import org.bowline.api.group.Takeover;
import org.bowline.api.identity.HostFacts;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.LinkPreview.Check;
import org.bowline.pairing.state.LinkRules;
import org.jspecify.annotations.Nullable;

/**
 * What two hosts say on {@code pair/1}. Fields are only ever added; a reader ignores what it does not know.
 *
 * <p>To link: {@code hello} -> {@code welcome} (consumes nothing), then {@code prove} -> {@code admitted}. Each of
 * these four carries the MAC of {@link PasswordProof}. The others need no token: {@code confirm}, {@code leave},
 * {@code membership} and {@code takeover} are about the host that the channel's handshake proved.
 */
public final class PairingMessages {

    /** The question whether the asker is a member of a group, and its answer. */
    public static final String MEMBERSHIP = "membership";

    private PairingMessages() {}

    /** What every message is in. The body is kept as text, so that the MAC covers exactly what was sent. */
    public record Envelope(String kind, String body, byte[] mac) {}

    /**
     * The joining host names a token and itself.
     *
     * @param secret of a reusable token; null for a pairing token. The leader needs it, because it has only the hash.
     *     Every member knows that hash, so it cannot serve as the password.
     */
    public record Hello(
            String token, String group, byte[] nonce, HostFacts facts, boolean looking, byte @Nullable [] secret) {
        /** The same, of a host with no more endpoints than a member may have. */
        public Hello fitting() {
            return new Hello(token, group, nonce, LinkRules.fitting(facts), looking, secret);
        }
    }

    /**
     * The leader describes its group, and the outcome of its checks.
     *
     * @param inventories what the group already has, by module; empty in a preview
     */
    public record Welcome(
            byte[] nonce,
            HostFacts facts,
            String group,
            int members,
            long leftMillis,
            List<Outcome> outcomes,
            Map<String, byte[]> inventories) {
        public Welcome {
            inventories = inventories == null ? Map.of() : Map.copyOf(inventories);
            outcomes = outcomes == null ? List.of() : List.copyOf(outcomes);
        }
    }

    /** The outcome of one rule on the leader; no refusal means that it passed. */
    public record Outcome(String title, String detail, String refusal) {
        public static Outcome of(Check check) {
            return new Outcome(
                    check.title(),
                    check.detail(),
                    check.failed().map(reason -> reason.refusal().code()).orElse(""));
        }

        public Check check() {
            return LinkRules.check(title, detail, refusal.isEmpty(), Refusal.ofCode(refusal));
        }
    }

    /** The joining host asks to be admitted; what its modules bring, by module. */
    public record Prove(Map<String, byte[]> offers) {
        public Prove {
            offers = offers == null ? Map.of() : Map.copyOf(offers);
        }
    }

    /** The leader has admitted the host. */
    public record Admitted(Invitation invitation) {}

    /** What was asked for is refused. */
    record Refused(String refusal, String detail) {}

    /** A member confirms that it follows, or says that it leaves; the link number tells which membership is meant. */
    public record Member(String group, long link) {}

    /** Somebody took a group over; answered by {@code done} if the host follows it or takes note of it. */
    public record Shown(Takeover takeover) {}

    /** Is the asker a member of that group? Answered by a {@link MembershipStatus}. */
    public record Ask(String group) {}

    /** It was done; nothing more to say. */
    public record Done(HostId by) {}
}
