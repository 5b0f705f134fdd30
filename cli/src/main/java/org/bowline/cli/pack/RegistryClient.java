package org.bowline.cli.pack;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.bowline.base.hash.Sha256;
import org.bowline.base.json.StrictJson;
import org.bowline.cli.CliException;
import org.bowline.cli.ExitCode;
import org.bowline.cli.pack.ImageLayout.Descriptor;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * Pulls from one repository, as the OCI Distribution Specification describes, and verifies all digests. Calls block on
 * the network. Not thread-safe.
 */
final class RegistryClient {
    private static final String DOCKER_MANIFEST = "application/vnd.docker.distribution.manifest.v2+json";
    private static final String DOCKER_INDEX = "application/vnd.docker.distribution.manifest.list.v2+json";
    /** The media types of manifests and indexes. */
    static final List<String> MANIFESTS =
            List.of(ImageLayout.INDEX, DOCKER_INDEX, ImageLayout.MANIFEST, DOCKER_MANIFEST);

    private static final String SHA256 = "sha256:";
    private static final Pattern DIGEST = Pattern.compile(SHA256 + "[0-9a-f]{64}");
    private static final Pattern PARAMETER = Pattern.compile("(\\w+)=\"([^\"]*)\"");

    private final Registry registry;
    private final Workspace workspace;
    private final String repository;
    private final Map<String, String> headers = new HashMap<>();

    /** A manifest or an index. */
    record Manifest(String mediaType, byte[] bytes, JsonNode json) {}

    /**
     * An image for one platform.
     *
     * @param platform the {@code platform} object of the index entry; missing if there is no index
     */
    record Variant(Manifest manifest, byte[] config, JsonNode platform) {}

    /**
     * An image without its layers.
     *
     * @param root the index, or the manifest of the only variant
     */
    record Resolved(RegistryClient client, String name, Manifest root, List<Variant> variants) {}

    /** @param repository the path of the repository, such as {@code coredns/coredns} */
    RegistryClient(Registry registry, Workspace workspace, String repository) {
        this.registry = registry;
        this.workspace = workspace;
        this.repository = repository;
        headers.put("Accept", String.join(", ", MANIFESTS));
    }

    /**
     * Adds the blobs of an image for one Linux architecture to a layout.
     *
     * @param reference a tag or a digest
     * @return the image's manifest, unchanged, which the caller lists in the layout
     */
    Descriptor pull(String reference, String architecture, ImageLayout layout) throws IOException {
        Resolved image = resolve(reference, Set.of("linux/" + architecture));
        Manifest manifest = image.variants().get(0).manifest();
        layout.addBlob(
                manifest.json().at("/config/mediaType").asString(""),
                image.variants().get(0).config());
        JsonNode layers = manifest.json().path("layers");
        for (int i = 0; i < layers.size(); i++) {
            layout.addBlob(layers.get(i).path("mediaType").asString(""), layer(image.name(), layers, i));
        }
        return layout.addBlob(manifest.mediaType(), manifest.bytes());
    }

    /**
     * Downloads the manifests and configurations of an image. A platform such as {@code linux/amd64} selects all of its
     * variants, because the container engine decides which one to run.
     */
    Resolved resolve(String reference, Set<String> platforms) throws IOException {
        String image = registry.name + "/" + repository + (reference.startsWith(SHA256) ? "@" : ":") + reference;
        Manifest root = manifest(reference);
        List<Variant> variants = new ArrayList<>();
        for (JsonNode entry : root.json().path("manifests")) {
            JsonNode platform = entry.path("platform");
            if (platforms.stream().anyMatch(wanted -> matches(platform, wanted))) {
                variants.add(variant(image, manifest(digest(entry)), platform));
            }
        }
        if (!root.json().has("manifests")) {
            variants.add(variant(image, root, root.json().path("platform")));
        }
        for (String wanted : platforms) {
            boolean found = false;
            for (Variant variant : variants) {
                found |= matches(variant.platform().isObject() ? variant.platform() : json(variant.config()), wanted);
            }
            if (!found) {
                throw CliException.notFound(
                        image + " is not available for " + wanted, "Choose another version of the image");
            }
        }
        return new Resolved(this, image, root, variants);
    }

    private Variant variant(String image, Manifest manifest, JsonNode platform) throws IOException {
        if (!Set.of(ImageLayout.MANIFEST, DOCKER_MANIFEST).contains(manifest.mediaType())) {
            throw invalid("a manifest of an unsupported type for " + image);
        }
        for (JsonNode layer : manifest.json().path("layers")) {
            digest(layer);
        }
        String digest = digest(manifest.json().path("config"));
        try (Downloader.Response response = get("blobs/" + digest)) {
            byte[] config = response.bytes();
            response.requireHash(digest.substring(SHA256.length()), Sha256.hex(config));
            return new Variant(manifest, config, platform);
        }
    }

    /** Downloads one of a manifest's layers into the workspace. */
    Path layer(String image, JsonNode layers, int index) throws IOException {
        String digest = digest(layers.get(index));
        Path file = workspace.newFile();
        try (Downloader.Response response = get("blobs/" + digest)) {
            response.save(
                    image + ", layer " + (index + 1) + " of " + layers.size(), digest.substring(SHA256.length()), file);
        }
        if (Files.size(file) != layers.get(index).path("size").asLong(0)) {
            throw invalid("a manifest with the wrong size for " + digest);
        }
        return file;
    }

    Manifest manifest(String reference) throws IOException {
        try (Downloader.Response response = get("manifests/" + reference)) {
            byte[] bytes = response.bytes();
            String expected = reference.startsWith(SHA256) ? reference : response.header("Docker-Content-Digest");
            if (DIGEST.matcher(expected).matches()) { // the header is optional
                response.requireHash(expected.substring(SHA256.length()), Sha256.hex(bytes));
            }
            JsonNode json = json(bytes);
            String contentType = response.header("Content-Type").replaceFirst("\\s*;.*", "");
            return new Manifest(json.path("mediaType").asString(contentType), bytes, json);
        }
    }

    private static boolean matches(JsonNode platform, String wanted) {
        String architecture = platform.path("architecture").asString("");
        String name = platform.path("os").asString("") + "/" + architecture;
        return wanted.equals(name)
                || wanted.equals(
                        name + "/" + platform.path("variant").asString(architecture.equals("arm64") ? "v8" : ""));
    }

    /** Sends a request, and repeats it with a password or a new token if the registry asks for one. */
    private Downloader.Response get(String path) throws IOException {
        URI url = URI.create(registry.url + repository + "/" + path);
        Downloader.Response response = registry.downloader.get(url, headers);
        if (response.status() == HttpURLConnection.HTTP_UNAUTHORIZED) {
            String challenge = response.header("WWW-Authenticate");
            response.close();
            // The challenge may come from the target of a redirect, which must not receive the user's password.
            URI issuer = response.url();
            Optional<String> password =
                    issuer.getAuthority().equals(url.getAuthority()) ? registry.basicAuthorization() : Optional.empty();
            headers.put(
                    "Authorization",
                    challenge.toLowerCase(Locale.ROOT).startsWith("bearer ")
                            ? "Bearer " + token(issuer, challenge, password)
                            : password.orElseThrow(this::denied));
            response = registry.downloader.get(issuer, headers); // a redirect would drop the header
        }
        return requireOk(response);
    }

    private Downloader.Response requireOk(Downloader.Response response) throws CliException {
        if (response.status() == HttpURLConnection.HTTP_UNAUTHORIZED) {
            response.close();
            throw denied();
        }
        return response.requireOk("Check the name and the version of the image");
    }

    private CliException denied() {
        return new CliException(
                ExitCode.NOT_ALLOWED,
                registry.host + " denied access to " + repository,
                "Check the name. If the repository is private, run: docker login " + registry.host);
    }

    private String token(URI issuer, String challenge, Optional<String> password) throws IOException {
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
        Map<String, String> login =
                password.map(value -> Map.of("Authorization", value)).orElse(Map.of());
        try (Downloader.Response response =
                registry.downloader.get(Downloader.resolve(issuer, url.toString()), login)) {
            JsonNode json = json(requireOk(response).bytes());
            String token = json.path("token").asString(json.path("access_token").asString(""));
            if (!token.matches("[!-~]+")) {
                throw invalid("no access token");
            }
            return token;
        }
    }

    private String digest(JsonNode descriptor) throws CliException {
        String digest = descriptor.path("digest").asString("");
        if (!DIGEST.matcher(digest).matches()) {
            throw invalid("a manifest without a SHA-256 digest");
        }
        return digest;
    }

    private JsonNode json(byte[] bytes) throws IOException {
        try {
            return StrictJson.MAPPER.readTree(bytes);
        } catch (JacksonException e) {
            throw invalid("a response that is not valid JSON");
        }
    }

    private CliException invalid(String what) {
        return CliException.preconditionFailed(
                registry.host + "/" + repository + " returned " + what,
                "Check that no proxy or mirror changes the registry's responses");
    }
}
