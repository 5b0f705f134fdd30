package org.bowline.settings.form;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.bowline.api.settings.Setting;
import org.bowline.api.settings.Setting.Choice;
import org.bowline.api.settings.Setting.Field;
import org.bowline.api.settings.Setting.Scope;
import org.bowline.api.settings.SettingsForm;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

/**
 * Reads the XML that bnd generates from an {@code @ObjectClassDefinition}. Karaf's MetaTypeService is not used, because
 * it does not expose the limits of a field, and is not available in unit tests.
 */
final class MetatypeReader {
    private static final List<Choice> BOOLEAN = List.of(new Choice("true", "Yes"), new Choice("false", "No"));

    private MetatypeReader() {}

    /** @throws IOException if the definition is missing from the service's OSGi bundle, or is not supported */
    static Form read(SettingsForm service) throws IOException {
        String pid = service.pid();
        if (!pid.matches("[\\w.-]{1,64}")) {
            throw new IOException("a PID must consist of up to 64 letters, digits, dots, hyphens and underscores");
        }
        try (InputStream in = service.getClass().getResourceAsStream("/OSGI-INF/metatype/" + pid + ".xml")) {
            if (in == null) {
                throw new IOException("its OSGi bundle has no @ObjectClassDefinition with the id " + pid);
            }
            Element form = children(document(in), "OCD").get(0);
            Map<String, String> fixed = pid.equals(BuiltInForms.ThisHost.PID) ? BuiltInForms.FIXED : Map.of();
            List<Field> fields = new ArrayList<>();
            for (Element element : children(form, "AD")) {
                Field field = field(element, Optional.ofNullable(fixed.get(element.getAttribute("id"))));
                if (field.type() == Setting.Type.SECRET && (field.many() || service.scope() == Scope.HOST)) {
                    throw new IOException("the secret " + field.id() + " must be a single value in a shared setting");
                }
                fields.add(field);
            }
            return new Form(
                    pid,
                    service.scope(),
                    form.getAttribute("name"),
                    form.getAttribute("description"),
                    fields,
                    service.check());
        }
    }

    private static Element document(InputStream in) throws IOException {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newInstance();
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            return factory.newDocumentBuilder().parse(in).getDocumentElement();
        } catch (SAXException e) {
            throw new IOException("invalid Metatype XML", e);
        } catch (ParserConfigurationException e) {
            throw new IllegalStateException("no XML parser is available", e);
        }
    }

    private static Field field(Element field, Optional<String> fixed) throws IOException {
        String type = field.getAttribute("type");
        boolean integer = type.equals("Integer");
        List<Choice> options = children(field, "Option").stream()
                .map(option -> new Choice(option.getAttribute("value"), option.getAttribute("label")))
                .toList();
        return new Field(
                field.getAttribute("id"),
                field.getAttribute("name"),
                field.getAttribute("description"),
                type(type),
                !List.of("", "0").contains(field.getAttribute("cardinality")),
                type.equals("Boolean") ? BOOLEAN : options,
                number(field.getAttribute("min"))
                        .or(() -> integer ? Optional.of((long) Integer.MIN_VALUE) : Optional.empty()),
                number(field.getAttribute("max"))
                        .or(() -> integer ? Optional.of((long) Integer.MAX_VALUE) : Optional.empty()),
                defaults(field.getAttribute("default")),
                fixed);
    }

    private static Setting.Type type(String metatype) throws IOException {
        return switch (metatype) {
            case "Password" -> Setting.Type.SECRET;
            case "Integer", "Long" -> Setting.Type.NUMBER;
            case "String", "Boolean" -> Setting.Type.TEXT;
            default -> throw new IOException("fields of type " + metatype + " are not supported");
        };
    }

    /** Metatype separates values with commas and uses the backslash as its escape character. */
    private static List<String> defaults(String text) {
        return Pattern.compile("(?:\\\\.|[^,\\\\])++", Pattern.DOTALL)
                .matcher(text)
                .results()
                .map(value -> value.group().replaceAll("(?s)\\\\(.)", "$1"))
                .toList();
    }

    private static Optional<Long> number(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(Long.valueOf(text));
    }

    private static List<Element> children(Element element, String name) {
        List<Element> children = new ArrayList<>();
        for (Node node = element.getFirstChild(); node != null; node = node.getNextSibling()) {
            if (node instanceof Element child && child.getTagName().equals(name)) {
                children.add(child);
            }
        }
        return children;
    }
}
