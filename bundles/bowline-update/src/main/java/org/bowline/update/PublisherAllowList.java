package org.bowline.update;

import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Modified;

/**
 * The setting {@code bowline.publishers}: which of the installed publisher keys the group still trusts. Releases are
 * verified again when it changes. Safe for use by any thread.
 */
@Component(service = PublisherAllowList.class, configurationPid = "bowline.publishers")
public final class PublisherAllowList {
    /** The setting's field. */
    public @interface Config {
        String[] keys() default {};
    }

    private volatile List<String> keys = List.of();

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
