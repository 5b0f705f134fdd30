package org.bowline.content.image;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.zip.ZipException;
import org.bowline.api.DisplayName;
import org.bowline.api.MemoryBudget;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Image;
import org.bowline.base.application.ApplicationManifest;
import org.bowline.base.application.ChartPaths;
import org.bowline.base.archive.TarReader;
import org.bowline.base.json.Json;
import org.bowline.base.yaml.YamlException;
import org.bowline.base.yaml.YamlParser;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Presents packaged Helm charts as the OCI artifacts that {@code helm push} would create. Every host must generate
 * identical bytes, so the output format must never change. Not thread-safe; calls block on disk I/O.
 */
public final class HelmCharts {

    /** The decompressed bytes in which to search for {@code Chart.yaml}. {@code helm package} puts it first. */
    public static final int MAX_SEARCH = 8 << 20;

    private static final String CONFIG = "application/vnd.cncf.helm.config.v1+json";
    private static final String LAYER = "application/vnd.cncf.helm.chart.content.v1.tar+gzip";
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9._-]{0,99}:\\w[\\w.-]{0,127}");

    /** Helm expects every other scalar to be a string, even one like {@code appVersion: 1.10}. */
    private static final Set<String> BOOLEANS = Set.of("/deprecated", "/dependencies/enabled");

    private static final Set<String> TRUE = Set.of("true", "yes", "y", "on");
    private static final int MAX_CHART = 100 << 20; // bytes; Helm's own limit for a decompressed chart
    private static final int MAX_YAML = 512 << 10; // bytes; annotations for Artifact Hub can be long
    private static final int MAX_METADATA = 4 << 20; // bytes per archive: the YAML parsed plus the JSON retained
    private static final int MAX_PATH = 100; // characters; avoids copying a huge key for each of its children
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private final ArchiveFiles files;
    private final Consumer<String> skipped;
    private long metadataBytes;

    /** @param skipped receives the reason why a chart cannot be served */
    HelmCharts(ArchiveFiles files, Consumer<String> skipped) {
        this.files = files;
        this.skipped = skipped;
    }

    /** Returns whether a member is the chart's own {@code Chart.yaml}, and not that of a subchart. */
    public static boolean isChartYaml(TarReader.Entry member) {
        return member.type() == TarReader.Type.FILE
                && ChartPaths.inChart(member.path()).equals("Chart.yaml");
    }

    /** Adds a chart to the map, keyed by digest. An unreadable chart is skipped, because the rest is still useful. */
    void read(ArchiveFiles.File chart, Map<Digest, ImageParts> images) throws IOException {
        String name;
        String config;
        try {
            JsonNode metadata = metadata(chart);
            name = metadata.path("name").asString("").toLowerCase(Locale.ROOT) + ":"
                    + metadata.path("version").asString("").replace('+', '_');
            require(NAME.matcher(name).matches(), chart, "has no valid name and version in its Chart.yaml");
            config =
                    Json.MAPPER.writer().with(JsonWriteFeature.ESCAPE_NON_ASCII).writeValueAsString(metadata);
            countMetadata(chart, config.length());
            files.budget().charge(config.length());
        } catch (RefusedException e) {
            if (e.refusal() != Refusal.IMAGE_INVALID) {
                throw e;
            }
            skipped.accept(e.detail());
            return;
        }
        ImageParts image = new ImageParts();
        image.names.add(ApplicationManifest.CHARTS + name);
        Digest layer = files.hash(chart);
        files.countReference();
        image.add(layer, chart);
        Digest digest = image.generateManifest(
                ImageParts.descriptor(CONFIG, image.addText(config, Optional.empty()), config.length()),
                ImageParts.descriptor(LAYER, layer, chart.size()));
        image.addTo(images, digest, files);
    }

    private JsonNode metadata(ArchiveFiles.File chart) throws IOException {
        require(OuterCompression.isGzip(chart.head()), chart, "is not compressed with gzip");
        require(chart.size() <= MAX_CHART, chart, "is larger than 100 MiB");
        try (MemoryBudget budget = files.budget().part();
                InputStream in = files.open(chart);
                InputStream plain =
                        OuterCompression.open(ArchiveFiles.shown(chart), chart.head(), in, Long.MAX_VALUE)) {
            TarReader tar = new TarReader(new LimitedInput(plain, MAX_SEARCH), problem -> invalid(chart, problem));
            for (var next = tar.nextEntry(); next.isPresent(); next = tar.nextEntry()) {
                if (isChartYaml(next.get())) {
                    require(next.get().size() <= MAX_YAML, chart, "has a Chart.yaml larger than 512 KiB");
                    countMetadata(chart, next.get().size());
                    return YamlParser.parse(budget.read(tar.content(), MAX_YAML), budget)
                            .map(root -> json(root, ""))
                            .orElse(NODES.missingNode());
                }
            }
        } catch (ZipException | EOFException e) {
            throw invalid(chart, "has an invalid gzip header");
        } catch (IllegalArgumentException e) { // a YamlException, or an escape sequence that is out of range
            throw invalid(
                    chart,
                    "has an invalid Chart.yaml: "
                            + DisplayName.sanitise(String.valueOf(e.getMessage()), Image.MAX_NAME));
        }
        throw invalid(chart, "has no Chart.yaml");
    }

    private void countMetadata(ArchiveFiles.File chart, long bytes) throws RefusedException {
        metadataBytes += bytes;
        require(metadataBytes <= MAX_METADATA, chart, "exceeds the limit of 4 MiB for the metadata of all charts");
    }

    /** @param path the keys that lead to the node, each preceded by a slash; only short paths are extended */
    private static JsonNode json(Node node, String path) {
        if (node instanceof MappingNode mapping) {
            ObjectNode object = NODES.objectNode();
            for (NodeTuple entry : mapping.getValue()) {
                if (!(entry.getKeyNode() instanceof ScalarNode key)) {
                    throw new YamlException(entry.getKeyNode(), "a key must be a string");
                }
                if (!entry.getValueNode().getTag().equals(Tag.NULL)) {
                    String child = path.length() > MAX_PATH ? path : path + "/" + key.getValue();
                    object.set(key.getValue(), json(entry.getValueNode(), child));
                }
            }
            return object;
        }
        if (node instanceof SequenceNode sequence) {
            ArrayNode array = NODES.arrayNode();
            sequence.getValue().forEach(item -> array.add(json(item, path)));
            return array;
        }
        String text = ((ScalarNode) node).getValue();
        return BOOLEANS.contains(path)
                ? NODES.booleanNode(TRUE.contains(text.toLowerCase(Locale.ROOT)))
                : NODES.stringNode(text);
    }

    private static void require(boolean condition, ArchiveFiles.File chart, String problem) throws RefusedException {
        if (!condition) {
            throw invalid(chart, problem);
        }
    }

    private static RefusedException invalid(ArchiveFiles.File chart, String problem) {
        return ArchiveFiles.invalid(ArchiveFiles.shown(chart), problem);
    }
}
