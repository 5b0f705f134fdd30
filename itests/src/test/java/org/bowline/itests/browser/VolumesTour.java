package org.bowline.itests.browser;

import java.time.Duration;
import org.bowline.itests.Agent;

/** Changes volumes on the Volumes page. The Kubernetes tests run it, because they have a cluster. */
public final class VolumesTour implements AutoCloseable {
    private static final Duration OPERATION = Duration.ofMinutes(3);

    private final Chromium chromium = new Chromium();
    private final LocalUi ui;

    public VolumesTour(Agent agent, String password) {
        ui = chromium.signedIn(agent, "/volumes", password);
    }

    /** Moves the volume of {@code namespace/name}, and waits until its pods run on the node. */
    public void move(String claim, String node) {
        ui.press("Move " + claim);
        ui.pick("Node", node);
        ui.see("to " + node);
        ui.look("volume-move");
        ui.press("Confirm");
        ui.see(OPERATION, "Move " + claim + ": completed");
    }

    /** Gives {@code namespace/name} an empty volume, and waits until its pods run again. */
    public void reset(String claim) {
        ui.press("Reset " + claim);
        ui.see("empty volume", "The current volumes are kept");
        ui.look("volume-reset");
        ui.press("Confirm");
        ui.see(OPERATION, "Reset " + claim + ": completed");
    }

    @Override
    public void close() {
        chromium.close();
    }
}
