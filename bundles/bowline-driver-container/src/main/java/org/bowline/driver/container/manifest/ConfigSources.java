package org.bowline.driver.container.manifest;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The ConfigMaps and Secrets of one manifest. */
final class ConfigSources {
    private static final Pattern KEY = Pattern.compile("(?!\\.\\.?$)[\\w.-]{1,253}");

    private final Map<String, SortedMap<String, byte[]>> byKindAndName = new HashMap<>();

    /** @param kind {@code ConfigMap} or {@code Secret} */
    void add(String kind, String name, ManifestField object) {
        boolean secret = kind.equals("Secret");
        object.accept("immutable", "type");
        if (secret) {
            object.get("kind")
                    .warn("Secret hides nothing here: every host has the manifest, and every user may download it");
        }
        SortedMap<String, byte[]> values = new TreeMap<>();
        keys(object.get(secret ? "data" : "binaryData")).forEach((key, value) -> values.put(key, base64(value)));
        keys(object.get(secret ? "stringData" : "data"))
                .forEach((key, value) -> values.put(key, value.text("").getBytes(StandardCharsets.UTF_8)));
        byKindAndName.put(kind + " " + name, values);
    }

    private static Map<String, ManifestField> keys(ManifestField data) {
        Map<String, ManifestField> all = data.map();
        all.values().stream()
                .filter(value -> !KEY.matcher(value.name()).matches())
                .forEach(value -> value.refuse("cannot be a key: use letters, digits, -, _ and ."));
        return all;
    }

    private static byte[] base64(ManifestField value) {
        try {
            return Base64.getDecoder().decode(value.text("").replaceAll("\\s", ""));
        } catch (IllegalArgumentException e) {
            value.refuse("has to be base64");
            return new byte[0];
        }
    }

    /**
     * All values of the object that a reference names.
     *
     * @param name the field of the reference that names it
     */
    SortedMap<String, byte[]> all(String kind, ManifestField reference, String name) {
        ManifestField field = reference.get(name);
        SortedMap<String, byte[]> values =
                byKindAndName.get(kind + " " + field.text(ManifestReader.SUBDOMAIN, ManifestReader.NAME_RULE));
        if (!reference.get("optional").flag(false) && values == null) {
            field.refuse(field.text("") + " is no " + kind + " of this manifest");
        }
        return values == null ? new TreeMap<>() : values;
    }

    /** The value that a field names by its key; empty if the reference is optional and there is none. */
    Optional<byte[]> value(String kind, ManifestField reference, String name, ManifestField key) {
        byte[] value = all(kind, reference, name).get(key.text(KEY, "a key"));
        String object = kind + " " + reference.get(name).text("");
        if (value == null
                && byKindAndName.containsKey(object)
                && !reference.get("optional").flag(false)) {
            key.refuse(key.text("") + " is not in the " + object);
        }
        return Optional.ofNullable(value);
    }
}
