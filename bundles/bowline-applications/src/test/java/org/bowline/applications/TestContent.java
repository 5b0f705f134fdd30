package org.bowline.applications;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.content.HostContentStatus;
import org.bowline.api.content.Image;
import org.bowline.api.content.Images;
import org.bowline.api.content.Kind;
import org.bowline.api.identity.HostId;
import org.bowline.base.application.ApplicationManifest;
import org.bowline.base.json.Json;
import org.bowline.base.release.Envelope;
import org.bowline.testkit.TestImages;
import org.bowline.testkit.TestPublisher;
import org.bowline.testkit.TestServices;
import org.bowline.testkit.TestTar;

/** Content with versions of a chart that misbehaves on request, and its image. Thread-safe. */
public final class TestContent implements Images {
    public static final String IMAGE = "example.com/shop:1";

    private static final String VALUES = "{mode: normal, text: none, replicas: 0, image: '" + IMAGE + "'}";
    private static final String SCHEMA = """
            {"properties": {"replicas": {"type": "integer"}, "password": {"x-generate": true}}}""";
    private static final String TEMPLATE = """
            {{- if eq .Values.mode "greedy" }}{{ repeat 2000000000 "x" }}{{ end }}
            {{- if eq .Values.mode "leaking" }}{{ fail (print "bad password " .Values.password) }}{{ end }}
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: settings}
            data:
              version: {{ .Chart.Version }}
              text: {{ if eq .Values.mode "huge" }}{{ repeat 9000000 "x" }}{{ else }}{{ .Values.text }}{{ end }}
              password: {{ quote .Values.password }}
            ---
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: db}
            spec:
              replicas: {{ .Values.replicas }}
              {{- with .Values.strategy }}
              updateStrategy: {type: {{ . }}}
              {{- end }}
              selector: {matchLabels: {app: db}}
              template:
                metadata: {labels: {app: db, mode: {{ .Values.mode }}}}
                spec:
                  containers:
                    - name: main
                      image: {{ .Values.image }}
                      readinessProbe: {tcpSocket: {port: 80}}
            {{- range .Values.claims }}
            ---
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: {{ . }}}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
            {{- end }}
            {{- if eq .Values.mode "rejected" }}
            ---
            apiVersion: v1
            kind: Service
            metadata:
              name: rejected
              namespace: missing-namespace
              {{- with .Values.hook }}
              annotations: {helm.sh/hook: {{ . }}}
              {{- end }}
            spec: {ports: [{port: 80}]}
            {{- end }}
            {{- if eq .Values.mode "generating" }}
            {{- $existing := lookup "v1" "Secret" .Release.Namespace "db" }}
            ---
            apiVersion: v1
            kind: Secret
            metadata: {name: db}
            data:
              password: {{ dig "data" "password" (randAlphaNum 12 | b64enc) $existing | quote }}
            stringData: {user: shop}
            {{- end }}
            {{- if eq .Values.mode "migrating" }}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: migrate, annotations: {helm.sh/hook: pre-upgrade}}
            spec: {restartPolicy: Never, containers: [{name: main, image: {{ quote .Values.image }}}]}
            {{- end }}
            """;

    /** The names of the items that cannot be removed, because pods use their images. */
    public final Set<String> inUse = ConcurrentHashMap.newKeySet();

    public final Map<HostId, Map<Digest, HostContentStatus>> statusByHost = new ConcurrentHashMap<>();

    private final Map<String, String> lastUploads = new ConcurrentHashMap<>(); // package ids by version
    private final Map<Digest, byte[]> blobs = new ConcurrentHashMap<>();
    private final List<CatalogItem> archives = new CopyOnWriteArrayList<>();

    public void addImage(Digest digest) {
        addImage(digest, Image.hostPlatform());
    }

    public void addImage(Digest digest, String platform) {
        add("image.tar", new Image(List.of(IMAGE), digest, List.of(platform), 1, false));
    }

    /** Adds a chart without Bowline's manifest, as another tool would pack it. */
    public void addForeignChart(String version) throws IOException {
        add("foreign-" + version + ".tar", artifact(storeChart(version, new TestTar())));
    }

    /** Adds an unsigned package, and returns its id. */
    public Digest addPackage(String version) throws IOException {
        return addPackage(version, new TestTar());
    }

    /** Adds a package whose chart also has the given template. */
    void addPackage(String version, String template) throws IOException {
        addPackage(version, new TestTar().file("shop/templates/more.yaml", template.getBytes(StandardCharsets.UTF_8)));
    }

    /** Adds a package whose chart also has the given files. */
    Digest addPackage(String version, TestTar files) throws IOException {
        return addPackage(
                version, files, chart -> new ApplicationManifest("shop", version, chart, List.of()).toEnvelope());
    }

    /** Adds a package whose signature covers the chart and one digest of its image. */
    void addSignedPackage(String version, Digest image, TestPublisher publisher) throws IOException {
        var images = List.of(new ApplicationManifest.PackedImage(IMAGE, image));
        addPackage(
                version,
                new TestTar(),
                chart -> publisher.sign(new ApplicationManifest("shop", version, chart, images).toEnvelope()));
    }

    private interface EnvelopeFactory {
        Envelope create(Digest chart) throws IOException;
    }

    private Digest storeChart(String version, TestTar files) throws IOException {
        byte[] archive = TestImages.gzip(files.file(
                        "shop/Chart.yaml", Json.bytes(Map.of("apiVersion", "v2", "name", "shop", "version", version)))
                .file("shop/values.yaml", VALUES.getBytes(StandardCharsets.UTF_8))
                .file("shop/values.schema.json", SCHEMA.getBytes(StandardCharsets.UTF_8))
                .file("shop/templates/all.yaml", TEMPLATE.getBytes(StandardCharsets.UTF_8))
                .end());
        Map<String, ?> config = descriptor(
                "application/vnd.cncf.helm.config.v1+json", Json.bytes(Map.of("name", "shop", "version", version)));
        Map<String, ?> layer = descriptor("application/vnd.cncf.helm.chart.content.v1.tar+gzip", archive);
        return blob(Json.bytes(Map.of("config", config, "layers", List.of(layer))));
    }

    private Digest addPackage(String version, TestTar files, EnvelopeFactory envelopes) throws IOException {
        Digest chart = storeChart(version, files);
        byte[] envelope = envelopes.create(chart).json();
        Digest id = blob(Json.bytes(
                Map.of("artifactType", ApplicationManifest.TYPE, "layers", List.of(descriptor("", envelope)))));
        add("shop-" + version + ".tar", artifact(chart), artifact(id));
        lastUploads.put(version, id.value());
        return id;
    }

    /** Returns the source that selects the last package with this version. */
    String lastUpload(String version) {
        return lastUploads.getOrDefault(version, "shop:" + version);
    }

    private static Image artifact(Digest digest) {
        return new Image(List.of("example.com/charts/shop:1"), digest, List.of(), 1, false);
    }

    private Map<String, ?> descriptor(String type, byte[] bytes) {
        return Map.of("mediaType", type, "digest", blob(bytes));
    }

    private Digest blob(byte[] bytes) {
        Digest digest = new Digest(TestImages.digest(bytes));
        blobs.put(digest, bytes);
        return digest;
    }

    private void add(String name, Image... images) {
        Digest item = images[0].digest();
        archives.add(
                0,
                new CatalogItem(
                        item,
                        name,
                        1,
                        1,
                        Kind.IMAGE,
                        item,
                        Actor.SYSTEM,
                        Fixtures.HOST,
                        Instant.EPOCH,
                        List.of(),
                        List.of(images),
                        0,
                        ""));
    }

    public Catalog catalog() {
        return TestServices.proxy(Catalog.class, (proxy, method, arguments) -> switch (method.getName()) {
            case "statusByHost" -> Map.copyOf(statusByHost);
            case "remove" -> remove((Digest) arguments[0]);
            default -> throw new UnsupportedOperationException(method.getName());
        });
    }

    private CatalogItem remove(Digest digest) throws RefusedException {
        CatalogItem item = archives.stream()
                .filter(one -> one.digest().equals(digest))
                .findFirst()
                .orElseThrow();
        if (inUse.contains(item.name())) {
            throw new RefusedException(Refusal.CONTENT_IN_USE, item.name());
        }
        archives.remove(item);
        return item;
    }

    @Override
    public List<CatalogItem> archives() {
        return List.copyOf(archives);
    }

    @Override
    public Map<Digest, Images.Blob> blobs(CatalogItem archive) {
        return blobs.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        one -> new Images.Blob(one.getKey(), one.getValue().length, Optional.empty())));
    }

    @Override
    public InputStream open(CatalogItem archive, Images.Blob blob, long offset) {
        return new ByteArrayInputStream(blobs.get(blob.digest()), (int) offset, (int) (blob.size() - offset));
    }

    @Override
    public List<Images.ImageSharing> sharing(CatalogItem archive) {
        return List.of();
    }
}
