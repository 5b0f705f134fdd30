package org.bowline.applications;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import org.bowline.api.Actor;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.Audit;
import org.bowline.api.content.CatalogItem;
import org.bowline.applications.chart.ChartPackage;
import org.bowline.applications.chart.Packages;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.model.PackageRow;
import org.bowline.applications.transfer.PackageTransfer;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Lists and uploads packages, for REST and the shell. Thread-safe. Calls block on disk I/O and the group's commit. */
@Component(service = PackageLibrary.class)
public final class PackageLibrary {
    private final Packages packages;
    private final PackageTransfer transfer;
    private final Audit audit;

    @Activate
    public PackageLibrary(@Reference Packages packages, @Reference PackageTransfer transfer, @Reference Audit audit) {
        this.packages = packages;
        this.transfer = transfer;
        this.audit = audit;
    }

    /** Returns the installable charts, most recently uploaded first. */
    public List<PackageRow> list() throws IOException {
        List<PackageRow> rows = new ArrayList<>();
        for (ChartPackage one : packages.all()) {
            rows.add(packages.row(one));
        }
        return rows;
    }

    /** See {@link PackageTransfer#add}. The caller closes the stream. */
    public PackageRow add(InputStream bytes, Actor actor) throws IOException {
        return audit.call(
                actor,
                "application.package-add",
                "",
                () -> row(transfer.add(bytes, actor)),
                row -> "%s %s. %s"
                        .formatted(row.name(), row.version(), row.signature().text()));
    }

    private PackageRow row(CatalogItem item) throws IOException {
        return packages.row(packages.all().stream()
                .filter(one -> one.item().digest().equals(item.digest()))
                .findFirst()
                .orElseThrow(() -> new RefusedException(
                        ApplicationRefusals.CHART_INVALID,
                        item.name() + " was added to the content, but has no valid chart")));
    }

    /** Writes the file for {@code bowline pack --have}. The caller closes the stream. */
    public void writeInventory(OutputStream out, Actor actor) throws IOException {
        audit.run(
                actor,
                "application.inventory",
                "",
                "Exported the list of image layers",
                () -> transfer.writeInventory(out));
    }
}
