package org.bowline.applications.helm;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.StringJoiner;
import java.util.zip.GZIPOutputStream;
import org.bowline.api.MemoryBudget;
import org.bowline.api.RefusedException;
import org.bowline.applications.helm.Releases.Stored;
import org.bowline.applications.values.SchemaSecrets;
import org.bowline.applications.values.Values;
import org.bowline.base.archive.BoundedGzipInputStream;
import org.bowline.base.json.Json;
import org.bowline.base.yaml.YamlException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The data of Helm's release Secrets: gzip-compressed JSON in base64, which Kubernetes encodes in base64 again. The
 * JSON is kept as a tree, so that rewriting it preserves the fields that Bowline does not know.
 */
final class ReleaseCodec {
    private static final int MAX_RELEASE = 20 << 20; // bytes of JSON

    private ReleaseCodec() {}

    static ObjectNode decode(String data, MemoryBudget budget) throws IOException {
        InputStream helmEncoded = new ByteArrayInputStream(Base64.getDecoder().decode(data));
        try (InputStream in = new BoundedGzipInputStream(Base64.getDecoder().wrap(helmEncoded));
                MemoryBudget text = budget.part()) {
            if (Json.tree(text.read(in, MAX_RELEASE), budget) instanceof ObjectNode release) {
                return release;
            }
            throw new IOException("not a JSON object");
        } catch (RefusedException e) {
            throw e;
        } catch (IOException e) { // its message may quote the values
            throw new IOException("The Helm release is corrupt or too large", e);
        }
    }

    static String encode(ObjectNode release) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(packed)) {
            Json.MAPPER.writeValue(out, release);
        }
        return Base64.getEncoder().encodeToString(Base64.getEncoder().encode(packed.toByteArray()));
    }

    static Revision toRevision(Stored stored, ObjectNode release, MemoryBudget budget) throws IOException {
        JsonNode chart = release.at("/chart/metadata");
        try {
            return new Revision(
                    stored.number(),
                    chart.path("name").asString(""),
                    chart.path("version").asString(""),
                    chart.path("appVersion").asString(""),
                    release.at("/info/description").asString(""),
                    values(release, budget),
                    Rendered.parse(
                            new StringReader(manifests(release)),
                            stored.release().namespace(),
                            budget));
        } catch (YamlException e) {
            throw new IOException("The manifest of the Helm release cannot be read: " + e.getMessage(), e);
        }
    }

    private static Values values(ObjectNode release, MemoryBudget budget) throws IOException {
        if (!(release.path("config") instanceof ObjectNode config)) {
            return Values.NONE;
        }
        Values.checkDepth(config);
        return new Values(config, SchemaSecrets.of(schema(release), budget).all());
    }

    private static String schema(ObjectNode release) throws IOException {
        JsonNode encoded = release.at("/chart/schema");
        try {
            return encoded.isString() ? new String(encoded.binaryValue(), StandardCharsets.UTF_8) : "";
        } catch (JacksonException e) {
            throw new IOException("The schema of the Helm release is not valid Base64", e);
        }
    }

    /** Returns the objects and the hooks, except for those that only {@code helm test} runs. */
    static String manifests(ObjectNode release) {
        StringJoiner documents =
                new StringJoiner("\n---\n").add(release.path("manifest").asString(""));
        for (JsonNode hook : release.path("hooks")) {
            if (hook.path("events")
                    .valueStream()
                    .anyMatch(event -> !event.asString("").equals("test"))) {
                documents.add(hook.path("manifest").asString(""));
            }
        }
        return documents.toString();
    }
}
