package org.bowline.cli.pack;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.bowline.base.hash.Sha256;
import org.bowline.base.json.StrictJson;
import org.bowline.cli.CliException;
import org.bowline.cli.pack.ImageLayout.Descriptor;

/** Pulls images anonymously from one repository, as the OCI Distribution Specification describes. Not thread-safe. */
final class RegistryClient {
    private static final String DOCKER_MANIFEST = "application/vnd.docker.distribution.manifest.v2+json";
    private static final String DOCKER_INDEX = "application/vnd.docker.distribution.manifest.list.v2+json";
    private static final String SHA256 = "sha256:";
    private static final Pattern DIGEST = Pattern.compile(SHA256 + "[0-9a-f]{64}");
    private static final Pattern PARAMETER = Pattern.compile("(\\w+)=\"([^\"]*)\"");

    private final Downloader downloader;
    private final Workspace workspace;
    private final String registry;
    private final String repository;
    private final Map<String, String> headers = new HashMap<>();

    private record Manifest(String mediaType, byte[] bytes, JsonNode json) {}

    /**
     * @param registry the host name, optionally with a port
     * @param repository the path of the repository, such as {@code coredns/coredns}
     */
    RegistryClient(Downloader downloader, Workspace workspace, String registry, String repository) {
        this.downloader = downloader;
        this.workspace = workspace;
        this.registry = registry;
        this.repository = repository;
        headers.put(
                "Accept", String.join(", ", ImageLayout.INDEX, DOCKER_INDEX, ImageLayout.MANIFEST, DOCKER_MANIFEST));
    }

    /**
     * Adds the blobs of an image for one Linux architecture to a layout, and verifies their digests. Blocks on the
     * network.
     *
     * @param reference a tag or a digest
     * @return the image's manifest, unchanged, which the caller lists in the layout
     */
    Descriptor pull(String reference, String architecture, ImageLayout layout) throws IOException {
        String image = registry + "/" + repository + (reference.startsWith(SHA256) ? "@" : ":") + reference;
        Manifest manifest = manifest(reference);
        if (manifest.json().has("manifests")) {
            manifest = manifest(select(image, manifest.json(), architecture));
        }
        if (!Set.of(ImageLayout.MANIFEST, DOCKER_MANIFEST).contains(manifest.mediaType())) {
            throw invalid("a manifest of an unsupported type for " + image);
        }
        String configDigest = digest(manifest.json().path("config"));
        byte[] config;
        try (Downloader.Response response = get("blobs/" + configDigest)) {
            config = response.bytes();
            response.requireHash(configDigest.substring(SHA256.length()), Sha256.hex(config));
        }
        if (!matches(json(config), architecture)) {
            throw noPlatform(image, architecture);
        }
        layout.addBlob(manifest.json().at("/config/mediaType").asText(), config);
        JsonNode layers = manifest.json().path("layers");
        for (int i = 0; i < layers.size(); i++) {
            String digest = digest(layers.get(i));
            Path file = workspace.newFile();
            try (Downloader.Response response = get("blobs/" + digest)) {
                String label = image + ", layer " + (i + 1) + " of " + layers.size();
                response.save(label, digest.substring(SHA256.length()), file);
            }
            layout.addBlob(layers.get(i).path("mediaType").asText(), file);
        }
        return layout.addBlob(manifest.mediaType(), manifest.bytes());
    }

    private Manifest manifest(String reference) throws IOException {
        try (Downloader.Response response = get("manifests/" + reference)) {
            byte[] bytes = response.bytes();
            String expected = reference.startsWith(SHA256) ? reference : response.header("Docker-Content-Digest");
            if (DIGEST.matcher(expected).matches()) { // the header is optional
                response.requireHash(expected.substring(SHA256.length()), Sha256.hex(bytes));
            }
            JsonNode json = json(bytes);
            String contentType = response.header("Content-Type").replaceFirst("\\s*;.*", "");
            return new Manifest(json.path("mediaType").asText(contentType), bytes, json);
        }
    }

    /** Returns the digest of the first manifest in an index that is for the architecture. */
    private String select(String image, JsonNode index, String architecture) throws CliException {
        for (JsonNode entry : index.path("manifests")) {
            if (matches(entry.path("platform"), architecture)) {
                return digest(entry);
            }
        }
        throw noPlatform(image, architecture);
    }

    private static boolean matches(JsonNode platform, String architecture) {
        return platform.path("os").asText().equals("linux")
                && platform.path("architecture").asText().equals(architecture);
    }

    /** Sends a request, and repeats it with a new token if the registry asks for one. */
    private Downloader.Response get(String path) throws IOException {
        URI url = downloader.locate("https://" + registry + "/v2/" + repository + "/" + path);
        Downloader.Response response = downloader.get(url, headers);
        String challenge = response.header("WWW-Authenticate");
        if (response.status() == HttpURLConnection.HTTP_UNAUTHORIZED
                && challenge.toLowerCase(Locale.ROOT).startsWith("bearer ")) {
            response.close();
            URI issuer = response.url();
            headers.put("Authorization", "Bearer " + token(issuer, challenge));
            // The challenge may come from the target of a redirect, and a redirect would drop the token.
            response = downloader.get(issuer, headers);
        }
        return response.requireOk("Check the name and the version of the image");
    }

    private String token(URI issuer, String challenge) throws IOException {
        Map<String, String> parameters = new HashMap<>(Map.of("scope", "repository:" + repository + ":pull"));
        PARAMETER.matcher(challenge).results().forEach(match -> parameters.put(match.group(1), match.group(2)));
        String realm = parameters.get("realm");
        if (realm == null) {
            throw invalid("an authentication challenge without a realm");
        }
        StringBuilder url = new StringBuilder(realm).append(realm.contains("?") ? '&' : '?');
        url.append("scope=").append(URLEncoder.encode(parameters.get("scope"), StandardCharsets.UTF_8));
        if (parameters.containsKey("service")) {
            url.append("&service=").append(URLEncoder.encode(parameters.get("service"), StandardCharsets.UTF_8));
        }
        try (Downloader.Response response = downloader.get(Downloader.resolve(issuer, url.toString()), Map.of())) {
            JsonNode json =
                    json(response.requireOk("Check the name of the image").bytes());
            String token = json.path("token").asText(json.path("access_token").asText());
            if (!token.matches("[!-~]+")) {
                throw invalid("no access token");
            }
            return token;
        }
    }

    private String digest(JsonNode descriptor) throws CliException {
        String digest = descriptor.path("digest").asText();
        if (!DIGEST.matcher(digest).matches()) {
            throw invalid("a manifest without a SHA-256 digest");
        }
        return digest;
    }

    private JsonNode json(byte[] bytes) throws IOException {
        try {
            return StrictJson.MAPPER.readTree(bytes);
        } catch (JsonProcessingException e) {
            throw invalid("a response that is not valid JSON");
        }
    }

    private CliException invalid(String what) {
        return CliException.preconditionFailed(
                registry + "/" + repository + " returned " + what,
                "Check that no proxy or mirror changes the registry's responses");
    }

    private static CliException noPlatform(String image, String architecture) {
        return CliException.notFound(
                image + " is not available for linux/" + architecture, "Choose another version of the image");
    }
}
