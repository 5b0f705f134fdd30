package org.bowline.site.plan;

import java.util.Collections;
import java.util.List;
import org.bowline.api.Reason;
import org.bowline.api.identity.HostId;
import org.bowline.api.plan.Plan;
import org.bowline.base.application.SiteManifest;
import org.bowline.site.file.ApplyAttempt;
import org.bowline.site.file.SiteRefusals;
import org.bowline.spi.monitoring.AreaSummary;
import org.bowline.spi.rest.Role;

/** Decides whether a site package is meant for this site at this time. Pure functions. */
final class PackageRules {
    /** The consent to replacing what the site has with something that it may not expect. */
    static final String OVERWRITE = "overwrite";

    private PackageRules() {}

    /** Refuses a package that was made for the receipts of other sites. */
    static void checkRecipients(Plan.Builder plan, SiteManifest manifest, List<HostId> hosts) {
        List<SiteManifest.Recipient> sites = manifest.recipients();
        if (!sites.isEmpty() && sites.stream().allMatch(site -> Collections.disjoint(site.hosts(), hosts))) {
            String names = AreaSummary.names(
                    sites.stream().map(SiteManifest.Recipient::name).toList());
            plan.refuse(new Reason(
                    SiteRefusals.OTHER_SITE,
                    "%s was made for the receipt of %s, which has none of this site's hosts"
                            .formatted(manifest.title(), names)));
        }
    }

    /** Only a completed package sets the minimum version, so that a site can return to it after a failure. */
    static void checkVersion(Plan.Builder plan, SitePackage source, SiteHistory.State site) {
        SiteManifest manifest = source.manifest();
        ApplyAttempt completed = site.completed();
        ApplyAttempt last = site.last();
        if (completed != null && !completed.name().equals(manifest.name())) {
            plan.consent(
                    OVERWRITE,
                    "This site was set up from %s, not from %s".formatted(completed.name(), manifest.name()));
        } else if (completed != null
                && manifest.version() <= completed.version()
                && hasOtherSigners(source, completed)) {
            plan.consent(OVERWRITE, completed.title() + " has been applied, but without this package's signature");
        } else if (completed != null && manifest.version() < completed.version()) {
            plan.refuse(new Reason(
                    SiteRefusals.OLDER,
                    "This is %s, but %s has been applied".formatted(manifest.title(), completed.title())));
        } else if (completed != null
                && manifest.version() == completed.version()
                && !source.manifest().contents().equals(completed.contents())) {
            plan.refuse(new Reason(
                    SiteRefusals.OLDER,
                    "A different package with the version " + manifest.version() + " has been applied"));
        } else if (last != null && last.name().equals(manifest.name()) && manifest.version() < last.version()) {
            plan.consent(OVERWRITE, "The later package " + last.title() + " has been applied in part");
        }
    }

    /** Otherwise an unsigned package with a high version would block all signed ones. */
    private static boolean hasOtherSigners(SitePackage source, ApplyAttempt completed) {
        List<String> signers = source.envelope().keys();
        return !signers.isEmpty() && Collections.disjoint(signers, completed.signers());
    }

    /**
     * A deployer could otherwise store a value, such as a backup key, that an admin's next package puts into effect.
     */
    static void checkVariables(Plan.Builder plan, Answers answers, SiteHistory.State site, Role role) {
        answers.values(false).forEach((name, value) -> {
            if (role.covers(Role.ADMIN)
                    && site.unconfirmed().contains(name)
                    && !answers.entered().containsKey(name)) {
                plan.consent("variables", "A user who is not an admin has set the variable " + name + " to " + value);
            }
        });
    }
}
