package org.bowline.shell.server;

import org.bowline.spi.shell.TerminalSanitizer;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Modified;

/**
 * The text shown at the start of every session, taken from the group's {@code bowline.banner} setting. Changes do not
 * affect open sessions. Thread-safe.
 */
@Component(service = SessionBanner.class, configurationPid = "bowline.banner")
public final class SessionBanner {
    /** The configuration of the banner. */
    @interface Config {
        String text() default "";
    }

    private volatile String text = "";

    @Activate
    @Modified
    void change(Config config) {
        text = TerminalSanitizer.text(config.text());
    }

    /** Returns the banner text, or an empty string if none is set. */
    String text() {
        return text;
    }
}
