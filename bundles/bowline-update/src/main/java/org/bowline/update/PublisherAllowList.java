package org.bowline.update;

import java.util.List;
import org.bowline.api.settings.SettingsForm;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/**
 * The setting {@code bowline.publishers}: which of the installed publisher keys the group still trusts. Releases are
 * verified again when it changes. Safe for use by any thread.
 */
@Component(
        service = {PublisherAllowList.class, SettingsForm.class},
        configurationPid = PublisherAllowList.PID)
public final class PublisherAllowList implements SettingsForm {
    static final String PID = "bowline.publishers";

    /** The setting's field. */
    @ObjectClassDefinition(
            id = PID,
            name = "Trusted publishers",
            description = "Leaves out publishers whose keys are installed on the hosts. It never adds one: that"
                    + " is for the operator of each host.")
    public @interface Config {
        @AttributeDefinition(
                name = "Keys",
                description = "Ids of the keys that still count, or their first 12 digits, as the page Updates"
                        + " shows them. None: all that are installed.")
        String[] keys() default {};
    }

    private volatile List<String> keys = List.of();

    @Override
    public String pid() {
        return PID;
    }

    @Override
    public Check check() {
        return Check.each("keys", key -> key.matches("[0-9a-f]{12,64}"), "the id of a key, in hex");
    }

    @Activate
    @Modified
    void change(Config config) {
        keys = List.of(config.keys());
    }

    /** Beginnings of their keys' ids; none: all. */
    List<String> keys() {
        return keys;
    }
}
