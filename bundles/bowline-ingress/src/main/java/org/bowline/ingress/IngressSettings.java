package org.bowline.ingress;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.bowline.api.RefusedException;
import org.bowline.api.settings.Settings;
import org.bowline.api.settings.SettingsForm;
import org.bowline.driver.kubernetes.api.Traefik;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/** The shared setting {@code bowline.ingress}. Thread-safe. */
@Component
public final class IngressSettings implements SettingsForm {
    static final String PID = "bowline.ingress";

    private static final Pattern NAME = Pattern.compile(
            "(?!.*\\.\\d+$)([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)(\\.[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)+");

    /** The fields of the setting. */
    @ObjectClassDefinition(
            id = PID,
            name = "Ingress",
            description = "How applications are reached by name, and with HTTPS.")
    public @interface Config {
        @AttributeDefinition(
                name = "Serve Ingresses",
                description = "Runs Traefik on the ports 80 and 443 while an application has an Ingress.")
        boolean enabled() default true;

        @AttributeDefinition(
                name = "Domain",
                max = "100",
                description =
                        "The site issues certificates only for the names in this domain. After a change, users must trust"
                                + " a new CA, and the applications need new names.")
        String domain() default "site.internal";

        @AttributeDefinition(
                name = "Answer DNS queries",
                description = "Makes the virtual IP a name server for the domain, and for nothing else.")
        boolean dns() default false;

        @AttributeDefinition(
                name = "Name to serve at the address",
                required = false,
                max = "253",
                description =
                        "The application that opens without DNS. By default, it is the one with the oldest Ingress.")
        String defaultHost() default "";
    }

    /**
     * The current values. They are read from the group's state, because Configuration Admin may briefly supply the
     * defaults.
     */
    record Values(boolean enabled, String domain, boolean dns, String defaultHost) {
        static Values read(Settings settings) throws RefusedException {
            Map<String, List<String>> values = settings.effective(PID);
            Function<String, String> text = field -> String.join("", values.getOrDefault(field, List.of()));
            return new Values(
                    text.apply("enabled").equals("true"),
                    text.apply("domain"),
                    text.apply("dns").equals("true"),
                    text.apply("defaultHost"));
        }

        /** Returns whether a host name, which may start with {@code *.}, is in the domain. */
        boolean covers(String host) {
            return Traefik.isInDomain(host, domain);
        }
    }

    @Override
    public String pid() {
        return PID;
    }

    @Override
    public Check check() {
        return Check.each(
                        "domain",
                        name -> NAME.matcher(name).matches() && !("." + name).endsWith(".cluster.local"),
                        "a domain of at least two lower-case parts outside cluster.local, such as plant.internal")
                .and(Check.each(
                        "defaultHost",
                        name -> name.isEmpty() || NAME.matcher(name).matches(),
                        "a lower-case host name"));
    }
}
