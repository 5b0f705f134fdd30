package org.bowline.settings.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.Dictionary;
import java.util.HashMap;
import java.util.Hashtable;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.osgi.service.cm.Configuration;
import org.osgi.service.cm.ConfigurationAdmin;
import org.osgi.service.cm.ReadOnlyConfigurationException;

class AdminConfigurationsTest {
    private boolean locked = true;
    private Map<String, Object> values = new HashMap<>(Map.of("level", "INFO", "other", "x"));

    @Test
    void amendsAConfigurationThatWasLoadedFromAReadOnlyFile() throws Exception {
        AdminConfigurations configurations = new AdminConfigurations(admin());

        configurations.amend("some.pid", "level", "DEBUG");

        assertThat(values).containsEntry("level", "DEBUG").containsEntry("other", "x");
    }

    private ConfigurationAdmin admin() {
        Configuration[] found = {fake(Configuration.class, this::configuration)};
        return fake(ConfigurationAdmin.class, (method, args) -> method.equals("getConfiguration") ? found[0] : found);
    }

    private Object configuration(String method, Object[] args) {
        switch (method) {
            case "removeAttributes" -> locked = false;
            case "updateIfDifferent" -> update((Dictionary<?, ?>) args[0]);
            default -> {
                return new Hashtable<>(values);
            }
        }
        return method.equals("updateIfDifferent") ? true : null;
    }

    private void update(Dictionary<?, ?> next) {
        if (locked) {
            throw new ReadOnlyConfigurationException("it is read-only");
        }
        values = new HashMap<>();
        next.keys().asIterator().forEachRemaining(key -> values.put("" + key, next.get(key)));
    }

    private interface Handler {
        Object to(String method, Object[] args);
    }

    private static <T> T fake(Class<T> type, Handler handler) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (self, method, args) -> handler.to(method.getName(), args)));
    }
}
