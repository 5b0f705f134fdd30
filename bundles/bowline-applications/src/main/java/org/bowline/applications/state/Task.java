package org.bowline.applications.state;

import org.bowline.applications.model.Action;
import org.bowline.applications.model.ReleaseName;

/** The state of an operation: what the user confirmed, and the current step. */
public record Task(ReleaseName release, Request request, Phase phase) {
    /** Returns a task at the request's first step. */
    public static Task of(ReleaseName release, Request request) {
        Phase first = switch (request.action()) {
            case INSTALL, UPGRADE, CONFIGURE -> request.snapshot().isEmpty() ? Phase.APPLY : Phase.SNAPSHOT;
            case ROLLBACK -> request.restoresData() ? Phase.STOP : Phase.APPLY;
            case UNINSTALL -> Phase.UNINSTALL;
            case RESTART, STOP, START -> Phase.SWITCH;
        };
        return new Task(release, request, first);
    }

    public Task at(Phase next) {
        return new Task(release, request, next);
    }

    /** Returns a title such as "Upgrade shop to 1.2.0". */
    public String title() {
        return request.action().title(release, request.version());
    }

    /** Returns whether the application is not expected to serve, because it is being installed or uninstalled. */
    public boolean addsOrRemoves() {
        return request.base() == 0 || request.action() == Action.UNINSTALL;
    }

    /** Returns whether the operation can be the reason why pods are missing or not ready. */
    public boolean disturbsPods() {
        return phase != Phase.SNAPSHOT;
    }

    /** Describes the current step, such as "Upgrading to 1.2.0". */
    public String activity() {
        return switch (phase) {
            case SNAPSHOT -> "Taking a snapshot";
            case STOP -> "Stopping the pods";
            case RESTORE -> "Restoring the data";
            case APPLY, UNINSTALL, SWITCH -> describeAction();
            case VERIFY -> "Waiting for the pods";
            case REVERT -> request.stopped() ? "Stopping after a failure" : "Rolling back after a failure";
            case ERASE -> "Cleaning up";
            case RECORD -> "Recording the result";
        };
    }

    private String describeAction() {
        return switch (request.action()) {
            case INSTALL -> "Installing " + request.version();
            case UPGRADE -> "Upgrading to " + request.version();
            case ROLLBACK -> "Rolling back to " + request.version();
            case UNINSTALL -> "Uninstalling";
            case CONFIGURE -> "Applying the values";
            case RESTART -> "Restarting";
            case STOP -> "Stopping";
            case START -> "Starting";
        };
    }
}
