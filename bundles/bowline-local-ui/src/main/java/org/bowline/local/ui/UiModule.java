package org.bowline.local.ui;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bowline.base.hash.Sha256;
import org.jspecify.annotations.Nullable;

/**
 * The files in a module's {@code bowline-ui} directory. They are served under a path that includes their combined hash,
 * so browsers can cache them indefinitely and scripts can import each other by relative URL. Thread-safe.
 */
final class UiModule {
    private static final Pattern DOCUMENT = Pattern.compile("docs/([a-z0-9-]+)\\.md");
    private static final Pattern TITLE = Pattern.compile("^# (.+)", Pattern.MULTILINE);

    /**
     * What a browser needs to load a module.
     *
     * @param name the OSGi bundle's symbolic name
     * @param script the URL path of its ES module, if it has one
     * @param style the URL path of its style sheet, if it has one
     */
    record View(
            String name, @Nullable String script, @Nullable String style, List<Document> documents) {}

    /**
     * A documentation page.
     *
     * @param name the page name, as in {@code /docs/<name>}
     * @param url the URL path of the rendered HTML fragment
     */
    record Document(String name, String title, String url) {}

    private final Map<String, byte[]> files = new TreeMap<>(); // by URL path
    private final Map<String, Asset> served = new ConcurrentHashMap<>(); // documents are rendered on first use
    private final View view;

    /** @param content the files, keyed by their path within the directory, such as {@code docs/hello.md} */
    UiModule(String name, Map<String, byte[]> content) {
        MessageDigest hash = Sha256.digest();
        new TreeMap<>(content).forEach((path, bytes) -> hash.update((path + Sha256.hex(bytes)).getBytes(UTF_8)));
        String base = "/assets/" + name + "/" + Sha256.hex(hash).substring(0, 16) + "/";
        List<Document> documents = new ArrayList<>();
        content.forEach((path, bytes) -> {
            files.put(base + path, bytes);
            Matcher document = DOCUMENT.matcher(path);
            if (document.matches()) {
                Matcher title = TITLE.matcher(new String(bytes, UTF_8));
                documents.add(new Document(document.group(1), (title.find() ? title : document).group(1), base + path));
            }
        });
        view = new View(name, ifPresent(base + "index.js"), ifPresent(base + "index.css"), List.copyOf(documents));
    }

    private @Nullable String ifPresent(String path) {
        return files.containsKey(path) ? path : null;
    }

    View view() {
        return view;
    }

    /** Returns the file at the given URL path. Markdown is rendered as HTML. */
    Optional<Asset> find(String path) {
        return Optional.ofNullable(files.get(path))
                .map(bytes -> served.computeIfAbsent(path, key -> asset(key, bytes)));
    }

    private static Asset asset(String path, byte[] bytes) {
        if (!path.endsWith(".md")) {
            return Asset.of(path, bytes);
        }
        String directory = path.substring(0, path.lastIndexOf('/') + 1);
        String html = Markdown.render(new String(bytes, UTF_8), directory);
        return Asset.of("html", html.getBytes(UTF_8));
    }
}
