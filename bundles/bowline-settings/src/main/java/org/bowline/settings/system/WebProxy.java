package org.bowline.settings.system;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import org.bowline.settings.form.FormValues;

/** Configures the proxy for login shells and apt. */
record WebProxy(SystemRoot root) implements SystemDriver {
    static final String PROFILE = "/etc/profile.d/bowline-proxy.sh";
    static final String APT = "/etc/apt/apt.conf.d/90bowline-proxy";

    private static final String SELF = "localhost,127.0.0.1,::1";

    @Override
    public void apply(FormValues values, boolean force) throws IOException {
        StringBuilder profile = new StringBuilder();
        StringBuilder apt = new StringBuilder();
        for (String scheme : List.of("http", "https")) {
            if (!values.one(scheme).isEmpty()) {
                String url = url(values, scheme);
                profile.append(exported(scheme + "_proxy", url));
                apt.append("Acquire::%s::Proxy \"%s\";\n".formatted(scheme, url));
            }
        }
        if (profile.length() > 0) {
            List<String> exceptions = values.all("exceptions");
            if (!exceptions.isEmpty()) { // otherwise keep the host's own no_proxy
                String hosts = String.join(",", exceptions) + "," + SELF;
                profile.append(exported("no_proxy", hosts));
            }
            for (String host : exceptions) {
                if (host.matches("[A-Za-z0-9.-]+") && !host.startsWith(".")) {
                    apt.append("Acquire::http::Proxy::%s \"DIRECT\";\n".formatted(host));
                    apt.append("Acquire::https::Proxy::%s \"DIRECT\";\n".formatted(host));
                }
            }
        }
        root.write(PROFILE, profile.toString());
        root.write(APT, apt.toString());
    }

    /** Exports the variable in both lower and upper case, because different programs read different forms. */
    private static String exported(String name, String value) {
        return "export %s='%s' %s='%s'\n".formatted(name, value, name.toUpperCase(Locale.ROOT), value);
    }

    private static String url(FormValues values, String scheme) {
        String url = values.one(scheme);
        String user = values.one("user");
        if (user.isEmpty()) {
            return url;
        }
        String password = values.one("password");
        String account = encoded(user) + (password.isEmpty() ? "" : ":" + encoded(password));
        return url.replaceFirst("://", "://" + account + "@");
    }

    /** Percent-encodes every character that is special to a shell, apt or a URL. */
    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("*", "%2A");
    }
}
