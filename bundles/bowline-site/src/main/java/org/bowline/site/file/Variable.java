package org.bowline.site.file;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.api.DisplayName;
import org.bowline.api.identity.IpLiteral;
import org.bowline.api.settings.Settings;
import org.bowline.base.net.UrlPasswords;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.StringNode;

/**
 * A value that differs between sites, and is asked at the site.
 *
 * @param description shown to the person who enters the value; may be empty
 * @param defaultValue used unless the site has another value
 * @param example used only to check the file before a site has given a value
 */
public record Variable(
        String name, String description, Type type, Optional<String> defaultValue, Optional<String> example) {
    private static final int MAX_LENGTH = 1000; // characters
    private static final int MAX_SECRET_LENGTH = 16 << 10; // characters; enough for a key in PEM format

    /** The kinds of value. */
    public enum Type {
        @JsonProperty("text")
        TEXT("text of one line", "example"),
        @JsonProperty("number")
        NUMBER("a whole number", "1"),
        @JsonProperty("boolean")
        BOOLEAN("true or false", "false"),
        @JsonProperty("address")
        ADDRESS("an IP address", "192.0.2.100"),
        /** The name of a linked host. */
        @JsonProperty("host")
        HOST("the name of a host", "example-host"),
        /** Never shown, and stored only by the application or the setting that uses it. */
        @JsonProperty("secret")
        SECRET("a secret that is not empty", "exampleOfASecretValue0123456789a");

        private final String expected;
        private final String example;

        Type(String expected, String example) {
            this.expected = expected;
            this.example = example;
        }
    }

    /** Reads an entry of the section {@code variables}. */
    static Variable read(String name, JsonNode entry) {
        String pointer = Pointers.child("/variables", name);
        String typeName = entry.path("type").asString("text");
        Type type = Stream.of(Type.values())
                .filter(one -> one.name().equalsIgnoreCase(typeName))
                .findFirst()
                .orElseThrow(() -> new SiteFileException(pointer + "/type", "this type of variable is unknown"));
        Variable variable = new Variable(
                name, entry.path("description").asString(""), type, text(entry, "default"), text(entry, "example"));
        if (variable.isSecret() && variable.defaultValue.isPresent()) {
            throw new SiteFileException(pointer + "/default", "a secret must not be in the file");
        }
        for (String key : List.of("default", "example")) {
            Optional<String> problem = text(entry, key).flatMap(variable::problem);
            if (problem.isPresent()) {
                throw new SiteFileException(pointer + "/" + key, problem.get());
            }
        }
        return variable;
    }

    private static Optional<String> text(JsonNode entry, String key) {
        return Optional.ofNullable(entry.get(key)).map(value -> value.asString(""));
    }

    public boolean isSecret() {
        return type == Type.SECRET;
    }

    /** Returns why a value is invalid, without quoting it. Only a variable whose default is empty can be empty. */
    public Optional<String> problem(String value) {
        if (!isSecret()
                && value.length() <= MAX_LENGTH
                && !UrlPasswords.find(value).isEmpty()) {
            return Optional.of(name + " must not contain a password, because plans and receipts show its value."
                    + " The site file has to give it the type secret");
        }
        boolean valid = switch (type) {
            case TEXT, HOST -> isOptionalAndEmpty(value) || DisplayName.isValid(value, MAX_LENGTH);
            case NUMBER -> value.matches("-?\\d{1,18}");
            case BOOLEAN -> value.matches("true|false");
            case ADDRESS -> isOptionalAndEmpty(value) || IpLiteral.parse(value).isPresent();
            case SECRET -> !value.isEmpty() && value.length() <= MAX_SECRET_LENGTH && !value.equals(Settings.MASK);
        };
        return valid ? Optional.empty() : Optional.of(name + " must be " + type.expected);
    }

    private boolean isOptionalAndEmpty(String value) {
        return value.isEmpty() && defaultValue.equals(Optional.of(""));
    }

    /** Returns a valid value with which the file can be checked. */
    public String sample() {
        return example.or(() -> defaultValue).orElse(type == Type.HOST ? type.example + "-" + name : type.example);
    }

    /** Converts a valid value. */
    JsonNode toJson(String value) {
        return switch (type) {
            case NUMBER -> LongNode.valueOf(Long.parseLong(value));
            case BOOLEAN -> BooleanNode.valueOf(Boolean.parseBoolean(value));
            default -> StringNode.valueOf(value);
        };
    }
}
