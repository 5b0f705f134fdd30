package org.bowline.applications.helm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.bowline.api.MemoryBudget;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.values.SchemaSecrets;
import org.bowline.applications.values.Values;
import org.bowline.base.json.Json;
import org.bowline.base.yaml.YamlException;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Reads Helm's release storage: one Secret of type {@code helm.sh/release.v1} for each revision, whose labels give the
 * name, number and status, and whose data is gzip-compressed JSON in base64. Polling these labels is much cheaper than
 * running {@code helm list}.
 *
 * <p>Thread-safe. Calls block on the API server.
 */
@Component(service = Releases.class)
public final class Releases {
    private static final String SELECTOR = "/secrets?labelSelector=owner%3Dhelm";
    private static final int MAX_RELEASE = 20 << 20; // bytes of JSON
    private static final int MAX_CACHED = 300; // revisions

    /**
     * The labels of one revision.
     *
     * @param status such as {@code deployed}, {@code superseded}, {@code failed} or {@code pending-upgrade}
     * @param version the Secret's resourceVersion
     */
    public record Stored(ReleaseName release, int number, String status, Instant createdAt, String version) {
        public boolean isDeployed() {
            return status.equals("deployed");
        }

        /** Returns whether a Helm client is working on this revision, or was interrupted while doing so. */
        public boolean isPending() {
            return status.startsWith("pending-") || status.equals("uninstalling");
        }

        private String path() {
            return "/api/v1/namespaces/%s/secrets/sh.helm.release.v1.%s.v%d"
                    .formatted(release.namespace(), release.name(), number);
        }
    }

    private final KubernetesAccess kubernetes;
    private final Map<Stored, Revision> cache = new LinkedHashMap<>(16, 0.75f, true); // guarded by this

    @Activate
    public Releases(@Reference KubernetesAccess kubernetes) {
        this.kubernetes = kubernetes;
    }

    /** Returns the revisions of each release, newest first. Uninstalled releases are omitted. */
    public Map<ReleaseName, List<Stored>> all() throws IOException {
        return list("/api/v1" + SELECTOR);
    }

    /** Returns the revisions of a release, newest first. The list is empty if it is not installed. */
    public List<Stored> of(ReleaseName release) throws IOException {
        return list("/api/v1/namespaces/" + release.namespace() + SELECTOR + ",name%3D" + release.name())
                .getOrDefault(release, List.of());
    }

    /** Returns the deployed revision, or the newest one if none is deployed. */
    public static Optional<Stored> current(List<Stored> revisions) {
        return revisions.stream()
                .filter(Stored::isDeployed)
                .findFirst()
                .or(() -> revisions.stream().findFirst());
    }

    private Map<ReleaseName, List<Stored>> list(String path) throws IOException {
        Map<ReleaseName, List<Stored>> releases = new HashMap<>();
        kubernetes.client().forEachMetadata(path, secret -> {
            JsonNode metadata = secret.path("metadata");
            String name = metadata.at("/labels/name").asText();
            int number = metadata.at("/labels/version").asInt();
            if (ReleaseName.isName(name)
                    && metadata.path("name").asText().equals("sh.helm.release.v1." + name + ".v" + number)) {
                ReleaseName release = new ReleaseName(metadata.path("namespace").asText(), name);
                releases.computeIfAbsent(release, first -> new ArrayList<>())
                        .add(new Stored(
                                release,
                                number,
                                metadata.at("/labels/status").asText(),
                                Instant.parse(metadata.path("creationTimestamp").asText()),
                                metadata.path("resourceVersion").asText()));
            }
        });
        releases.values()
                .forEach(revisions ->
                        revisions.sort(Comparator.comparing(Stored::number).reversed()));
        releases.values().removeIf(revisions -> revisions.get(0).status().equals("uninstalled"));
        return releases;
    }

    /** Reads a revision. Calls are serialised, because each may need tens of megabytes of heap. */
    public synchronized Revision read(Stored stored) throws IOException {
        Revision revision = cache.get(stored);
        if (revision == null) {
            revision = revision(stored, decode(stored));
            if (cache.size() == MAX_CACHED) {
                cache.remove(cache.keySet().iterator().next());
            }
            cache.put(stored, revision);
        }
        return revision;
    }

    private static Revision revision(Stored stored, JsonNode release) throws IOException {
        String hooks = release.path("hooks")
                .valueStream()
                .filter(hook -> hook.path("events")
                        .valueStream()
                        .anyMatch(event -> !event.asText().equals("test")))
                .map(hook -> "\n---\n" + hook.path("manifest").asText())
                .collect(Collectors.joining());
        String schema = new String(
                Base64.getDecoder().decode(release.at("/chart/schema").asText("")), StandardCharsets.UTF_8);
        JsonNode chart = release.at("/chart/metadata");
        try (MemoryBudget budget = MemoryBudget.open("The Helm release")) {
            return new Revision(
                    stored.number(),
                    chart.path("name").asText(),
                    chart.path("version").asText(),
                    chart.path("appVersion").asText(),
                    release.at("/info/description").asText(),
                    release.path("config") instanceof ObjectNode config
                            ? new Values(
                                    config, SchemaSecrets.of(schema, budget).all())
                            : Values.NONE,
                    Rendered.parse(
                            new StringReader(release.path("manifest").asText() + hooks),
                            stored.release().namespace(),
                            budget));
        } catch (YamlException e) {
            throw new IOException("The manifest of the Helm release cannot be read: " + e.getMessage(), e);
        }
    }

    /**
     * Marks an interrupted revision as failed. Helm refuses to upgrade a pending release, and has no command that
     * unlocks one; Flux's Helm controller does the same. Fails if the revision has changed in the meantime.
     */
    public synchronized void markInterrupted(Stored stored) throws IOException {
        JsonNode release = decode(stored);
        release.withObject("/info").put("status", "failed").put("description", "Interrupted");
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(packed)) {
            Json.MAPPER.writeValue(out, release);
        }
        kubernetes
                .client()
                .patch(
                        stored.path(),
                        Map.of(
                                "metadata",
                                        Map.of(
                                                "resourceVersion",
                                                stored.version(),
                                                "labels",
                                                Map.of("status", "failed")),
                                "data", Map.of("release", Base64.getEncoder().encode(packed.toByteArray()))));
    }

    private JsonNode decode(Stored stored) throws IOException {
        JsonNode data = kubernetes.client().get(stored.path()).at("/data/release");
        if (!data.isTextual()) {
            throw new IOException("Revision " + stored.number() + " of the Helm release no longer exists");
        }
        try (InputStream in =
                new GZIPInputStream(Base64.getDecoder().wrap(new ByteArrayInputStream(data.binaryValue())))) {
            return Json.read(in.readNBytes(MAX_RELEASE), JsonNode.class);
        } catch (IOException e) {
            throw new IOException("Revision " + stored.number() + " of the Helm release is corrupt or too large", e);
        }
    }
}
