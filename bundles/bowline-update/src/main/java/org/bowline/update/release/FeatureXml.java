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
 * A Karaf feature repository that contains only features and their OSGi bundles.
 *
 * @param features the {@code mvn:} URLs of each feature's OSGi bundles, by {@code name/version}
 */
public record FeatureXml(Map<String, List<String>> features) {
    private static final int MAX_SIZE = 256 << 10; // bytes; the DOM needs up to 30 times as much memory
    private static final Set<String> ALLOWED_ELEMENTS = Set.of("details", "feature", "capability", "requirement");

    /**
     * @throws IOException if the file cannot be read, or contains elements that a release must not have: other
     *     repositories, configurations or conditions
     */
    public static FeatureXml read(Path file) throws IOException {
        Map<String, List<String>> features = new LinkedHashMap<>();
        for (Element element : children(parse(file).getDocumentElement())) {
            if (!element.getLocalName().equals("feature")) {
                throw new IOException("unexpected element " + element.getLocalName());
            }
            String name = element.getAttribute("name") + "/" + element.getAttribute("version");
            if (features.put(name, bundles(element)) != null) {
                throw new IOException("duplicate feature " + name);
            }
        }
        return new FeatureXml(features);
    }

    private static List<String> bundles(Element feature) throws IOException {
        List<String> bundles = new ArrayList<>();
        for (Element part : children(feature)) {
            if (part.getLocalName().equals("bundle")) {
                if (!children(part).isEmpty()) { // getTextContent would include the text of nested elements
                    throw new IOException("unexpected element inside <bundle>");
                }
                bundles.add(part.getTextContent().strip());
            } else if (!ALLOWED_ELEMENTS.contains(part.getLocalName())) {
                throw new IOException("unexpected element " + part.getLocalName() + " in a feature");
            }
        }
        return bundles;
    }

    private static Document parse(Path file) throws IOException {
        byte[] bytes = SmallFile.read(file, MAX_SIZE);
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
            throw new IOException("malformed XML: " + e.getMessage(), e);
        } catch (ParserConfigurationException e) {
            throw new IllegalStateException("Cannot configure the XML parser", e);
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

    /** Checks that the repository lists exactly the features and OSGi bundles in the manifest. */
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
            throw new IOException("the repository lists " + named + ", but the manifest lists " + signed);
        }
    }
}
