package org.bowline.site.file;

import org.bowline.api.RefusalType;

/** The refusals of this module. */
public final class SiteRefusals {
    public static final RefusalType INVALID = RefusalType.of(
            "site-package-invalid",
            400,
            "The site package cannot be used",
            "Check it with bowline show, and upload it again. If it needs a newer Bowline, roll out that release first.");
    public static final RefusalType VARIABLE = RefusalType.of(
            "site-variable-invalid",
            400,
            "A variable is missing, unknown or not valid",
            "Enter a valid value for each of the package's variables. In a script, use --set NAME=VALUE, or --values for a secret.");
    public static final RefusalType OLDER = RefusalType.of(
            "site-package-older",
            409,
            "The site package is not newer than the one that was applied",
            "Use the newest package. To return to an earlier state, pack that site file with a higher version.");
    public static final RefusalType OTHER_SITE = RefusalType.of(
            "site-package-for-other-site",
            409,
            "The site package was made for another site",
            "Use the package for this site, or pack it again with this site's receipt or without --have.");
    public static final RefusalType TOO_FEW_HOSTS = RefusalType.of(
            "site-hosts-missing",
            409,
            "The site lacks hosts that the site package needs",
            "Link the missing hosts, or switch them on. Then apply the package again.");
    public static final RefusalType BACKUP_HOST = RefusalType.of(
            "site-backup-host-invalid",
            409,
            "The host for the backups would not be a leader",
            "Connect the backup disk to a leader or a control-plane node, and name that host. Then apply the package again.");
    public static final RefusalType UNSETTLED = RefusalType.of(
            "site-unsettled",
            409,
            "An earlier change has not succeeded",
            "Repair or roll back that change on its own page. Then apply the package again.");
    public static final RefusalType BUSY = RefusalType.of(
            "site-busy",
            409,
            "Another site package is being applied",
            "Wait for it to finish, or cancel it on the Activity page or with op:cancel.");
    public static final RefusalType WAITING = RefusalType.of(
            "site-step-waiting",
            503,
            "A step of the site package is waiting",
            "Wait or fix the cause. To apply another package, cancel this one on the Activity page or with op:cancel.");
    public static final RefusalType FAILED = RefusalType.of(
            "site-apply-failed",
            409,
            "The site package was not applied completely",
            "The earlier steps remain in effect, and the later ones did not start. Fix the cause and apply the package"
                    + " again, or download the receipt for whoever made the package.");

    private SiteRefusals() {}
}
