import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

/** Renders the documents in a folder as HTML, without a page around it. Run by build-ui.xml. */
class RenderDocs {
    /** @param folders of the documents, and where the HTML goes */
    public static void main(String[] folders) throws IOException {
        List<Extension> extensions = List.of(TablesExtension.create());
        Parser parser = Parser.builder().extensions(extensions).build();
        HtmlRenderer renderer = HtmlRenderer.builder()
                .extensions(extensions)
                .escapeHtml(true)
                .attributeProviderFactory(context -> RenderDocs::setAttributes)
                .build();
        Path out = Files.createDirectories(Path.of(folders[1]));
        try (Stream<Path> files = Files.list(Path.of(folders[0]))) {
            for (Path file : files.filter(path -> path.toString().endsWith(".md")).toList()) {
                String html = renderer.render(parser.parse(Files.readString(file)));
                Files.writeString(out.resolve(file.getFileName().toString().replace(".md", ".html")), html);
            }
        }
    }

    /** A link to another document leads to its page. Code may scroll, so the keyboard must reach it. */
    private static void setAttributes(Node node, String tag, Map<String, String> attributes) {
        if (node instanceof Link link && link.getDestination().matches("[a-z]+\\.md(#.*)?")) {
            attributes.put("href", "/docs/" + link.getDestination().replaceFirst("\\.md.*", ""));
        } else if (tag.equals("pre")) {
            attributes.put("tabindex", "0");
        }
    }
}
