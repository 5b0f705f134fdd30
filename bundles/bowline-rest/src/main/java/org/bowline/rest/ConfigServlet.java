package org.bowline.rest;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import jakarta.servlet.Servlet;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.settings.Setting;
import org.bowline.api.settings.SettingChange;
import org.bowline.api.settings.Settings;
import org.bowline.api.settings.StaleSettingException;
import org.bowline.rest.http.ApiServlet;
import org.bowline.rest.http.Exchange;
import org.bowline.rest.http.ListAnswer;
import org.bowline.rest.http.Problem;
import org.bowline.rest.http.RestServlet;
import org.bowline.rest.http.Role;
import org.bowline.rest.http.Route;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * {@code /api/v1/config}: the settings of the group and of this host, and the journal of their changes. A change names
 * the revision that was read, by {@code If-Match}.
 */
@Component(service = Servlet.class)
@RestServlet(servlet_pattern = {"/config", "/config/*"})
public final class ConfigServlet extends ApiServlet {
    private record Wanted(@Nullable Map<String, JsonNode> values) {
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
    public ConfigServlet(@Reference Settings settings) {
        this.settings = settings;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/config", Role.VIEWER, this::list),
                Route.of("GET", "/config/journal", Role.VIEWER, this::journal),
                Route.of("POST", "/config/journal/{id}/revert", Role.ADMIN, this::revert)
                        .withDryRun(),
                Route.of("GET", "/config/{pid}", Role.VIEWER, this::show),
                Route.of("PUT", "/config/{pid}", Role.ADMIN, this::change)
                        .withBody()
                        .withDryRun());
    }

    private void list(Exchange exchange) throws IOException {
        exchange.answer(new ListAnswer<>(settings.all()));
    }

    private void journal(Exchange exchange) throws IOException {
        Map<String, List<Setting.OnHost>> standing = new HashMap<>();
        settings.all().forEach(setting -> standing.put(setting.pid(), setting.hosts()));
        List<Line> lines = new ArrayList<>();
        for (SettingChange change : settings.journal()) { // the newest first
            List<Setting.OnHost> hosts = standing.remove(change.pid());
            lines.add(new Line(change, hosts == null ? List.of() : hosts));
        }
        exchange.answer(new ListAnswer<>(lines));
    }

    private void show(Exchange exchange) throws IOException {
        String pid = exchange.value("pid");
        answer(
                exchange,
                settings.all().stream()
                        .filter(setting -> setting.pid().equals(pid))
                        .findFirst()
                        .orElseThrow(
                                () -> new RefusedException(Refusal.SETTING_UNKNOWN, "No setting is called " + pid)));
    }

    private static void answer(Exchange exchange, Setting setting) throws IOException {
        exchange.response().setHeader("ETag", "\"" + setting.revision() + "\"");
        exchange.answer(setting);
    }

    private void change(Exchange exchange) throws IOException {
        String pid = exchange.value("pid");
        Map<String, List<String>> values = texts(exchange.body(Wanted.class).values());
        if (exchange.dryRun()) {
            exchange.answer(settings.plan(pid, values));
            return;
        }
        long revision = revision(exchange.header("If-Match").orElse(""));
        try {
            answer(exchange, settings.change(pid, values, revision, exchange.actor()));
        } catch (StaleSettingException e) {
            exchange.answer(
                    Refusal.STALE_REVISION.status(),
                    Problem.MEDIA_TYPE,
                    new StaleSetting(Problem.of(e), e.current(), e.wanted()));
        }
    }

    /** A single value is a list of one. */
    private static Map<String, List<String>> texts(@Nullable Map<String, JsonNode> values) throws RefusedException {
        if (values == null) {
            throw Exchange.invalid("A change has values, an object with the fields to change");
        }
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
        String id = exchange.value("id");
        if (exchange.dryRun()) {
            exchange.answer(settings.planRevert(id));
        } else {
            answer(exchange, settings.revert(id, exchange.actor()));
        }
    }
}
