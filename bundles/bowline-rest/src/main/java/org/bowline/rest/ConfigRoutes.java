package org.bowline.rest;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.settings.Setting;
import org.bowline.api.settings.SettingChange;
import org.bowline.api.settings.Settings;
import org.bowline.api.settings.StaleSettingException;
import org.bowline.rest.http.Problem;
import org.bowline.spi.rest.EventSource;
import org.bowline.spi.rest.EventTopic;
import org.bowline.spi.rest.Exchange;
import org.bowline.spi.rest.ItemList;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import tools.jackson.databind.JsonNode;

/**
 * Serves {@code /api/v1/config}: the group's settings, this host's settings, and the change journal. A request that
 * changes a setting must send the expected revision in {@code If-Match}.
 */
@Component
@RoutePaths("/config")
public final class ConfigRoutes implements Routes, EventSource {
    private record ChangeRequest(Map<String, JsonNode> values) {
        @Override
        public String toString() {
            return "requested values"; // omits the values, which may be secrets
        }
    }

    /**
     * A journal entry.
     *
     * @param hosts the status of the change on each host, or empty if a later change has superseded it
     */
    private record JournalEntry(@JsonUnwrapped SettingChange change, List<Setting.HostStatus> hosts) {}

    /**
     * The response to a conflicting edit. The problem includes the current and the requested values as RFC 9457
     * extension members.
     */
    private record StaleSetting(@JsonUnwrapped Problem problem, Setting current, Map<String, List<String>> wanted) {}

    private final Settings settings;

    @Activate
    public ConfigRoutes(@Reference Settings settings) {
        this.settings = settings;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/config", Role.VIEWER, this::list)
                        .describedAs("Lists the settings of the site and of this host.")
                        .returnsList(Setting.class),
                Route.of("GET", "/config/journal", Role.VIEWER, this::journal)
                        .describedAs("Lists recent changes to settings, newest first.")
                        .returnsList(JournalEntry.class),
                Route.of("POST", "/config/journal/{id}/revert", Role.ADMIN, this::revert)
                        .describedAs("Reverts a change, unless the setting has since been changed again.")
                        .returns(Setting.class)
                        .withPlan(),
                Route.of("GET", "/config/{pid}", Role.VIEWER, this::show)
                        .describedAs("Shows a setting. The ETag header contains its revision.")
                        .returns(Setting.class),
                Route.of("PUT", "/config/{pid}", Role.ADMIN, this::change)
                        .describedAs("Changes the given fields of a setting. An empty list or null resets a field."
                                + " A masked secret keeps its current value.")
                        .withHeader(
                                "If-Match",
                                "The setting's ETag, or * to skip the revision check. Not needed for a dry run.")
                        .withBody(ChangeRequest.class)
                        .returns(Setting.class)
                        .withPlan()
                        .returns(412, StaleSetting.class)
                        .returns(412, Problem.class));
    }

    @Override
    public List<EventTopic> topics() {
        return List.of(EventTopic.of("config", Role.VIEWER, new ItemList<>(settings.all())));
    }

    @Override
    public Subscription watch(Runnable changed) {
        return settings.watch(changed);
    }

    private void list(Exchange exchange) throws IOException {
        exchange.respond(new ItemList<>(settings.all()));
    }

    private void journal(Exchange exchange) throws IOException {
        Map<String, List<Setting.HostStatus>> hostsByPid = new HashMap<>();
        settings.all().forEach(setting -> hostsByPid.put(setting.pid(), setting.hosts()));
        List<JournalEntry> lines = new ArrayList<>();
        for (SettingChange change : settings.journal()) { // newest first
            lines.add(new JournalEntry(change, Objects.requireNonNullElse(hostsByPid.remove(change.pid()), List.of())));
        }
        exchange.respond(new ItemList<>(lines));
    }

    private void show(Exchange exchange) throws IOException {
        String pid = exchange.pathParameter("pid");
        Setting found = settings.all().stream()
                .filter(setting -> setting.pid().equals(pid))
                .findFirst()
                .orElseThrow(() -> new RefusedException(Refusal.SETTING_UNKNOWN, "There is no setting named " + pid));
        respond(exchange, found);
    }

    private static void respond(Exchange exchange, Setting setting) throws IOException {
        exchange.setHeader("ETag", "\"" + setting.revision() + "\"");
        exchange.respond(setting);
    }

    private void change(Exchange exchange) throws IOException {
        String pid = exchange.pathParameter("pid");
        Map<String, List<String>> values =
                strings(exchange.body(ChangeRequest.class).values());
        if (exchange.dryRun()) {
            exchange.respond(settings.plan(pid, values));
            return;
        }
        long revision = revision(exchange.header("If-Match").orElse(""));
        try {
            respond(exchange, settings.change(pid, values, revision, exchange.approval(), exchange.actor()));
        } catch (StaleSettingException e) {
            exchange.respond(412, new StaleSetting(Problem.of(e), e.current(), e.requested()));
        }
    }

    /** Converts each field to a list of strings. A single value becomes a list with one element. */
    private static Map<String, List<String>> strings(Map<String, JsonNode> values) throws RefusedException {
        Map<String, List<String>> strings = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> field : values.entrySet()) {
            List<String> all = new ArrayList<>();
            for (JsonNode element : field.getValue().isArray() ? field.getValue() : asList(field)) {
                if (!element.isValueNode() || element.isNull()) {
                    throw Exchange.invalid("The '" + field.getKey() + "' field must be a string or a list of strings");
                }
                all.add(element.asString(""));
            }
            strings.put(field.getKey(), all);
        }
        return strings;
    }

    private static Iterable<JsonNode> asList(Map.Entry<String, JsonNode> field) {
        return field.getValue().isNull() ? List.of() : List.of(field.getValue());
    }

    /**
     * Parses {@code If-Match}. The header is required so that clients cannot overwrite a concurrent change by accident.
     */
    private static long revision(String match) throws RefusedException {
        if (match.equals("*")) {
            return Settings.ANY_REVISION;
        }
        if (!match.matches("\"[0-9]{1,18}\"")) {
            throw Exchange.invalid("The If-Match header is required. Send the ETag that you received with the setting,"
                    + " or * to skip the revision check");
        }
        return Long.parseLong(match.substring(1, match.length() - 1));
    }

    private void revert(Exchange exchange) throws IOException {
        String id = exchange.pathParameter("id");
        if (exchange.dryRun()) {
            exchange.respond(settings.planRevert(id));
        } else {
            respond(exchange, settings.revert(id, exchange.approval(), exchange.actor()));
        }
    }
}
