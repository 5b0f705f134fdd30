package org.bowline.identity.host;

import java.io.IOException;
import java.util.HashMap;
import java.util.Hashtable;
import java.util.Map;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.service.cm.Configuration;
import org.osgi.service.cm.ConfigurationAdmin;

/** Publishes each module's part of {@code bowline.yaml} to Configuration Admin. */
final class ConfigurationPublisher {
    private static final String TRANSPORT = "bowline.transport.";

    /** The configurations, keyed by PID. */
    final Map<String, Map<String, Object>> byPid = new HashMap<>();

    private final boolean withoutSsh;

    ConfigurationPublisher(HostConfig config, String shellSocket) {
        for (String transport : config.transports()) {
            byPid.put(TRANSPORT + transport, Map.of("port", config.ports().of(transport), "bind", config.bind()));
        }
        withoutSsh = !config.transports().contains(HostConfig.SSH);
        byPid.put("bowline.discovery", Map.of("enabled", config.discovery()));
        byPid.put("bowline.content", Map.of("quota.bytes", config.quota()));
        byPid.put(
                "bowline.settings",
                Map.of("apply", config.system().apply(), "root", config.system().root()));
        byPid.put(
                "bowline.registry",
                Map.of(
                        "port",
                        config.ports().registry(),
                        "bind",
                        config.bind(),
                        "apply",
                        config.system().apply(),
                        "root",
                        config.system().root()));
        byPid.put("bowline.shell", Map.of("socket", shellSocket));
        byPid.put("bowline.rest", rest(config));
    }

    private static Map<String, Object> rest(HostConfig config) {
        Map<String, Object> rest = new HashMap<>();
        rest.put("port", config.ports().ui());
        rest.put("bind", config.bind());
        rest.put("hostNames", config.hostNames().toArray(String[]::new));
        rest.put("adminName", config.admin().map(HostConfig.Admin::name).orElse(""));
        rest.put(
                "adminPasswordHash",
                config.admin().map(HostConfig.Admin::passwordHash).orElse(""));
        rest.put(
                "apiTokens",
                config.tokens().stream()
                        .map(token -> token.name() + " " + token.role() + " " + token.sha256())
                        .toArray(String[]::new));
        return rest;
    }

    /** Updates only configurations that have changed, so that no component restarts unnecessarily. */
    void pushTo(ConfigurationAdmin admin) throws IOException {
        for (Map.Entry<String, Map<String, Object>> entry : byPid.entrySet()) {
            admin.getConfiguration(entry.getKey(), "?").updateIfDifferent(new Hashtable<>(entry.getValue()));
        }
        if (withoutSsh) { // SSH may have been enabled previously
            delete(admin, TRANSPORT + HostConfig.SSH);
        }
    }

    /** Avoids {@code getConfiguration}, which would create the configuration and can fail on a full disk. */
    private static void delete(ConfigurationAdmin admin, String pid) throws IOException {
        try {
            Configuration[] found = admin.listConfigurations("(service.pid=" + pid + ")");
            if (found != null) {
                found[0].delete();
            }
        } catch (InvalidSyntaxException e) {
            throw new IllegalArgumentException("PID " + pid, e);
        }
    }
}
