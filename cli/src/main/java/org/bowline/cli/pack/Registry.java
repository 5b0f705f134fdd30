package org.bowline.cli.pack;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bowline.base.json.StrictJson;
import org.bowline.cli.CliException;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** The address of a registry, and the user's credentials for it. Not thread-safe. */
final class Registry {
    private static final Set<String> DOCKER_HUB = Set.of("docker.io", "index.docker.io", "registry-1.docker.io");
    private static final String DOCKER_HUB_KEY = "https://index.docker.io/v1/";
    /** Azure, the usual issuer of identity tokens, accepts one as the password of this user. */
    private static final String TOKEN_USER = "00000000-0000-0000-0000-000000000000";

    final Downloader downloader;
    /** The registry in the names of images. */
    final String name;
    /** The server that is contacted, which differs from the name for a mirror. */
    final String host;
    /** The URL that a repository's path is appended to. */
    final String url;

    private final Map<String, String> environment;
    private @Nullable String credentials; // null until they are needed, empty if there are none

    private Registry(Downloader downloader, String name, String host, String url, Map<String, String> environment) {
        this.downloader = downloader;
        this.name = name;
        this.host = host;
        this.url = url;
        this.environment = environment;
    }

    static Registry anonymous(Downloader downloader, String name) {
        return new Registry(
                downloader,
                name,
                name,
                downloader.locate("https://" + name + "/v2/").toString(),
                Map.of());
    }

    static Registry of(String name, PackOptions options, Map<String, String> environment, PrintStream log) {
        String[] address = (options.mirrors.getOrDefault(name, name) + "/").split("/", 2);
        String host = address[0];
        boolean loopback = host.matches("(localhost|127(\\.\\d+){3})(:\\d+)?");
        String url = (loopback || options.plainHttp.contains(host) ? "http://" : "https://")
                + (DOCKER_HUB.contains(host) ? "registry-1.docker.io" : host) + "/v2/" + address[1];
        Downloader downloader = new Downloader(loopback ? Map.of() : environment, null, log); // no proxy for loopback
        return new Registry(downloader, name, host, url, environment);
    }

    /** Returns the {@code Authorization} header with the user's password. May run a credential helper. */
    Optional<String> basicAuthorization() throws IOException {
        if (credentials == null) {
            credentials = readCredentials();
        }
        return credentials.isEmpty() ? Optional.empty() : Optional.of("Basic " + credentials);
    }

    /** Follows Docker's order: the registry's helper, the default helper, and then the file itself. */
    private String readCredentials() throws IOException {
        String home = environment.containsKey("HOME") ? environment.get("HOME") + "/.docker" : "";
        String directory = environment.getOrDefault("DOCKER_CONFIG", "");
        Path file = Path.of(directory.isEmpty() ? home : directory, "config.json");
        if ((directory.isEmpty() && home.isEmpty()) || !Files.exists(file)) {
            return "";
        }
        JsonNode config = parse(Files.readString(file), file.toString());
        String helper = entry(config.path("credHelpers"))
                .asString(config.path("credsStore").asString(""));
        String stored = helper.isEmpty() ? "" : askHelper("docker-credential-" + helper, file);
        JsonNode auth = entry(config.path("auths"));
        if (!stored.isEmpty()) {
            return stored;
        } else if (!auth.path("identitytoken").asString("").isEmpty()) {
            return encode(TOKEN_USER, auth.path("identitytoken").asString(""));
        }
        return auth.has("password")
                ? encode(
                        auth.path("username").asString(""),
                        auth.path("password").asString(""))
                : auth.path("auth").asString("").replaceAll("[^!-~]", "");
    }

    /** Finds this registry in a map whose keys are host names or URLs. */
    private JsonNode entry(JsonNode map) {
        for (Map.Entry<String, JsonNode> entry : map.properties()) {
            String key = entry.getKey().replaceFirst("^https?://", "").replaceFirst("/.*", "");
            if (key.equals(host) || (DOCKER_HUB.contains(key) && DOCKER_HUB.contains(host))) {
                return entry.getValue();
            }
        }
        return StrictJson.MAPPER.missingNode();
    }

    private String askHelper(String helper, Path config) throws IOException {
        String fix = "Install or unlock the credential helper, or remove it from " + config;
        Program.Result result = new Program(helper, fix, environment, Program.TIMEOUT)
                .run(List.of("get"), DOCKER_HUB.contains(host) ? DOCKER_HUB_KEY : host);
        if (!result.succeeded()) {
            String message = (result.output() + " " + result.errors()).strip(); // helpers write errors to both
            if (message.contains("credentials not found")) {
                return "";
            }
            throw CliException.preconditionFailed(helper + " failed for " + host + ": " + message, fix);
        }
        JsonNode answer = parse(result.output(), "The output of " + helper);
        String user = answer.path("Username").asString("");
        String secret = answer.path("Secret").asString("");
        return secret.isEmpty() ? "" : encode(user.equals("<token>") ? TOKEN_USER : user, secret);
    }

    private static String encode(String user, String password) {
        return Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
    }

    private JsonNode parse(String json, String source) throws CliException {
        try {
            return StrictJson.MAPPER.readTree(json);
        } catch (JacksonException e) { // its message may quote a password
            throw CliException.preconditionFailed(
                    source + " is not valid JSON", "Fix it, and run: docker login " + host);
        }
    }
}
