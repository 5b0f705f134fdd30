package org.bowline.cli.pack;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.bowline.base.application.Inventory;
import org.bowline.base.application.SiteManifest;
import org.bowline.base.kubernetes.KubernetesManifest;
import org.bowline.base.kubernetes.KubernetesMinor;
import org.bowline.site.file.ApplyAttempt;
import org.bowline.site.file.Receipt;
import org.bowline.site.file.ReceiptFile;
import org.bowline.site.file.SiteDefinition;
import org.bowline.site.file.SiteFileException;
import org.bowline.spi.monitoring.AreaSummary;

/**
 * What the files of {@code --have} say about the sites that a package is for.
 *
 * @param inventory what every receipt lists, together with the contents of the earlier packages
 */
record Destinations(Inventory inventory, List<Receipt> receipts) {
    static Destinations read(List<Path> files) throws IOException {
        Inventory inventory = new Inventory();
        List<ReceiptFile> receipts = new ArrayList<>();
        for (Path file : files) {
            if (PackageFile.isPackage(file)) {
                new PackageFile(file).addTo(inventory);
            } else {
                receipts.add(ShowReceipts.read(file));
            }
        }
        if (!receipts.isEmpty()) {
            Inventory common = receipts.get(0).inventory();
            receipts.stream().skip(1).forEach(other -> common.retainAll(other.inventory()));
            inventory.addAll(common);
        }
        return new Destinations(
                inventory, receipts.stream().map(ReceiptFile::receipt).toList());
    }

    List<SiteManifest.Recipient> recipients() {
        return receipts.stream()
                .map(receipt -> new SiteManifest.Recipient(
                        receipt.site(),
                        receipt.hosts().stream().map(Receipt.Host::id).toList()))
                .toList();
    }

    /** Reports what the sites would refuse, as far as their receipts tell. */
    void check(SiteDocument file, SiteManifest manifest, Optional<KubernetesManifest> kubernetes) {
        for (Receipt receipt : receipts) {
            ApplyAttempt applied = receipt.completed();
            if (applied != null && applied.name().equals(manifest.name()) && !follows(manifest, applied)) {
                file.report(new SiteFileException(
                        "/version", receipt.site() + " has applied " + applied.title() + ", so use a higher version"));
            }
            kubernetes
                    .filter(bundle -> !receipt.kubernetes().isEmpty())
                    .ifPresent(bundle -> checkStep(file, receipt, bundle));
        }
    }

    private static boolean follows(SiteManifest manifest, ApplyAttempt applied) {
        return manifest.version() > applied.version()
                || (manifest.version() == applied.version()
                        && manifest.contents().equals(applied.contents()));
    }

    private static void checkStep(SiteDocument file, Receipt receipt, KubernetesManifest bundle) {
        int step = KubernetesMinor.numberOf(bundle.version()) - KubernetesMinor.numberOf(receipt.kubernetes());
        boolean mayBeUnfinished = !Objects.equals(receipt.last(), receipt.completed()); // and can then be rolled back
        if (step > 1 || step < (mayBeUnfinished ? -1 : 0)) {
            file.report(new SiteFileException(
                    "/kubernetes/bundle",
                    "%s runs Kubernetes %s, and can upgrade only to the next minor version, not to %s"
                            .formatted(receipt.site(), receipt.kubernetes(), bundle.version())));
        } else if (step == 1 && !receipt.outdatedNodes().isEmpty()) {
            file.report(new SiteFileException(
                    "/kubernetes/bundle",
                    "%s has not finished its upgrade to Kubernetes %s on %s, so it cannot upgrade to %s yet"
                            .formatted(
                                    receipt.site(),
                                    receipt.kubernetes(),
                                    AreaSummary.names(receipt.outdatedNodes()),
                                    bundle.version())));
        }
    }

    /** Returns a sentence for each site that had too few hosts. They may be linked before the package arrives. */
    List<String> missingHosts(SiteDefinition.Kubernetes desired) {
        int needed = desired.controlPlane().count() + desired.workers().count();
        return receipts.stream()
                .filter(receipt -> receipt.hosts().size() < needed)
                .map(receipt -> "%s has only %d of the %d hosts that the site file needs"
                        .formatted(receipt.site(), receipt.hosts().size(), needed))
                .toList();
    }
}
