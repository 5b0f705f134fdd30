package org.bowline.settings.host;

import java.io.IOException;
import java.util.Map;
import java.util.function.Predicate;

/** Delivers settings to other modules and plug-ins. An abstraction of Configuration Admin. */
public interface Configurations {
    /** Publishes the configuration for a PID. Has no effect if the values are unchanged. */
    void put(String pid, Map<String, Object> values) throws IOException;

    /** Empties a configuration, so that defaults apply. Affects only configurations created by {@link #put}. */
    void clear(String pid) throws IOException;

    /** Deletes the configurations that were created by {@link #put} and have a matching PID. */
    void deleteIf(Predicate<String> pid) throws IOException;

    /**
     * Changes one value in a configuration that another module owns. Has no effect if the configuration does not exist.
     */
    void amend(String pid, String key, String value) throws IOException;
}
