package org.bowline.pairing.wire;

import java.util.List;
import java.util.Map;
import java.util.Objects;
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
 * The messages of the {@code pair/1} protocol. Fields may only be added, and readers ignore unknown fields.
 *
 * <p>A link consists of {@code hello} -> {@code welcome} (which does not consume the token), then {@code prove} ->
 * {@code admitted}. These four messages carry a {@link PasswordProof} MAC. The others ({@code confirm}, {@code leave},
 * {@code membership}, {@code boot-id} and {@code takeover}) need no token, because they apply to the hosts that the
 * channel's handshake authenticated.
 */
public final class PairingMessages {

    /** The message kind of both a membership request and its response. */
    public static final String MEMBERSHIP = "membership";

    /** The message kind of both the request for a host's boot id and its response. */
    public static final String BOOT_ID = "boot-id";

    private PairingMessages() {}

    /** Wraps every message. The body is kept as text, so that the MAC covers exactly what was sent. */
    public record Envelope(String kind, String body, byte[] mac) {}

    /**
     * Identifies the joining host and the token that it is using.
     *
     * @param bootId distinguishes the joining host from another machine with the same key
     * @param secret the secret of a reusable token; null for a pairing token. It must be sent because the leader stores
     *     only its hash. The hash cannot serve as the password, because every member knows it.
     */
    public record Hello(
            String token,
            String group,
            byte[] nonce,
            HostFacts facts,
            String bootId,
            boolean looking,
            byte @Nullable [] secret) {
        public Hello {
            bootId = Objects.requireNonNullElse(bootId, "unknown"); // an older agent omits it
        }

        /** Returns a copy with its endpoints truncated to the maximum allowed for a member. */
        public Hello limitEndpoints() {
            return new Hello(token, group, nonce, LinkRules.limitEndpoints(facts), bootId, looking, secret);
        }
    }

    /**
     * The leader's description of its group, and the results of its checks.
     *
     * @param inventories each module's inventory of the data that the group already has; empty in a preview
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

    /** The result of checking one rule on the leader. The refusal is empty if the check passed. */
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

    /** Requests admission. Carries the data that the joining host's modules offer to the group. */
    public record Prove(Map<String, byte[]> offers) {
        public Prove {
            offers = offers == null ? Map.of() : Map.copyOf(offers);
        }
    }

    /** The leader has admitted the host. */
    public record Admitted(Invitation invitation) {}

    /** The request was refused. */
    record Refused(String refusal, String detail) {}

    /** Confirms a link, or announces that the sender is leaving. The link number identifies the membership. */
    public record Member(String group, long link) {}

    /**
     * Announces a takeover. The recipient responds with {@code done} if it follows the new leader or records the
     * takeover.
     */
    public record TakeoverNotice(Takeover takeover) {}

    /** Asks whether the sender is a member of the group. The response is a {@link MembershipStatus}. */
    public record MembershipRequest(String group) {}

    /** Identifies the current run of the responding agent. */
    public record BootId(String id) {}

    /** Acknowledges that a message was processed. */
    public record Done(HostId by) {}
}
