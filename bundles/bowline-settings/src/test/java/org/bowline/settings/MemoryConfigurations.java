package org.bowline.settings;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.bowline.settings.host.Configurations;

/** An in-memory replacement for one host's Configuration Admin. */
final class MemoryConfigurations implements Configurations {
    final Map<String, Map<String, Object>> byPid = new ConcurrentHashMap<>();
    volatile Optional<IOException> fault = Optional.empty(); // if set, every put throws this exception

    MemoryConfigurations() {
        byPid.put("org.ops4j.pax.logging", Map.of("log4j2.logger.bowline.level", "INFO"));
    }

    @Override
    public void put(String pid, Map<String, Object> values) throws IOException {
        if (fault.isPresent()) {
            throw fault.get();
        }
        byPid.put(pid, values);
    }

    @Override
    public void clear(String pid) {
        byPid.remove(pid);
    }

    @Override
    public void deleteIf(Predicate<String> pid) {
        byPid.keySet().removeIf(pid.and(name -> !name.equals("org.ops4j.pax.logging")));
    }

    @Override
    public void amend(String pid, String key, String value) {
        Map<String, Object> next = new HashMap<>(byPid.getOrDefault(pid, Map.of()));
        next.put(key, value);
        byPid.put(pid, next);
    }
}
