package org.bowline.identity.host;

import java.io.IOException;
import java.util.HashMap;
import java.util.Hashtable;
import java.util.Map;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.service.cm.Configuration;
import org.osgi.service.cm.ConfigurationAdmin;

/** Hands each module its part of the operator's file, as the configuration of its PID. */
final class ConfigurationPublisher {
    private static final String TRANSPORT = "bowline.transport.";

    /** The configuration by PID. */
    final Map<String, Map<String, Object>> byPid = new HashMap<>();

    private final boolean withoutSsh;

    ConfigurationPublisher(HostConfig wanted, String shellSocket) {
        for (String transport : wanted.transports()) {
            byPid.put(TRANSPORT + transport, Map.of("port", wanted.ports().of(transport), "bind", wanted.bind()));
        }
        withoutSsh = !wanted.transports().contains(HostConfig.SSH);
        byPid.put("bowline.discovery", Map.of("enabled", wanted.discovery()));
        byPid.put("bowline.content", Map.of("quota.bytes", wanted.quota()));
        byPid.put(
                "bowline.settings",
                Map.of("apply", wanted.system().apply(), "root", wanted.system().root()));
        byPid.put(
                "bowline.registry",
                Map.of(
                        "port",
                        wanted.ports().registry(),
                        "bind",
                        wanted.bind(),
                        "apply",
                        wanted.system().apply(),
                        "root",
                        wanted.system().root()));
        byPid.put("bowline.shell", Map.of("socket", shellSocket));
        byPid.put("bowline.rest", rest(wanted));
    }

    private static Map<String, Object> rest(HostConfig wanted) {
        Map<String, Object> rest = new HashMap<>();
        rest.put("port", wanted.ports().ui());
        rest.put("bind", wanted.bind());
        rest.put("hostNames", wanted.hostNames().toArray(String[]::new));
        rest.put("adminName", wanted.admin().map(HostConfig.Admin::name).orElse(""));
        rest.put(
                "adminPasswordHash",
                wanted.admin().map(HostConfig.Admin::passwordHash).orElse(""));
        rest.put(
                "apiTokens",
                wanted.tokens().stream()
                        .map(token -> token.name() + " " + token.role() + " " + token.sha256())
                        .toArray(String[]::new));
        return rest;
    }

    /** Updates what differs, so that a warm start bounces no component. */
    void pushTo(ConfigurationAdmin admin) throws IOException {
        for (Map.Entry<String, Map<String, Object>> entry : byPid.entrySet()) {
            admin.getConfiguration(entry.getKey(), "?").updateIfDifferent(new Hashtable<>(entry.getValue()));
        }
        if (withoutSsh) { // it may have been offered before
            delete(admin, TRANSPORT + HostConfig.SSH);
        }
    }

    /** Asking for it by name would make it, which a full disk refuses. */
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
