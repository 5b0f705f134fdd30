package org.bowline.site.plan;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.DisplayName;
import org.bowline.api.MemoryBudget;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.ContentStore;
import org.bowline.api.content.Digest;
import org.bowline.api.content.HostContentStatus;
import org.bowline.api.identity.Host;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.plan.Plan;
import org.bowline.api.settings.Settings;
import org.bowline.base.application.PackageException;
import org.bowline.base.application.PackageHeader;
import org.bowline.base.application.PackageReader;
import org.bowline.base.application.SiteManifest;
import org.bowline.base.json.Json;
import org.bowline.base.json.MalformedJsonException;
import org.bowline.base.trust.CodeKind;
import org.bowline.base.trust.TrustRule;
import org.bowline.site.file.ApplyAttempt;
import org.bowline.site.file.SiteFileException;
import org.bowline.site.file.SiteRefusals;
import org.bowline.site.file.SiteTemplate;
import org.bowline.site.targets.Targets;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import tools.jackson.databind.JsonNode;

/** The site packages in the content. Thread-safe. Calls block on disk I/O. */
@Component(service = SitePackages.class)
public final class SitePackages {
    private final Catalog catalog;
    private final ContentStore store;
    private final Settings settings;
    private final Path etc;

    /**
     * An uploaded site package.
     *
     * @param id the digest of its content item
     * @param name {@code NAME:VERSION}
     */
    public record Row(Digest id, String name, Instant addedAt) {}

    @Activate
    public SitePackages(
            @Reference Catalog catalog,
            @Reference ContentStore store,
            @Reference Settings settings,
            @Reference Host host) {
        this.catalog = catalog;
        this.store = store;
        this.settings = settings;
        etc = host.etc();
    }

    /** Returns all site packages, most recently uploaded first. Does not block. */
    public List<Row> list() {
        return catalog.items().stream()
                .sorted(Comparator.comparingLong(CatalogItem::precedence).reversed())
                .flatMap(item -> siteName(item).map(name -> new Row(item.digest(), name, item.addedAt())).stream())
                .toList();
    }

    private static Optional<String> siteName(CatalogItem item) {
        return item.images().stream()
                .flatMap(image -> image.names().stream())
                .filter(name -> name.startsWith(SiteManifest.SITES))
                .map(name -> name.substring(SiteManifest.SITES.length()))
                .findFirst();
    }

    /**
     * Reads a package.
     *
     * @param source its id, or {@code NAME:VERSION}
     * @throws RefusedException {@code NOT_FOUND}, {@code version-ambiguous}, {@code CONTENT_NOT_HERE} or
     *     {@code site-package-invalid}
     */
    public SitePackage find(String source) throws IOException {
        List<Digest> found = list().stream()
                .filter(row -> row.name().equals(source) || row.id().value().equals(source))
                .map(Row::id)
                .toList();
        if (found.size() > 1) {
            throw new RefusedException(TrustRule.AMBIGUOUS, source + " can mean any of " + found);
        }
        CatalogItem item = found.stream()
                .findFirst()
                .flatMap(catalog::item)
                .orElseThrow(() -> new RefusedException(
                        Refusal.NOT_FOUND, "There is no site package " + DisplayName.sanitise(source, 200)));
        return store.parse(item.digest(), () -> read(item));
    }

    private SitePackage read(CatalogItem item) throws IOException {
        try (MemoryBudget budget = MemoryBudget.open(item.name());
                InputStream in = new BufferedInputStream(store.open(item.digest(), 0))) {
            PackageHeader header = new PackageReader(in, budget).header();
            if (!header.isSite()) {
                throw new RefusedException(SiteRefusals.INVALID, item.name() + " is not a site package");
            }
            SiteManifest manifest = SiteManifest.of(header.envelope());
            JsonNode file = Json.tree(manifest.definition().getBytes(StandardCharsets.UTF_8), budget);
            return new SitePackage(item, header.envelope(), manifest, new SiteTemplate(file));
        } catch (PackageException e) {
            throw new RefusedException(SiteRefusals.INVALID, item.name() + " " + e.getMessage(), e);
        } catch (MalformedJsonException e) {
            throw new RefusedException(SiteRefusals.INVALID, item.name() + " has a malformed site file", e);
        } catch (SiteFileException e) {
            throw SitePackage.invalid(item.name(), e);
        }
    }

    /**
     * Applies the trust rule to the site file. Each part is verified by its own module.
     *
     * @param completed the last package that was applied, if any
     */
    Plan assess(SitePackage source, Optional<ApplyAttempt> completed) throws RefusedException {
        TrustRule rule = TrustRule.read(etc, settings, CodeKind.SITE);
        return rule.assess(new TrustRule.Code(
                source.manifest().title(),
                rule.publishers().verify(source.envelope()),
                Optional.of(source.item().addedBy()),
                List.of(),
                completed.map(ApplyAttempt::signers).stream().toList(),
                completed
                        .map(ApplyAttempt::contents)
                        .equals(Optional.of(source.manifest().contents()))));
    }

    /** Returns why the parts cannot be used yet. A host that has failed to sync is left to the parts' own plans. */
    public Optional<Reason> unavailableParts(SiteManifest manifest, List<HostRow> hosts) {
        Map<HostId, Map<Digest, HostContentStatus>> status = catalog.statusByHost();
        for (SiteManifest.Part part : manifest.parts()) {
            if (catalog.item(part.digest()).isEmpty()) {
                return Optional.of(new Reason(SiteRefusals.INVALID, "The content no longer has " + part.name()));
            }
            for (HostRow host : hosts) {
                HostContentStatus copy =
                        status.getOrDefault(host.id(), Map.of()).get(part.digest());
                if (Targets.isReachable(host) && copy != null && copy.state() == HostContentStatus.State.SYNCING) {
                    return Optional.of(new Reason(
                            Refusal.HOST_NOT_SYNCED,
                            "%s is being copied to %s (%d %%)".formatted(part.name(), host.name(), copy.percent())));
                }
            }
        }
        return Optional.empty();
    }
}
