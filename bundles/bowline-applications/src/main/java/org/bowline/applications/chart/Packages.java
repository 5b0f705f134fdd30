package org.bowline.applications.chart;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.bowline.api.DisplayName;
import org.bowline.api.MemoryBudget;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Image;
import org.bowline.api.content.Images;
import org.bowline.api.identity.Host;
import org.bowline.api.settings.Settings;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.model.PackageRow;
import org.bowline.base.application.ApplicationManifest;
import org.bowline.base.hash.Sha256;
import org.bowline.base.json.Json;
import org.bowline.base.json.MalformedJsonException;
import org.bowline.base.release.Envelope;
import org.bowline.base.release.ReleaseFormatException;
import org.bowline.base.trust.CodeKind;
import org.bowline.base.trust.TrustRule;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/** The charts in the content on this host. Thread-safe. Calls block on disk I/O. */
@Component(service = Packages.class)
public final class Packages {
    private static final Logger LOG = LoggerFactory.getLogger(Packages.class);
    private static final String HELM_CONFIG = "application/vnd.cncf.helm.config.v1+json";
    private static final String HELM_LAYER = "application/vnd.cncf.helm.chart.content.v1.tar+gzip";
    private static final int MAX_JSON = 256 << 10; // bytes
    private static final int MAX_CHART =
            8 << 20; // bytes; a release must fit in a Secret of 1 MiB, but subcharts are not stored
    private static final int MAX_TEXT = 200; // characters

    private final Images images;
    private final Settings settings;
    private final Path etc;
    private final Map<Digest, List<ChartPackage>> byItem = new ConcurrentHashMap<>();

    @Activate
    public Packages(@Reference Images images, @Reference Settings settings, @Reference Host host) {
        this.images = images;
        this.settings = settings;
        etc = host.etc();
    }

    /**
     * Returns all charts, most recently uploaded first. Items that are still syncing to this host are omitted.
     *
     * @throws RefusedException {@code memory-busy}, because a partial list could select an older version
     */
    public List<ChartPackage> all() throws RefusedException {
        List<CatalogItem> archives = images.archives();
        byItem.keySet().retainAll(archives.stream().map(CatalogItem::digest).collect(Collectors.toSet()));
        Map<Digest, ChartPackage> found = new LinkedHashMap<>();
        for (CatalogItem archive : archives) {
            try {
                if (!byItem.containsKey(archive.digest())) {
                    byItem.put(archive.digest(), scan(archive));
                }
            } catch (IOException e) {
                if (e instanceof RefusedException refused && refused.reason().is(MemoryBudget.BUSY)) {
                    throw refused;
                }
                LOG.debug("Cannot search {} for charts yet: {}", archive.name(), e.toString());
            }
            byItem.getOrDefault(archive.digest(), List.of()).forEach(one -> found.putIfAbsent(one.id(), one));
        }
        return List.copyOf(found.values());
    }

    /**
     * @param source an id, {@code NAME:VERSION}, or {@code NAME} for the version that was uploaded last
     * @throws RefusedException {@code NOT_FOUND}, {@code version-ambiguous} or {@code memory-busy}
     */
    public ChartPackage find(String source) throws RefusedException {
        List<ChartPackage> all = all();
        // The registry, and so the hint after an upload, has the name in lower case.
        ChartPackage found = firstMatch(all, source, ChartPackage::name)
                .or(() -> firstMatch(all, source, one -> one.name().toLowerCase(Locale.ROOT)))
                .orElseThrow(() -> new RefusedException(
                        Refusal.NOT_FOUND,
                        "This host has no package " + DisplayName.sanitise(source, MAX_TEXT)
                                + "; see app:list --packages"));
        List<ChartPackage> candidates = all.stream()
                .filter(one -> one.name().equals(found.name()) && one.version().equals(found.version()))
                .toList();
        if (candidates.size() > 1 && !source.startsWith(Digest.PREFIX)) {
            throw ambiguous(found, candidates);
        }
        return found;
    }

    private static Optional<ChartPackage> firstMatch(
            List<ChartPackage> all, String source, Function<ChartPackage, String> name) {
        return all.stream()
                .filter(one -> source.startsWith(Digest.PREFIX)
                        ? source.equals(one.id().value())
                        : List.of(name.apply(one), name.apply(one) + ":" + one.version())
                                .contains(source))
                .findFirst();
    }

    /**
     * Returns the only chart in a content item.
     *
     * @throws RefusedException {@code CONTENT_NOT_HERE}, {@code application-chart-invalid} or {@code memory-busy}
     */
    public ChartPackage inItem(Digest item) throws RefusedException {
        all(); // scans new items
        List<ChartPackage> found = byItem.get(item);
        if (found == null) {
            throw new RefusedException(Refusal.CONTENT_NOT_HERE, "This host does not have the package " + item);
        }
        if (found.size() != 1) {
            throw new RefusedException(ApplicationRefusals.CHART_INVALID, item + " has " + found.size() + " charts");
        }
        return found.get(0);
    }

    private RefusedException ambiguous(ChartPackage found, List<ChartPackage> candidates) throws RefusedException {
        TrustRule rule = trustRule();
        String choices = candidates.stream()
                .map(one -> "%s (%s; uploaded by %s as %s)"
                        .formatted(
                                one.id().value(),
                                one.verify(rule).text(),
                                one.item().addedBy().name(),
                                one.item().name()))
                .collect(Collectors.joining(" or "));
        return new RefusedException(TrustRule.AMBIGUOUS, found.title() + " can mean " + choices);
    }

    /**
     * Reads a chart.
     *
     * @param budget is charged for the result
     * @throws RefusedException {@code application-chart-invalid}, {@code CONTENT_NOT_HERE}, or if the budget is
     *     exhausted
     */
    public ChartFiles files(ChartPackage source, MemoryBudget budget) throws IOException {
        return ChartFiles.read(read(source.item(), source.layer().value(), MAX_CHART, budget), budget);
    }

    /**
     * Returns the chart archive with exactly this digest, so that no later upload can replace a chart that was planned.
     *
     * @throws RefusedException {@code CONTENT_NOT_HERE}
     */
    public byte[] archive(Digest layer) throws IOException {
        ChartPackage source = all().stream()
                .filter(one -> one.layer().equals(layer))
                .findFirst()
                .orElseThrow(() ->
                        new RefusedException(Refusal.CONTENT_NOT_HERE, "This host does not have the chart " + layer));
        try (MemoryBudget budget = MemoryBudget.open("The chart")) {
            return read(source.item(), layer.value(), MAX_CHART, budget);
        }
    }

    /** Returns {@link #all} charts for display. */
    public List<PackageRow> rows() throws IOException {
        List<PackageRow> rows = new ArrayList<>();
        for (ChartPackage one : all()) {
            rows.add(row(one));
        }
        return rows;
    }

    /** Checks the signatures against this host's trusted publishers, and returns the result for display. */
    public PackageRow row(ChartPackage source) throws IOException {
        CatalogItem item = source.item();
        return new PackageRow(
                source.id(),
                source.name(),
                source.version(),
                source.appVersion(),
                source.description(),
                item.name(),
                item.digest(),
                item.size(),
                item.addedAt(),
                item.addedBy().name(),
                source.verify(trustRule()));
    }

    /** Returns the rule for applications, with this host's current keys. */
    public TrustRule trustRule() throws RefusedException {
        return TrustRule.read(etc, settings, CodeKind.APPLICATION);
    }

    private List<ChartPackage> scan(CatalogItem archive) throws IOException {
        Map<Digest, JsonNode> charts = new LinkedHashMap<>();
        List<ChartPackage> found = new ArrayList<>();
        Optional<Digest> application = Optional.empty();
        Optional<Envelope> envelope = Optional.empty();
        try (MemoryBudget budget = MemoryBudget.open(archive.name())) {
            for (Image artifact : archive.images()) {
                if (!artifact.platforms().isEmpty() || artifact.names().stream().allMatch(Packages::isAttachment)) {
                    continue;
                }
                JsonNode manifest = json(archive, artifact.digest().value(), budget);
                if (manifest.at("/config/mediaType").asString("").equals(HELM_CONFIG)) {
                    charts.put(artifact.digest(), manifest);
                } else if (manifest.path("artifactType").asString("").equals(ApplicationManifest.TYPE)) {
                    application = Optional.of(artifact.digest());
                    envelope = Optional.of(Envelope.parse(
                            read(archive, manifest.at("/layers/0/digest").asString(""), MAX_JSON, budget)));
                }
            }
            for (Map.Entry<Digest, JsonNode> chart : charts.entrySet()) {
                boolean described = envelope.isPresent()
                        && ApplicationManifest.of(envelope.get()).chart().equals(chart.getKey());
                found.add(chart(
                        described ? application.orElseThrow() : chart.getKey(), archive, chart, envelope, budget));
            }
        } catch (MalformedJsonException | ReleaseFormatException | IllegalArgumentException e) {
            LOG.warn("Ignoring the malformed charts in {}: {}", archive.name(), e.toString());
        } catch (RefusedException e) {
            if (!e.refusal().equals(MemoryBudget.TOO_LARGE)) {
                throw e;
            }
            LOG.warn("Ignoring the charts in {}: {}", archive.name(), e.detail());
        }
        return found;
    }

    /** Returns whether a name is that of a cosign signature or attestation. */
    private static boolean isAttachment(String name) {
        return Image.tag(name).orElse("").startsWith("sha256-");
    }

    private ChartPackage chart(
            Digest id,
            CatalogItem archive,
            Map.Entry<Digest, JsonNode> chart,
            Optional<Envelope> envelope,
            MemoryBudget budget)
            throws IOException {
        JsonNode config = json(archive, chart.getValue().at("/config/digest").asString(""), budget);
        UnaryOperator<String> field = name -> config.path(name).asString("").isBlank()
                ? ""
                : DisplayName.sanitise(config.path(name).asString("").strip().replace('\n', ' '), MAX_TEXT);
        Digest layer = chart.getValue()
                .path("layers")
                .valueStream()
                .filter(one -> one.path("mediaType").asString("").equals(HELM_LAYER))
                .map(one -> new Digest(one.path("digest").asString("")))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("a chart has no content layer"));
        return new ChartPackage(
                id,
                archive,
                chart.getKey(),
                layer,
                field.apply("name"),
                field.apply("version"),
                field.apply("appVersion"),
                field.apply("description"),
                envelope,
                envelope.isPresent() ? Optional.of(ApplicationManifest.of(envelope.get())) : Optional.empty());
    }

    private JsonNode json(CatalogItem archive, String digest, MemoryBudget budget) throws IOException {
        return Json.tree(read(archive, digest, MAX_JSON, budget), budget);
    }

    /** Verifies the digest, because a joining host can contribute an archive that no leader has checked. */
    private byte[] read(CatalogItem archive, String digest, int maxBytes, MemoryBudget budget) throws IOException {
        Images.Blob blob = images.blobs(archive).get(new Digest(digest));
        if (blob == null || blob.size() > maxBytes) {
            throw new RefusedException(
                    ApplicationRefusals.CHART_INVALID,
                    "%s in %s is missing or larger than %d KiB".formatted(digest, archive.name(), maxBytes >> 10));
        }
        try (InputStream in = images.open(archive, blob, 0)) {
            byte[] bytes = budget.read(in, maxBytes);
            if (!Sha256.hex(bytes).equals(blob.digest().hex())) {
                throw new RefusedException(
                        TrustRule.SIGNATURE_INVALID, archive.name() + " has a corrupt blob " + digest);
            }
            return bytes;
        }
    }
}
