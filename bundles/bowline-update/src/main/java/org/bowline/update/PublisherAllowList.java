package org.bowline.update;

import java.util.List;
import org.bowline.api.settings.SettingsForm;
import org.bowline.base.trust.TrustRule;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/**
 * The {@code bowline.publishers} setting, which restricts which of the installed publisher keys the group trusts, and
 * can forbid unsigned code. Releases are verified again whenever the setting changes. Thread-safe.
 */
@Component(
        service = {PublisherAllowList.class, SettingsForm.class},
        configurationPid = PublisherAllowList.PID)
public final class PublisherAllowList implements SettingsForm {
    static final String PID = TrustRule.SETTING;

    /** The fields of the setting. */
    @ObjectClassDefinition(
            id = PID,
            name = "Trusted publishers",
            description = "Restricts which of the installed publisher keys are trusted. This setting cannot add a"
                    + " key; keys must be installed on each host.")
    public @interface Config {
        @AttributeDefinition(
                name = "Keys",
                description = "The IDs of the trusted keys, or their first 12 digits, as printed by bowline show."
                        + " Leave empty to trust all installed keys.")
        String[] keys() default {};

        @AttributeDefinition(
                name = "Require a signature",
                description = "Refuses Kubernetes bundles, providers and applications that no trusted publisher has"
                        + " signed. What is already running is not stopped. Releases always need a signature.")
        boolean requireSignature() default false;
    }

    private volatile List<String> keys = List.of();

    @Override
    public String pid() {
        return PID;
    }

    @Override
    public Check check() {
        return Check.each("keys", key -> key.matches("[0-9a-f]{12,64}"), "a hexadecimal key ID");
    }

    @Activate
    @Modified
    void change(Config config) {
        keys = List.of(config.keys());
    }

    /** Returns the ID prefixes of the trusted keys. An empty list means that all installed keys are trusted. */
    List<String> keys() {
        return keys;
    }
}
