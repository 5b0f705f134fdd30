package org.bowline.monitoring.alert;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import org.bowline.api.settings.SettingsForm;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.AttributeType;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/** The settings form for {@link Alerts}. */
@Component
public final class AlertsForm implements SettingsForm {
    static final String PID = "bowline.alerts";

    @ObjectClassDefinition(
            id = PID,
            name = "Alerts",
            description = "Sends alerts about outages, unreachable or unhealthy hosts, failed syncs and rollouts, and"
                    + " the loss of the leader. Send a test alert from the Diagnostics page.")
    @interface Config {
        @AttributeDefinition(
                name = "Webhook",
                description = "The URL to post JSON to. All users can see it, so use {token} in place of a secret.",
                max = "200")
        String webhook() default "";

        @AttributeDefinition(
                name = "Token",
                description = "Replaces {token} in the URL. Without that placeholder, it is sent as a bearer token.",
                type = AttributeType.PASSWORD,
                max = "200")
        String token() default "";

        @AttributeDefinition(
                name = "Command",
                description = "The path of a program that receives the JSON. It runs only on hosts that Bowline"
                        + " manages (bowline manage-host or system.apply).",
                max = "200")
        String command() default "";

        @AttributeDefinition(
                name = "Delay in seconds",
                description = "How long a problem must persist, or stay resolved, before a notification is sent.",
                min = "1",
                max = "3600")
        int delaySeconds() default 60;
    }

    @Override
    public String pid() {
        return PID;
    }

    @Override
    public Check check() {
        return Check.each("webhook", AlertsForm::isWebhook, "an http or https URL without credentials")
                .and(Check.each(
                        "command",
                        path -> path.matches("(/(?!\\.\\.?(/|$))[^/]+)+"),
                        "the absolute path of a program"));
    }

    /**
     * Whether the text is an HTTP or HTTPS URL without credentials. The <code>{token}</code> placeholder is allowed in
     * its path and query.
     */
    private static boolean isWebhook(String text) {
        try {
            URI uri =
                    new URI(text.replace("{token}", "%20")); // %20 is invalid in a host name, ruling out a token there
            return List.of("http", "https").contains(String.valueOf(uri.getScheme()))
                    && uri.getHost() != null
                    && uri.getUserInfo() == null
                    && uri.getPort() <= 65535;
        } catch (URISyntaxException e) {
            return false;
        }
    }
}
