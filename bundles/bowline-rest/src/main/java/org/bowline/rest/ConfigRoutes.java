package org.bowline.rest;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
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
import org.bowline.api.settings.SettingPlan;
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

/**
 * {@code /api/v1/config}: the settings of the group and of this host, and the journal of their changes. A change names
 * the revision that was read, by {@code If-Match}.
 */
@Component
@RoutePaths("/config")
public final class ConfigRoutes implements Routes, EventSource {
    private record Wanted(Map<String, JsonNode> values) {
        @Override
        public String toString() {
            return "wanted values"; // one may be a secret
        }
    }

    /**
     * A line of the journal.
     *
     * @param hosts on which hosts it is in effect; empty if the setting was changed again since
     */
    private record Line(@JsonUnwrapped SettingChange change, List<Setting.OnHost> hosts) {}

    /** The problem of a stale edit: with both versions, as RFC 9457 lets a type have more members. */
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
                        .describedAs("Lists the settings of the group and of this host.")
                        .returnsList(Setting.class),
                Route.of("GET", "/config/journal", Role.VIEWER, this::journal)
                        .describedAs("Lists recent changes, newest first.")
                        .returnsList(Line.class),
                Route.of("POST", "/config/journal/{id}/revert", Role.ADMIN, this::revert)
                        .describedAs("Reverts a change, unless it was changed again.")
                        .returns(Setting.class)
                        .withDryRun(SettingPlan.class),
                Route.of("GET", "/config/{pid}", Role.VIEWER, this::show)
                        .describedAs("Shows a setting; the ETag is its revision.")
                        .returns(Setting.class),
                Route.of("PUT", "/config/{pid}", Role.ADMIN, this::change)
                        .describedAs(
                                "Changes the given fields. An empty list or null resets a field, and a masked secret is kept.")
                        .withHeader("If-Match", "The ETag that you read, or * to overwrite. Not needed for a dry run.")
                        .withBody(Wanted.class)
                        .returns(Setting.class)
                        .withDryRun(SettingPlan.class)
                        .returns(412, StaleSetting.class));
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
        Map<String, List<Setting.OnHost>> standing = new HashMap<>();
        settings.all().forEach(setting -> standing.put(setting.pid(), setting.hosts()));
        List<Line> lines = new ArrayList<>();
        for (SettingChange change : settings.journal()) { // the newest first
            lines.add(new Line(change, Objects.requireNonNullElse(standing.remove(change.pid()), List.of())));
        }
        exchange.respond(new ItemList<>(lines));
    }

    private void show(Exchange exchange) throws IOException {
        String pid = exchange.pathParameter("pid");
        Setting found = settings.all().stream()
                .filter(setting -> setting.pid().equals(pid))
                .findFirst()
                .orElseThrow(() -> new RefusedException(Refusal.SETTING_UNKNOWN, "No setting is called " + pid));
        answer(exchange, found);
    }

    private static void answer(Exchange exchange, Setting setting) throws IOException {
        exchange.setHeader("ETag", "\"" + setting.revision() + "\"");
        exchange.respond(setting);
    }

    private void change(Exchange exchange) throws IOException {
        String pid = exchange.pathParameter("pid");
        Map<String, List<String>> values = texts(exchange.body(Wanted.class).values());
        if (exchange.dryRun()) {
            exchange.respond(settings.plan(pid, values));
            return;
        }
        long revision = revision(exchange.header("If-Match").orElse(""));
        try {
            answer(exchange, settings.change(pid, values, revision, exchange.actor()));
        } catch (StaleSettingException e) {
            exchange.respond(412, new StaleSetting(Problem.of(e), e.current(), e.wanted()));
        }
    }

    /** A single value is a list of one. */
    private static Map<String, List<String>> texts(Map<String, JsonNode> values) throws RefusedException {
        Map<String, List<String>> texts = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> field : values.entrySet()) {
            List<String> all = new ArrayList<>();
            for (JsonNode one : field.getValue().isArray() ? field.getValue() : alone(field)) {
                if (!one.isValueNode() || one.isNull()) {
                    throw Exchange.invalid(field.getKey() + " takes texts");
                }
                all.add(one.asText());
            }
            texts.put(field.getKey(), all);
        }
        return texts;
    }

    private static Iterable<JsonNode> alone(Map.Entry<String, JsonNode> field) {
        return field.getValue().isNull() ? List.of() : List.of(field.getValue());
    }

    /** So that nobody overwrites unseen what somebody else has set, unless they say so. */
    private static long revision(String match) throws RefusedException {
        if (match.equals("*")) {
            return Settings.WHATEVER;
        }
        if (!match.matches("\"[0-9]{1,18}\"")) {
            throw Exchange.invalid("A change has If-Match: the ETag of the setting as it was read, or * to"
                    + " overwrite whatever is there");
        }
        return Long.parseLong(match.substring(1, match.length() - 1));
    }

    private void revert(Exchange exchange) throws IOException {
        String id = exchange.pathParameter("id");
        if (exchange.dryRun()) {
            exchange.respond(settings.planRevert(id));
        } else {
            answer(exchange, settings.revert(id, exchange.actor()));
        }
    }
}
