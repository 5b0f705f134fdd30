package org.bowline.api.cluster;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Kind;
import org.bowline.api.peers.HealthCheck;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Decides what a role in a cluster runs. The module of clusters finds drivers by whiteboard; a cluster names its driver
 * for all its life.
 *
 * <p>{@link #reconcile} and {@link #stop} are called by one thread of that module, one after the other; all other calls
 * may come beside them. Each may take a minute; while it does, this host's role waits and nothing else. Whatever a
 * driver starts must outlive its own module: after an update the new one is asked to reconcile, and goes on with what
 * runs.
 */
@ConsumerType
public interface RoleDriver {
    /** Its name, for ever: 1 to 32 of {@code a-z} and dash. */
    String name();

    /**
     * The kind of content that it is offered to run.
     *
     * @since 2.0
     */
    default Kind kind() {
        return Kind.PROVIDER;
    }

    /**
     * Checks what a cluster should run, before it is created. The content is untrusted: parse it inside
     * {@link org.bowline.api.content.ContentStore#parse}, with limits on memory and time.
     *
     * @param content the content bundle; empty if none was named
     * @return a title for people
     * @throws org.bowline.api.RefusedException {@code PROVIDER_INVALID} with what is wrong and where;
     *     {@code CONTENT_NOT_HERE}
     */
    String inspect(Optional<Digest> content) throws IOException;

    /**
     * The digests for which the image names in that content stand now; names without an image are left out. They become
     * part of the cluster's version, so a later upload under the same tag changes nothing until an upgrade. The
     * archives with these images cannot be removed while the cluster needs that version.
     *
     * @since 2.0
     */
    default Map<String, Digest> images(Digest content) throws IOException {
        return Map.of();
    }

    /**
     * Whether a node joins only after a control-plane node runs and has {@linkplain #admit admitted} it, as the members
     * of a database do. Such a node is expelled and erased if it does not come up in time. If not, all start at once.
     *
     * @since 2.0
     */
    default boolean joinsInOrder() {
        return true;
    }

    /**
     * Looks whether this host could run content that {@link #inspect} has accepted. Called for a plan, on each host
     * that it concerns, so it changes nothing, runs no code of the content, and takes a few seconds at most.
     *
     * @throws org.bowline.api.RefusedException is shown as something that is missing
     * @since 2.0
     */
    default Preflight check(Placement planned) throws IOException {
        return Preflight.PASSED;
    }

    /**
     * Makes this host match. Called again and again, also when nothing has changed: it starts what is missing, ends
     * what is too much, and leaves alone what is right. In an upgrade the content changes: the driver keeps the data,
     * and answers that it runs only once the new version does.
     *
     * @return how far it is
     * @throws IOException if it cannot be made to match now; it is called again
     */
    RoleState reconcile(Assignment wanted) throws IOException;

    /** What is wrong with what runs here; empty if all is well. Does not wait. */
    Optional<HealthCheck.Complaint> health();

    /**
     * Reads what the programs on this host have written; does not wait for more.
     *
     * @param lines how many at most: the last ones
     * @param after the cursor of an earlier page, to get only what came since. It comes from a client; one that is
     *     empty or makes no sense asks for the last lines
     * @since 2.0
     */
    default LogPage logs(int lines, String after) throws IOException {
        return LogPage.EMPTY;
    }

    /**
     * Secrets by which a deployer reaches what runs on this host, such as a kubeconfig: texts by their names, 64 KiB in
     * all.
     *
     * @since 2.0
     */
    default Map<String, String> credentials() throws IOException {
        return Map.of();
    }

    /**
     * Ends all that this driver runs here, and returns once it has ended; nothing to end is no error. Without
     * {@code erase}, a provider may ask to leave the children of its process running.
     *
     * @param erase whether what it kept on the disk goes too, as when the host has left the cluster
     */
    void stop(boolean erase) throws IOException;

    /**
     * Called on one control-plane node before another host starts its role, never for the first one: tells what runs
     * here that the other comes. Called again if the other did not come up.
     *
     * @param own what runs here
     * @param node who comes
     */
    default void admit(Assignment own, Assignment.Peer node) throws IOException {}

    /**
     * Called on one control-plane node when a host is to leave, before it ends its role if it can be reached at all:
     * tells what runs here that the other goes.
     *
     * @param own what this host is to run; it may be down, or not reconciled yet
     * @param node who goes
     */
    default void expel(Assignment own, Assignment.Peer node) throws IOException {}
}
