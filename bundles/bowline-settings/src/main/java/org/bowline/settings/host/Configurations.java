package org.bowline.settings.host;

import java.io.IOException;
import java.util.Map;
import java.util.function.Predicate;

/** Where other modules and plug-ins get settings from: Configuration Admin. */
public interface Configurations {
    /** Hands that out as the configuration of that PID; no effect if it is that already. */
    void put(String pid, Map<String, Object> values) throws IOException;

    /** Empties the configuration of that PID, so that defaults count; no effect unless {@link #put} has made it. */
    void clear(String pid) throws IOException;

    /** Deletes each configuration that {@link #put} has made, if its PID matches. */
    void deleteIf(Predicate<String> pid) throws IOException;

    /** Changes one value of a configuration that somebody else owns; no effect if there is none. */
    void amend(String pid, String key, String value) throws IOException;
}
