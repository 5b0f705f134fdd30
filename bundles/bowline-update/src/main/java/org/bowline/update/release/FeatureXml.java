package org.bowline.update.release;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.bowline.base.release.Names;
import org.bowline.base.release.ReleaseManifest;
import org.bowline.base.release.SmallFile;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

/**
 * A Karaf feature repository that consists of features with bundles and of nothing else.
 *
 * @param features by {@code name/version}, with the {@code mvn:} URLs of their bundles
 */
public record FeatureXml(Map<String, List<String>> features) {
    private static final int LARGEST = 256 << 10; // bytes; a DOM takes up to 30 times that
    private static final Set<String> HARMLESS = Set.of("details", "feature", "capability", "requirement");

    /**
     * @throws IOException if it cannot be read, or holds what a release may not bring: other repositories,
     *     configurations, conditions
     */
    public static FeatureXml read(Path file) throws IOException {
        Map<String, List<String>> features = new LinkedHashMap<>();
        for (Element element : children(parse(file).getDocumentElement())) {
            if (!element.getLocalName().equals("feature")) {
                throw new IOException("an element " + element.getLocalName());
            }
            String name = element.getAttribute("name") + "/" + element.getAttribute("version");
            if (features.put(name, bundles(element)) != null) {
                throw new IOException("feature " + name + " twice");
            }
        }
        return new FeatureXml(features);
    }

    private static List<String> bundles(Element feature) throws IOException {
        List<String> bundles = new ArrayList<>();
        for (Element part : children(feature)) {
            if (part.getLocalName().equals("bundle")) {
                if (!children(part).isEmpty()) { // its text would be gathered from any depth
                    throw new IOException("an element in a bundle");
                }
                bundles.add(part.getTextContent().strip());
            } else if (!HARMLESS.contains(part.getLocalName())) {
                throw new IOException("an element " + part.getLocalName() + " in a feature");
            }
        }
        return bundles;
    }

    private static Document parse(Path file) throws IOException {
        byte[] bytes = SmallFile.read(file, LARGEST);
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newInstance();
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            factory.setAttribute(XMLConstants.ACCESS_EXTERNAL_DTD, "");
            factory.setAttribute(XMLConstants.ACCESS_EXTERNAL_SCHEMA, "");
            factory.setXIncludeAware(false);
            factory.setExpandEntityReferences(false);
            factory.setNamespaceAware(true);
            var builder = factory.newDocumentBuilder();
            builder.setErrorHandler(null);
            return builder.parse(new ByteArrayInputStream(bytes));
        } catch (SAXException e) {
            throw new IOException("XML that cannot be read: " + e.getMessage(), e);
        } catch (ParserConfigurationException e) {
            throw new IllegalStateException("every Java platform reads XML", e);
        }
    }

    private static List<Element> children(Element element) {
        List<Element> children = new ArrayList<>();
        for (Node node = element.getFirstChild(); node != null; node = node.getNextSibling()) {
            if (node instanceof Element child) {
                children.add(child);
            }
        }
        return children;
    }

    /** That the repository names the manifest's features and bundles, all of them, no others. */
    void requireSame(ReleaseManifest manifest) throws IOException {
        Map<String, Set<String>> signed = new TreeMap<>();
        for (ReleaseManifest.Feature feature : manifest.features()) {
            Set<String> paths = new TreeSet<>();
            feature.bundles().forEach(bundle -> paths.add(bundle.path()));
            signed.put(feature.name() + "/" + feature.version(), paths);
        }
        Map<String, Set<String>> named = new TreeMap<>();
        features.forEach((name, urls) -> {
            Set<String> paths = new TreeSet<>();
            urls.forEach(url -> paths.add(Names.pathOf(url)));
            named.put(name, paths);
        });
        if (!named.equals(signed)) {
            throw new IOException("it names " + named + ", the manifest " + signed);
        }
    }
}
