package org.bowline.rest.auth;

import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Modified;

/**
 * The banner on the sign-in page, from the group setting {@code bowline.banner}. Changing it does not restart any other
 * component. Thread-safe.
 */
@Component(service = SignInBanner.class, configurationPid = "bowline.banner")
public final class SignInBanner {
    /** The configuration of the banner. */
    @interface Config {
        String text() default "";
    }

    private volatile String text = "";

    @Activate
    @Modified
    void change(Config config) {
        text = config.text();
    }

    /** Returns the banner text, or an empty string if there is none. */
    String text() {
        return text;
    }
}
