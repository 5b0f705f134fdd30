package org.bowline.applications.model;

import org.bowline.api.RefusalType;

/** The refusals of this module. */
public final class ApplicationRefusals {
    public static final RefusalType EXISTS = RefusalType.of(
            "application-exists", 409, "The application is already installed", "Upgrade it, or choose another name.");
    public static final RefusalType BUSY = RefusalType.of(
            "application-busy",
            409,
            "Another operation is changing the application",
            "Wait until it has finished, and review the plan again.");
    public static final RefusalType NOT_INSTALLED =
            RefusalType.of("application-not-installed", 409, "The application is not installed", "Install it first.");
    public static final RefusalType STOPPED =
            RefusalType.of("application-stopped", 409, "The application is stopped", "Start it instead.");
    public static final RefusalType CHANGE_INCOMPLETE = RefusalType.of(
            "application-change-incomplete",
            409,
            "The last change failed, and was not rolled back",
            "Configure, upgrade or roll back the application, which also starts it.");
    public static final RefusalType REVISION_REQUIRED = RefusalType.of(
            "application-revision-required",
            409,
            "This rollback needs a revision",
            "Find the revision that belongs to the data with app:status --history, and pass it as --revision.");
    public static final RefusalType LEFTOVER = RefusalType.of(
            "application-leftover-object",
            409,
            "This change would leave an object of a failed change behind",
            "Roll the application back first, or use a version and values that include the object.");
    public static final RefusalType NEEDS_START = RefusalType.of(
            "application-needs-start",
            409,
            "This change cannot be made while the application is stopped",
            "Start the application first. If the installed version must not run on the current data, uninstall the application, which keeps its volumes and values, and install the version that you want.");
    public static final RefusalType NO_WORKLOADS = RefusalType.of(
            "application-without-workloads",
            409,
            "The application has nothing that Bowline can stop or start",
            "Change its values instead, or uninstall it, which keeps its volumes.");
    public static final RefusalType PACKAGE_MISSING = RefusalType.of(
            "application-package-missing",
            409,
            "The package of the installed version is not in the content",
            "Upload that package, or upgrade to another version.");
    public static final RefusalType NO_UPGRADE = RefusalType.of(
            "application-upgrade-unavailable",
            409,
            "There is no newer version that Bowline can recommend",
            "Upload a newer package, or choose a version with --to. To change only values, use app:configure.");
    public static final RefusalType HOST_BUSY = RefusalType.of(
            "application-host-busy",
            503,
            "This host or its Kubernetes API is too busy to prepare the plan",
            "Try again in a minute, or use another control-plane node.");
    public static final RefusalType UNREADABLE = RefusalType.of(
            "application-unreadable",
            409,
            "Bowline cannot read the Helm release",
            "Manage the release with Helm directly, or uninstall it with app:uninstall, which keeps its volumes.");
    public static final RefusalType VOLUMES_UNAVAILABLE = RefusalType.of(
            "application-volumes-unavailable",
            503,
            "The application's volumes cannot be managed now",
            "If an update is in progress, wait for it to finish, and try again. Otherwise, check the agent's log.");
    public static final RefusalType NO_REVISION = RefusalType.of(
            "application-revision-unknown",
            409,
            "The application cannot be rolled back to that revision",
            "Choose an earlier successful revision from the application's history.");

    public static final RefusalType CHART_INVALID = RefusalType.of(
            "application-chart-invalid",
            400,
            "The chart cannot be rendered",
            "Correct the values, or ask the publisher for a corrected chart.");
    public static final RefusalType NOT_A_PACKAGE = RefusalType.of(
            "application-not-a-package",
            400,
            "The chart is not in an application package",
            "Create the site package with bowline pack, which includes the chart's images.");
    public static final RefusalType REJECTED = RefusalType.of(
            "application-rejected",
            409,
            "Kubernetes rejects one of the chart's objects",
            "Correct the values, or ask the publisher for a corrected chart. To change an immutable field, uninstall the application and install it again. That keeps its volumes; check in the plan what it deletes.");
    public static final RefusalType DEFINITION_REJECTED = RefusalType.of(
            "application-definition-rejected",
            409,
            "One of the chart's custom resource definitions cannot be applied",
            "Correct the values or the cluster's definition, or ask the publisher how to change to this version. Do not uninstall the application instead, because that can delete its definitions with all their objects.");
    public static final RefusalType UNSUPPORTED = RefusalType.of(
            "application-unsupported",
            409,
            "The cluster cannot provide something that the chart needs",
            "Change the values so that the chart does not need it, or first make it available.");
    public static final RefusalType VALUES_INVALID = RefusalType.of(
            "application-values-invalid", 400, "The values are not valid", "Correct the values and try again.");
    public static final RefusalType IMAGES_MISSING = RefusalType.of(
            "application-images-missing",
            409,
            "The site does not have all of the application's images",
            "Upload the images, or pack the application again with these values or with --image.");
    public static final RefusalType DISK_FULL = RefusalType.of(
            "application-disk-full",
            409,
            "A node does not have enough disk space for the images",
            "Free disk space on that host, for example by removing content that you no longer need.");
    public static final RefusalType VOLUME_UNKNOWN = RefusalType.of(
            "application-volume-unknown", 400, "No such volume", "Type the name exactly as the plan shows it.");
    public static final RefusalType FAILED = RefusalType.of(
            "application-failed",
            409,
            "The operation failed",
            "Check the application's events, and the saved output with app:logs --failure.");
    public static final RefusalType NO_FAILURE_LOG = RefusalType.of(
            "application-failure-log-unknown",
            404,
            "There is no saved log",
            "Choose one of the last five failures from the application's history.");
    public static final RefusalType LOG_UNAVAILABLE = RefusalType.of(
            "application-log-unavailable",
            409,
            "The log is not available",
            "Check that the container has started and that its host is reachable.");

    private ApplicationRefusals() {}
}
