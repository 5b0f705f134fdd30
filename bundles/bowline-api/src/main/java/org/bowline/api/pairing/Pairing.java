package org.bowline.api.pairing;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Links and unlinks hosts, and provides tokens, the leader status and the table of linked hosts. A refused action
 * throws a {@link RefusedException} and leaves both hosts unchanged. A method that takes an {@link Approval} checks it
 * against the current {@link #plan}.
 *
 * <p>Thread-safe. Reads never block. Changes wait for the group's commit. {@link #preview}, {@link #check} and
 * unlinking on a follower also wait up to 20 s for the other host.
 */
@ProviderType
public interface Pairing {
    /** An action that can be planned. */
    enum Action {
        /** Unlinks a follower, or this host if no host is specified. */
        UNLINK,
        /** Removes a host that will not return. */
        FORGET,
        /** Makes this host the leader of a group whose leader was lost. */
        TAKE_OVER,
        /** Makes this leader step down and follow the host that took over. */
        YIELD,
        /** Stops token generation on this host. */
        STOP_LEADING,
        /** Gives this host a new key because it is a clone of another host. */
        NEW_IDENTITY
    }

    /** Returns this host's leader status and its current token. */
    LeaderView leader();

    /**
     * Like {@link #leader()}, for a client that reached this host at the given address. If that is one of this host's
     * addresses, the token lists it first, because the joining host can probably reach it too. The order of the
     * addresses does not change the token's identity.
     *
     * @param reachedAt an IP address; any other value is ignored
     * @since 1.1
     */
    default LeaderView leader(String reachedAt) {
        return leader();
    }

    /**
     * Returns a token that a user is about to copy to another host. If the current token is about to expire, a new one
     * is generated, and the old one remains valid for the rest of its two-minute lifetime.
     *
     * @param reachedAt see {@link #leader(String)}
     * @throws RefusedException {@code NOT_LEADING} if this host is not generating tokens
     * @since 1.3
     */
    default TokenView token(String reachedAt) throws RefusedException {
        return leader(reachedAt)
                .token()
                .orElseThrow(() -> new RefusedException(Refusal.NOT_LEADING, "This host is not generating tokens"));
    }

    /**
     * Implements the "Generate token" action: makes this host a leader and keeps a valid token available. Has no effect
     * on a leader.
     *
     * <p>The host must be standalone or already a leader, with multi-node enabled and the installation mode set to
     * {@code airgap}.
     */
    LeaderView startLeading(Actor actor) throws IOException;

    /**
     * Implements the "Stop token generation" action: gives up leadership and immediately invalidates the current token.
     *
     * <p>The host must not have followers or a cluster.
     */
    LeaderView stopLeading(Approval approval, Actor actor) throws IOException;

    /** Returns this host's follower status and its link attempts. */
    LinkView link();

    /** Decodes a token, contacts its leader and runs all pre-flight checks, without changing either host. */
    LinkPreview preview(String token) throws IOException;

    /**
     * Links this host to the leader that generated the token. A malformed token is refused immediately, without any
     * network traffic. Otherwise linking continues in the background, and finishes with the status Completed or Failed
     * in {@link #link()}.
     */
    LinkView.Operation link(String token, Actor actor) throws IOException;

    /**
     * Starts linking with a reusable token, which the leader checks with its {@link TokenAuthority}. The operation
     * finishes with the status Completed or Failed in {@link #link()}.
     *
     * @param pin the leader's id; the secret is sent only to the host that has the matching key
     * @throws RefusedException if this host cannot be linked now; this refusal is not audited
     */
    LinkView.Operation link(String name, byte[] secret, Endpoint leader, HostId pin, Actor actor)
            throws RefusedException;

    /**
     * Returns whether the group has recorded this host's link as confirmed. Until then, the leader may still remove the
     * host.
     */
    boolean isConfirmed();

    /** Unlinks this host from its leader. The host becomes standalone even if the leader is unreachable. */
    void unlink(Approval approval, Actor actor) throws IOException;

    /** Unlinks a follower. Must be called on a leader. */
    void unlink(HostId follower, Approval approval, Actor actor) throws IOException;

    /**
     * Removes an unreachable follower that is not expected to return. Must be called on a leader. If the host does
     * return, it learns that it is no longer a member.
     */
    void forget(HostId follower, Approval approval, Actor actor) throws IOException;

    /**
     * Implements the "Take over" action: makes this follower the leader of the group's next generation, or lets a
     * challenged leader reclaim the group.
     *
     * <p>Either the leader must have been unreachable for 30 s, or another host must have taken over. The group must
     * not have a cluster that still has a quorum.
     */
    LeaderView takeOver(Approval approval, Actor actor) throws IOException;

    /**
     * Makes this leader step down and follow the host that took over. Changes that only this host accepted are set
     * aside.
     */
    LinkView yield(Approval approval, Actor actor) throws IOException;

    /**
     * Generates a new identity for this host, typically because its disk was cloned from another host. This host leaves
     * the group without notifying the other members, because the original host may still be one of them. This host's
     * services then restart.
     *
     * @since 1.3
     */
    void newIdentity(Approval approval, Actor actor) throws IOException;

    /** Returns the effects of an action without performing it. */
    Plan plan(Action action, Optional<HostId> host) throws IOException;

    /**
     * Checks whether the given host is reachable from this host, and which group it belongs to.
     *
     * @param address an IP address to try instead of the host's known addresses. If the host authenticates there, the
     *     two hosts reconnect. Only an admin may supply it, because it can be outside the group
     * @throws RefusedException {@code HOST_UNKNOWN}, or {@code REQUEST_INVALID} if the address is not a unicast IP
     *     address
     */
    ReachabilityCheck check(HostId host, Optional<String> address) throws IOException;

    /**
     * Handles a request to change a host's addresses. The request is always refused: with {@code ADDRESS_FIXED} for a
     * linked host, and with {@code SETTING_IN_FILE} for a standalone host.
     */
    void changeAddresses(HostId host, List<String> addresses, Actor actor) throws IOException;

    /** Returns the table of linked hosts, with the leader first and the other hosts sorted by name. */
    List<HostRow> hosts();

    /**
     * Registers a listener for changes to any of these views. It must not block, and notifications may be coalesced.
     */
    Subscription watch(Runnable changed);
}
