package org.bowline.driver.kubernetes.model;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/**
 * Describes a version of the cluster's key ring, without its secrets.
 *
 * @param version increases with each change; 0 until the first rotation
 * @param secretHash identifies the cluster secret for which the newest keys were made
 */
public record KeyState(long version, Stage stage, String secretHash, Ids ids) {
    /** Two nodes can create the same version, for example in a partition. All nodes must then choose the same one. */
    public static final Comparator<KeyState> ORDER = Comparator.comparingLong(KeyState::version)
            .thenComparing(state -> state.ids().toString());

    public KeyState {
        Objects.requireNonNull(stage);
        Objects.requireNonNull(secretHash);
        Objects.requireNonNull(ids);
    }

    /** The stages of a rotation, in order. Nodes in consecutive stages accept each other. */
    public enum Stage {
        /** The cluster has one set of keys. */
        STABLE("Preparing the new keys"),
        /** The old keys sign and encrypt, and the new ones are accepted too. */
        TRUSTING("Step 1 of 4, distributing the new keys"),
        /** The new keys sign and encrypt, and the old ones are still accepted. */
        SWITCHING("Step 2 of 4, switching to the new keys"),
        /** All API servers sign with the new keys, so the kubelets restart to get new tokens for their pods. */
        RENEWING("Step 3 of 4, renewing the pods' tokens"),
        /** Only the new keys are accepted, but Kubernetes objects may still refer to the old ones. */
        RETIRING("Step 4 of 4, revoking the old keys");

        private final String activity;

        Stage(String activity) {
            this.activity = activity;
        }

        /** Returns what a rotation in this stage is doing, for users. */
        public String activity() {
            return activity;
        }
    }

    /**
     * Identifies the keys in a node's configuration.
     *
     * @param stage never {@code RETIRING}, which has the same configuration as {@code STABLE}
     * @param current the id of the set of keys that signs and encrypts
     * @param other the id of a second set that is accepted; empty if there is none
     * @param encryptionKeys the number of keys with which Secrets can be decrypted
     */
    public record Ids(Stage stage, String current, String other, int encryptionKeys) {
        /** The keys of a node that has no certificates yet. */
        public static final Ids NONE = new Ids(Stage.STABLE, "", "", 0);

        public Ids {
            stage = stage == Stage.RETIRING ? Stage.STABLE : Objects.requireNonNull(stage);
            Objects.requireNonNull(current);
            Objects.requireNonNull(other);
        }

        /** Returns whether a node with these keys and a node with the given ones accept each other. */
        public boolean worksWith(Ids peer) {
            return accepts(peer) && peer.accepts(this);
        }

        private boolean accepts(Ids peer) {
            List<String> inUse =
                    peer.stage == Stage.SWITCHING ? List.of(peer.current, peer.other) : List.of(peer.current);
            return List.of(current, other).containsAll(inUse);
        }

        /**
         * Returns a text that changes when the kubelet and kube-proxy must restart. At first they need not: the kubelet
         * reloads the CAs of its clients, and the old CA has signed the new one.
         */
        public String forKubelet() {
            return switch (stage) {
                case STABLE, TRUSTING, RETIRING -> current;
                case SWITCHING -> other;
                case RENEWING -> current + "/" + other;
            };
        }

        /** Returns a text that changes when the daemons of the control plane must restart. */
        public String forControlPlane() {
            return current + "/" + other + "/" + encryptionKeys;
        }
    }

    /**
     * Returns whether the current keys were made for a cluster secret.
     *
     * @param fullHash see {@link org.bowline.api.cluster.Cluster#secretHash}
     */
    public boolean hasSwitchedTo(String fullHash) {
        return stage != Stage.TRUSTING && fullHash.startsWith(secretHash);
    }

    /** Returns whether no rotation is running or due. */
    public boolean isFinalFor(String desiredSecretHash) {
        return stage == Stage.STABLE && secretHash.equals(desiredSecretHash);
    }
}
