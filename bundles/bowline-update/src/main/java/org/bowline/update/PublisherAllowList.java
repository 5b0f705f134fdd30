package org.bowline.update;

import java.util.List;
import org.bowline.base.trust.TrustRule;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Modified;

/**
 * The keys in the {@code bowline.publishers} setting, whose form belongs to the settings module. Releases are verified
 * again whenever they change. Thread-safe.
 *
 * <p>The list is empty from the agent's start until the settings are applied. Waiting for them would keep an update
 * from repairing a broken settings module.
 */
@Component(service = PublisherAllowList.class, configurationPid = TrustRule.SETTING)
public final class PublisherAllowList {
    @interface Config {
        String[] keys() default {};
    }

    private volatile List<String> keys = List.of();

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
