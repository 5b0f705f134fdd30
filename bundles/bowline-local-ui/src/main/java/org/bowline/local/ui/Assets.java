package org.bowline.local.ui;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.bowline.base.hash.Sha256;

/** The Local UI's own files, loaded from {@code /ui} in this module. Immutable. */
final class Assets {
    final Asset page;
    final Asset notFound;

    /** A script that reloads the page. */
    final Asset reload = Asset.of("again.js", read("again.js"));

    final Asset apiUnavailable = Asset.of("problem", read("api-away.json"));

    /** The Content Security Policy source expression that allows the page's inline import map. */
    final String importMapSource;

    private final Map<String, Asset> byPath;

    Assets() {
        Asset script = Asset.of("index.js", read("index.js"));
        Asset style = Asset.of("index.css", read("index.css"));
        String scriptPath = hashedPath(script, "js");
        String stylePath = hashedPath(style, "css");
        String imports = "{\"imports\":{\"bowline\":\"" + scriptPath + "\"}}";
        Map<String, String> values = Map.of("@script@", scriptPath, "@style@", stylePath, "@imports@", imports);
        page = template("index.html", values);
        notFound = template("404.html", values);
        byte[] digest = Sha256.digest().digest(imports.getBytes(UTF_8));
        importMapSource = "'sha256-" + Base64.getEncoder().encodeToString(digest) + "'";
        byPath = Map.of(scriptPath, script, stylePath, style, "/favicon.svg", Asset.of("svg", read("favicon.svg")));
    }

    /** Returns the file at a URL path such as {@code /assets/app-ABC.js}. */
    Optional<Asset> find(String path) {
        return Optional.ofNullable(byPath.get(path));
    }

    private static String hashedPath(Asset asset, String extension) {
        return "/assets/app-" + asset.etag().substring(1, 13).toUpperCase(Locale.ROOT) + "." + extension;
    }

    private static Asset template(String name, Map<String, String> values) {
        String text = new String(read(name), UTF_8);
        for (Map.Entry<String, String> value : values.entrySet()) {
            text = text.replace(value.getKey(), value.getValue());
        }
        return Asset.of(name, text.getBytes(UTF_8));
    }

    private static byte[] read(String name) {
        try (InputStream in = Assets.class.getResourceAsStream("/ui/" + name)) {
            if (in == null) {
                throw new IOException("The file is missing from the module");
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the Local UI file " + name, e);
        }
    }
}
