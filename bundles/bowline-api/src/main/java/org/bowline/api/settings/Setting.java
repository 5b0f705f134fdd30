package org.bowline.api.settings;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.identity.HostId;

/**
 * A setting: its form, its values, and its state on each host.
 *
 * @param pid the id of the setting, and of the OSGi configuration that delivers it to other modules
 * @param name the display name
 * @param help a description of the setting
 * @param scope whether the setting is shared or host-local
 * @param fields the form's fields, in display order
 * @param values the values by field id, with defaults for fields that are not set
 * @param revision increases with every change; 0 if the setting has never been changed
 * @param cannotChange why the setting cannot be changed on this host; empty if it can
 * @param hosts the state of the setting on each host that it applies to
 */
public record Setting(
        String pid,
        String name,
        String help,
        Scope scope,
        List<Field> fields,
        Map<String, List<String>> values,
        long revision,
        Optional<Reason> cannotChange,
        List<HostStatus> hosts) {
    public Setting {
        fields = List.copyOf(fields);
        values = Collections.unmodifiableMap(new LinkedHashMap<>(values)); // in the fields' order
        hosts = List.copyOf(hosts);
    }

    /** Whether a setting is shared or host-local. */
    public enum Scope {
        /** Shared by all hosts in the group. */
        @JsonProperty("site")
        GROUP,
        /** Local to this host. */
        @JsonProperty("host")
        HOST
    }

    /** The value type of a field. */
    public enum Type {
        /** Any text. */
        @JsonProperty("text")
        TEXT,
        /** An integer. */
        @JsonProperty("number")
        NUMBER,
        /** Text that is always masked after it has been entered. */
        @JsonProperty("secret")
        SECRET
    }

    /**
     * One field of the form.
     *
     * @param id the field id
     * @param name the display name
     * @param help a description of the field and its effect
     * @param many whether the field accepts multiple values
     * @param options the allowed values; empty if any value is allowed
     * @param min the minimum value of a number, or the minimum length of a string
     * @param max the maximum value of a number, or the maximum length of a string
     * @param defaults the values that apply while the field is not set
     * @param fixed why the field is read-only and where to change it; empty if it is editable
     */
    public record Field(
            String id,
            String name,
            String help,
            Type type,
            boolean many,
            List<Choice> options,
            Optional<Long> min,
            Optional<Long> max,
            List<String> defaults,
            Optional<String> fixed) {
        public Field {
            options = List.copyOf(options);
            defaults = List.copyOf(defaults);
        }
    }

    /**
     * One of the allowed values of a field.
     *
     * @param value the stored value
     * @param name the display name
     */
    public record Choice(String value, String name) {}

    /**
     * The state of the setting on one host.
     *
     * @param host the host id
     * @param name the host name
     * @param reason why the setting is not applied; empty if it is
     * @param fix the suggested fix; empty if no action is needed
     */
    public record HostStatus(HostId host, String name, State state, String reason, String fix) {}

    /** Whether a host has applied a setting. */
    public enum State {
        /** The host has applied the setting. */
        @JsonProperty("applied")
        APPLIED,
        /** The host has stored the setting, but is unable or not permitted to apply it to the operating system. */
        @JsonProperty("kept")
        KEPT,
        /** The host has not received the setting yet, or is unreachable. It will apply the setting automatically. */
        @JsonProperty("pending")
        PENDING,
        /** The host failed to apply the setting, and keeps retrying. */
        @JsonProperty("failed")
        FAILED
    }
}
