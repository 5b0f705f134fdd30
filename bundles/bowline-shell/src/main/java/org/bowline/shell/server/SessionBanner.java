package org.bowline.shell.server;

import org.bowline.spi.shell.TerminalSanitizer;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Modified;

/**
 * What everybody reads who opens a session: the group's setting {@code bowline.banner}. Sessions that are open go on
 * when it changes. Safe for use by any thread.
 */
@Component(service = SessionBanner.class, configurationPid = "bowline.banner")
public final class SessionBanner {
    /** The setting's field. */
    @interface Config {
        String text() default "";
    }

    private volatile String text = "";

    @Activate
    @Modified
    void change(Config config) {
        text = TerminalSanitizer.text(config.text());
    }

    /** Empty if there is none. */
    String text() {
        return text;
    }
}
