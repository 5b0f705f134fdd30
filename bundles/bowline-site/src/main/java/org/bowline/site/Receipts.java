package org.bowline.site;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import org.bowline.api.Actor;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.Audit;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.Images;
import org.bowline.api.identity.Identity;
import org.bowline.site.file.Receipt;
import org.bowline.site.file.ReceiptFile;
import org.bowline.site.operation.SiteOperations;
import org.bowline.site.plan.SiteHistory;
import org.bowline.spi.monitoring.SiteStatusSource;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Writes receipts. Thread-safe. Calls block on disk I/O, and need no quorum. */
@Component(service = Receipts.class)
public final class Receipts {
    private final SiteOperations operations;
    private final InstalledSite site;
    private final SiteStatusSource status;
    private final Catalog catalog;
    private final Images images;
    private final Identity identity;
    private final Audit audit;

    @Activate
    public Receipts(
            @Reference SiteOperations operations,
            @Reference InstalledSite site,
            @Reference SiteStatusSource status,
            @Reference Catalog catalog,
            @Reference Images images,
            @Reference Identity identity,
            @Reference Audit audit) {
        this.operations = operations;
        this.site = site;
        this.status = status;
        this.catalog = catalog;
        this.images = images;
        this.identity = identity;
        this.audit = audit;
    }

    /**
     * @throws RefusedException {@code USE_THE_LEADER} if the site has a cluster, and this is not a control-plane node
     */
    public Receipt create() throws IOException {
        SiteHistory.State state = operations.state();
        return new Receipt(
                site.name(),
                Instant.now().truncatedTo(ChronoUnit.SECONDS),
                state.last(),
                state.completed(),
                state.variables(),
                site.hosts(),
                site.kubernetesVersion(),
                site.modules(),
                site.applications(),
                status.read());
    }

    /** Signs a receipt together with the inventory. The caller closes the stream. */
    public void write(Receipt receipt, OutputStream out, Actor actor) throws IOException {
        ReceiptFile.InventoryWriter inventory = text -> SiteInventory.write(catalog.items(), images, text);
        audit.run(
                actor,
                "site.receipt",
                "",
                "Wrote a receipt",
                () -> ReceiptFile.write(receipt, inventory, identity, out));
    }

    /** Returns a name for the file, which is safe to use in an HTTP header. */
    static String fileName(Receipt receipt) {
        LocalDate day = LocalDate.ofInstant(receipt.time(), ZoneOffset.UTC);
        return receipt.site().replaceAll("[^\\w.-]", "_") + "-" + day + ".receipt";
    }
}
