package org.bowline.itests.scale;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.jar.Manifest;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * A parsed Declarative Services component descriptor.
 *
 * @param type the implementation class
 * @param parameters the number of constructor parameters
 * @param pid the configuration PID
 * @param settled whether the component requires a configuration
 * @param activate the name of the activate method; empty for none
 * @param deactivate the name of the deactivate method; empty for none
 * @param offers the names of the services that it provides
 * @param needs the services that it references
 */
record ComponentDescriptor(
        Class<?> type,
        int parameters,
        String pid,
        boolean settled,
        String activate,
        String deactivate,
        List<String> offers,
        List<Need> needs) {

    /**
     * A service reference of a component.
     *
     * @param type the service name
     * @param many whether the reference has multiple cardinality
     * @param needed whether the reference is mandatory
     * @param dynamic whether the reference has the dynamic policy
     * @param parameter the index of the constructor parameter to inject; -1 for none
     * @param field the field to inject; empty for none
     * @param bind the bind method; empty for none
     * @param unbind the unbind method; empty for none
     */
    record Need(
            String type,
            boolean many,
            boolean needed,
            boolean dynamic,
            int parameter,
            String field,
            String bind,
            String unbind) {}

    /** Returns the components of all OSGi bundles on the class path. */
    static List<ComponentDescriptor> all(ClassLoader loader) throws IOException {
        List<ComponentDescriptor> all = new ArrayList<>();
        for (URL url : Collections.list(loader.getResources("META-INF/MANIFEST.MF"))) {
            try (InputStream in = url.openStream()) {
                String name = new Manifest(in).getMainAttributes().getValue("Bundle-SymbolicName");
                if (name == null || !name.startsWith("org.bowline.")) {
                    continue;
                }
            }
            String root = url.toString().replaceFirst("META-INF/MANIFEST\\.MF$", "");
            for (String file : files(url)) {
                all.add(read(loader, URI.create(root + file).toURL()));
            }
        }
        return all;
    }

    private static List<String> files(URL manifest) throws IOException {
        try (InputStream in = manifest.openStream()) {
            String list = new Manifest(in).getMainAttributes().getValue("Service-Component");
            return list == null ? List.of() : List.of(list.split("\\s*,\\s*"));
        }
    }

    private static ComponentDescriptor read(ClassLoader loader, URL file) throws IOException {
        try (InputStream in = file.openStream()) {
            Document document =
                    DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(in);
            Element component = document.getDocumentElement();
            String init = component.getAttribute("init");
            return new ComponentDescriptor(
                    loader.loadClass(
                            elements(component, "implementation").get(0).getAttribute("class")),
                    init.isEmpty() ? 0 : Integer.parseInt(init),
                    component.getAttribute("configuration-pid"),
                    component.getAttribute("configuration-policy").equals("require"),
                    component.getAttribute("activate"),
                    component.getAttribute("deactivate"),
                    elements(component, "provide").stream()
                            .map(provide -> provide.getAttribute("interface"))
                            .toList(),
                    elements(component, "reference").stream()
                            .map(ComponentDescriptor::need)
                            .toList());
        } catch (ParserConfigurationException | SAXException | ClassNotFoundException e) {
            throw new IOException(file + " cannot be read", e);
        }
    }

    private static Need need(Element reference) {
        String cardinality = reference.getAttribute("cardinality");
        String parameter = reference.getAttribute("parameter");
        return new Need(
                reference.getAttribute("interface"),
                cardinality.endsWith("n"),
                !cardinality.startsWith("0"),
                reference.getAttribute("policy").equals("dynamic"),
                parameter.isEmpty() ? -1 : Integer.parseInt(parameter),
                reference.getAttribute("field"),
                reference.getAttribute("bind"),
                reference.getAttribute("unbind"));
    }

    private static List<Element> elements(Element parent, String name) {
        NodeList found = parent.getElementsByTagName(name);
        return IntStream.range(0, found.getLength())
                .mapToObj(i -> (Element) found.item(i))
                .toList();
    }
}
