package org.bowline.driver.kubernetes.node;

import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.content.Digest;
import org.bowline.base.process.FileTree;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.jspecify.annotations.Nullable;

/** The programs of this node, and the switch to another version. Confined to the reconcile thread. */
final class Installation {
    private final Bundles bundles;
    private Bundles.@Nullable Programs desired;
    private boolean active;
    private @Nullable CommandLines checked;
    private Optional<String> rejection = Optional.empty();

    Installation(Bundles bundles) {
        this.bundles = bundles;
    }

    /** Unpacks the desired version if necessary, without using it yet. */
    Bundles.Programs unpack(NodeSpec spec) throws IOException {
        Digest content = spec.assignment().content().orElseThrow();
        if (desired == null || !desired.content().equals(content)) {
            desired = bundles.unpack(content, spec.self().role());
            active = false;
        }
        return desired;
    }

    /** Returns the images of the version that was last unpacked. */
    SystemImages images() throws IOException {
        return bundles.images(Objects.requireNonNull(desired).content());
    }

    /** Returns whether the version that was last unpacked has been activated. */
    boolean isActive() {
        return active;
    }

    /**
     * Checks the command lines before any daemon is stopped, because Bowline cannot know the flags of a later version.
     *
     * @throws IOException if a program does not accept its flags
     */
    void requireAccepted(CommandLines commands, NodeRole role) throws IOException {
        if (!commands.equals(checked)) {
            rejection = commands.findRejection(role);
            checked = commands;
        }
        if (rejection.isPresent()) {
            throw new IOException("Kubernetes %s was not started, because %s"
                    .formatted(commands.programs().manifest().version(), rejection.get()));
        }
    }

    void activate() throws IOException {
        bundles.activate(Objects.requireNonNull(desired));
        active = true;
    }

    /** Call this once the active version works. */
    void deleteOtherVersions() throws IOException {
        FileTree.keepOnly(Objects.requireNonNull(desired).directory());
    }
}
