package org.bowline.cluster.plan;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.ContentStore;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Image;
import org.bowline.api.identity.Host;
import org.bowline.api.identity.HostId;
import org.bowline.api.plan.Plan;
import org.bowline.api.settings.Settings;
import org.bowline.base.release.Envelope;
import org.bowline.base.release.ReleaseFormatException;
import org.bowline.base.trust.CodeKind;
import org.bowline.base.trust.Publishers;
import org.bowline.base.trust.SignedArchive;
import org.bowline.base.trust.TrustRule;
import org.bowline.base.trust.Verification;
import org.bowline.cluster.state.ClusterSlices.Snapshot;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/** Applies the {@link TrustRule} to Kubernetes bundles and providers. Thread-safe. Calls block on disk I/O. */
@Component(service = ProviderTrust.class)
public final class ProviderTrust {
    private final Path etc;
    private final Catalog catalog;
    private final ContentStore store;
    private final Map<Digest, Inspection> inspected = new ConcurrentHashMap<>(); // hashing a bundle takes seconds
    private final AtomicReference<@Nullable Settings> settings = new AtomicReference<>();

    /** What was found in an archive. Unlike its verification, this does not depend on the installed keys. */
    @FunctionalInterface
    private interface Inspection {
        Verification verify(Publishers publishers);
    }

    @Activate
    public ProviderTrust(@Reference Host host, @Reference Catalog catalog, @Reference ContentStore store) {
        this.etc = host.etc();
        this.catalog = catalog;
        this.store = store;
    }

    /** The reference is optional, so that an update of the settings module does not restart the cluster module. */
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    public void bindSettings(Settings bound) {
        settings.set(bound);
    }

    public void unbindSettings(Settings unbound) {
        settings.compareAndSet(unbound, null);
    }

    /**
     * Returns the draft's plan. If the change selects other code, the plan includes the rule's findings. If it adds a
     * node, the plan names the signer and the uploader.
     */
    public Plan review(Snapshot snapshot, Draft draft, Actor actor) throws IOException {
        Plan plan = draft.plan();
        Cluster.Provider target = draft.next().map(Cluster::provider).orElse(null);
        Cluster.Provider running = snapshot.cluster().map(Cluster::provider).orElse(null);
        if (target == null || target.content() == null) {
            return plan;
        }
        if (target.equals(running)) {
            boolean addsNode = !hosts(snapshot.cluster().orElseThrow())
                    .containsAll(hosts(draft.next().orElseThrow()));
            return addsNode ? withOrigin(plan, target.title(), target.content()) : plan;
        }
        CatalogItem item = item(target.content());
        TrustRule rule = rule(item);
        List<List<String>> replaces = new ArrayList<>();
        if (running != null && running.content() != null) {
            replaces.add(inspect(running.content()).verify(rule.publishers()).keys());
        }
        List<String> uncovered = imagesOutside(item, target);
        boolean vouchedFor = snapshot.cluster().isPresent()
                ? target.equals(snapshot.cluster().get().upgrade().previous())
                : uncovered.isEmpty()
                        && isOwnUpload(item, actor, snapshot.view().self());
        var code = new TrustRule.Code(
                target.title(),
                inspect(item.digest()).verify(rule.publishers()),
                Optional.of(item.addedBy()),
                uncovered,
                replaces,
                vouchedFor);
        return Plan.titled(plan.title())
                .phrase(plan.phrase())
                .include(plan)
                .include(rule.assess(code))
                .build();
    }

    private static List<HostId> hosts(Cluster cluster) {
        return cluster.nodes().stream().map(Cluster.Node::host).toList();
    }

    /** The cluster already runs this code, so nothing about it may keep a failed node from being replaced. */
    private Plan withOrigin(Plan plan, String title, Digest content) {
        try {
            CatalogItem item = item(content);
            Verification signature = inspect(content).verify(rule(item).publishers());
            Plan.Builder described = Plan.titled(plan.title())
                    .phrase(plan.phrase())
                    .include(plan)
                    .section(title);
            TrustRule.describe(described, signature, Optional.of(item.addedBy()));
            return described.build();
        } catch (IOException e) {
            return plan.withWarnings(List.of("The signature of " + title + " cannot be checked: " + e.getMessage()));
        }
    }

    private CatalogItem item(Digest content) throws RefusedException {
        return catalog.item(content)
                .orElseThrow(() -> new RefusedException(Refusal.CONTENT_UNKNOWN, content + " is not in the catalog"));
    }

    private TrustRule rule(CatalogItem item) throws IOException {
        Settings current = settings.get();
        if (current == null) {
            throw new RefusedException(
                    Refusal.BEING_UPDATED, "Signatures cannot be checked while the settings module is stopped");
        }
        // A joining host can claim any kind for the items that it contributes, so the bytes decide.
        CodeKind kind = SignedArchive.kind(() -> store.open(item.digest(), 0)).orElse(CodeKind.PROVIDER);
        return TrustRule.read(etc, current, kind);
    }

    /** The host must match too, because a host that joined with content had its own users. */
    private static boolean isOwnUpload(CatalogItem item, Actor actor, HostId self) {
        return item.splitByName().stream()
                .anyMatch(upload ->
                        upload.addedBy().equals(actor) && upload.addedOn().equals(self));
    }

    /** Returns the images that a driver has found by tag in other uploads. */
    private static List<String> imagesOutside(CatalogItem item, Cluster.Provider provider) {
        List<Digest> own = item.images().stream().map(Image::digest).toList();
        return provider.images().entrySet().stream()
                .filter(image -> !own.contains(image.getValue()))
                .map(image -> image.getKey() + "@" + image.getValue())
                .sorted()
                .toList();
    }

    private Inspection inspect(Digest content) throws IOException {
        inspected.keySet().removeIf(known -> catalog.item(known).isEmpty());
        Inspection inspection = inspected.get(content);
        if (inspection == null) {
            inspection = store.parse(content, () -> read(() -> store.open(content, 0)));
            inspected.put(content, inspection);
        }
        return inspection;
    }

    private static Inspection read(SignedArchive.Source archive) throws IOException {
        if (SignedArchive.kind(archive).isEmpty()) { // a plug-in's driver can run any format
            return publishers -> Verification.UNSIGNED;
        }
        try {
            Optional<Envelope> envelope = SignedArchive.envelope(archive);
            return publishers -> envelope.map(publishers::verify).orElse(Verification.UNSIGNED);
        } catch (ReleaseFormatException e) {
            return publishers -> Verification.invalid("The archive " + e.getMessage());
        }
    }
}
