package org.bowline.settings.host;

import java.io.IOException;
import java.util.Dictionary;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.service.cm.Configuration;
import org.osgi.service.cm.Configuration.ConfigurationAttribute;
import org.osgi.service.cm.ConfigurationAdmin;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Publishes configurations through OSGi Configuration Admin. */
@Component
public final class AdminConfigurations implements Configurations {
    /** The property that marks a configuration as created by this module. */
    private static final String MARK = "bowline.setting";

    private final ConfigurationAdmin admin;

    @Activate
    public AdminConfigurations(@Reference ConfigurationAdmin admin) {
        this.admin = admin;
    }

    @Override
    public void put(String pid, Map<String, Object> values) throws IOException {
        Dictionary<String, Object> properties = new Hashtable<>(values);
        properties.put(MARK, "true");
        admin.getConfiguration(pid, "?").updateIfDifferent(properties);
    }

    /**
     * Empties the configuration rather than deleting it, because deleting it would restart components that support live
     * updates.
     */
    @Override
    public void clear(String pid) throws IOException {
        if (!list("(&(service.pid=" + pid + ")(" + MARK + "=*))").isEmpty()) {
            put(pid, Map.of());
        }
    }

    @Override
    public void deleteIf(Predicate<String> pid) throws IOException {
        for (Configuration configuration : list("(" + MARK + "=*)")) {
            if (pid.test(configuration.getPid())) {
                configuration.delete();
            }
        }
    }

    @Override
    public void amend(String pid, String key, String value) throws IOException {
        if (!list("(service.pid=" + pid + ")").isEmpty()) {
            Configuration found = admin.getConfiguration(pid, "?"); // listConfigurations may return a copy
            Dictionary<String, Object> properties = found.getProperties();
            properties.put(key, value);
            // Felix File Install marks a configuration read-only if the agent cannot write its file
            found.removeAttributes(ConfigurationAttribute.READ_ONLY);
            found.updateIfDifferent(properties);
        }
    }

    /** Avoids {@code getConfiguration}, which would create a missing configuration. */
    private List<Configuration> list(String filter) throws IOException {
        try {
            Configuration[] found = admin.listConfigurations(filter);
            return found == null ? List.of() : List.of(found);
        } catch (InvalidSyntaxException e) {
            throw new IllegalArgumentException(filter, e);
        }
    }
}
