package org.bowline.local.ui;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

/** Renders documentation as an HTML fragment. HTML in the source is escaped. Thread-safe. */
final class Markdown {
    private static final List<Extension> EXTENSIONS = List.of(TablesExtension.create());
    private static final Parser PARSER = Parser.builder().extensions(EXTENSIONS).build();

    /** Matches a relative link to a document in any module. */
    private static final Pattern DOCUMENT = Pattern.compile("(?:[^:]*/)?([a-z0-9-]+)\\.md(?:#.*)?");

    private Markdown() {}

    /** @param directory the URL path that images are relative to, with a trailing slash */
    static String render(String markdown, String directory) {
        return HtmlRenderer.builder()
                .extensions(EXTENSIONS)
                .escapeHtml(true)
                .sanitizeUrls(true)
                .attributeProviderFactory(
                        context -> (node, tag, attributes) -> setAttributes(node, tag, attributes, directory))
                .build()
                .render(PARSER.parse(markdown));
    }

    /**
     * Rewrites document and image URLs, and makes code blocks focusable so that they can be scrolled with the keyboard.
     */
    private static void setAttributes(Node node, String tag, Map<String, String> attributes, String directory) {
        if (node instanceof Link link) {
            Matcher document = DOCUMENT.matcher(link.getDestination());
            if (document.matches()) {
                attributes.put("href", "/docs/" + document.group(1));
            }
        } else if (node instanceof Image image) {
            attributes.put("src", directory + image.getDestination());
        } else if (tag.equals("pre")) {
            attributes.put("tabindex", "0");
        }
    }
}
