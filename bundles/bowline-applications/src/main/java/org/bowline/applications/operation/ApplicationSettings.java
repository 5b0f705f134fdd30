package org.bowline.applications.operation;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.bowline.api.RefusedException;
import org.bowline.api.settings.Settings;
import org.bowline.api.settings.SettingsForm;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/** The shared setting {@code bowline.applications}. Thread-safe. */
@Component(
        service = {ApplicationSettings.class, SettingsForm.class},
        configurationPid = ApplicationSettings.PID)
public final class ApplicationSettings implements SettingsForm {
    public static final String PID = "bowline.applications";

    /** The fields of the setting. */
    @ObjectClassDefinition(
            id = PID,
            name = "Applications",
            description = "How many old versions of an application are kept.")
    public @interface Config {

        @AttributeDefinition(
                name = "Previous versions to keep",
                description = "The packages of older versions are removed from the content, so you can no longer roll"
                        + " back to them.",
                min = "1",
                max = "20")
        int keepVersions() default 3;
    }

    @Override
    public String pid() {
        return PID;
    }

    /**
     * The current values. They are read from the group's state, because Configuration Admin may briefly supply the
     * defaults, which would remove a version too early.
     */
    public record Policy(int keepVersions) {
        public static Policy read(Settings settings) throws RefusedException {
            Map<String, List<String>> values = settings.effective(PID);
            return new Policy(Integer.parseInt(
                    Objects.requireNonNull(values.get("keepVersions")).get(0)));
        }
    }
}
