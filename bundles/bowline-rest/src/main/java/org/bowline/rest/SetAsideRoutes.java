package org.bowline.rest;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.SetAsideChanges;
import org.bowline.api.group.Slice;
import org.bowline.api.identity.HostId;
import org.bowline.api.plan.Plan;
import org.bowline.rest.auth.SignInAudit;
import org.bowline.spi.rest.ApiJson;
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
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/**
 * Serves {@code /api/v1/group/aside}: changes that this host accepted before a takeover but that no other host
 * received. Deletions are audited here, because the group module does not know who requested them.
 */
@Component
@RoutePaths("/group/aside")
public final class SetAsideRoutes implements Routes, EventSource {
    /** A set-aside change with its value parsed back into JSON. */
    private record SetAsideItem(
            SetAsideChanges.Type what,
            String slice,
            String key,
            Optional<JsonNode> value,
            long revision,
            Optional<Actor> actor,
            Optional<HostId> host,
            Optional<Instant> time) {
        static SetAsideItem of(SetAsideChanges.Item item) {
            byte[] value = Slice.isSecret(item.slice()) ? null : item.value();
            return new SetAsideItem(
                    item.what(),
                    item.slice(),
                    item.key(),
                    Optional.ofNullable(value).map(SetAsideRoutes::json),
                    item.revision(),
                    Optional.ofNullable(item.actor()),
                    Optional.ofNullable(item.host()),
                    Optional.ofNullable(item.time()));
        }
    }

    private record AsideView(@JsonUnwrapped RestViews.SetAsideRow row, List<SetAsideItem> items) {
        static AsideView of(SetAsideChanges aside) {
            return new AsideView(
                    RestViews.SetAsideRow.of(aside),
                    aside.items().stream().map(SetAsideItem::of).toList());
        }
    }

    private final Group group;
    private final SignInAudit records;

    @Activate
    public SetAsideRoutes(@Reference Group group, @Reference SignInAudit records) {
        this.group = group;
        this.records = records;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/group/aside", Role.ADMIN, this::list)
                        .describedAs("Lists the changes that were set aside in takeovers.")
                        .returnsList(AsideView.class),
                Route.of("DELETE", "/group/aside/{id}", Role.ADMIN, this::drop)
                        .describedAs("Permanently deletes changes that were set aside.")
                        .withPlan()
                        .returns(204));
    }

    @Override
    public List<EventTopic> topics() {
        return List.of(EventTopic.of("aside", Role.VIEWER, RestViews.aside(group)));
    }

    @Override
    public Subscription watch(Runnable changed) {
        return group.watch(changed);
    }

    private void list(Exchange exchange) throws IOException {
        exchange.respond(new ItemList<>(
                group.setAsideChanges().stream().map(AsideView::of).toList()));
    }

    private void drop(Exchange exchange) throws IOException {
        SetAsideChanges aside = find(exchange.pathParameter("id"));
        String what = aside.items().size() + " changes of group " + aside.group();
        if (exchange.dryRun()) {
            exchange.respond(plan(what));
            return;
        }
        exchange.approval().check(plan(what));
        group.deleteSetAsideChanges(aside.id());
        records.record(AuditEvent.done(exchange.actor(), "group.drop-aside", aside.id(), what));
    }

    private Plan plan(String what) {
        GroupView view = group.view();
        return Plan.titled("Delete set-aside changes")
                .change(view.name(view.self()), what + " are permanently deleted from this host")
                .stays("The group's current state is not changed on any host")
                .build();
    }

    private SetAsideChanges find(String id) throws RefusedException {
        return group.setAsideChanges().stream()
                .filter(aside -> aside.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new RefusedException(Refusal.NOT_FOUND, "No set-aside changes have that id"));
    }

    /** Parses a value as JSON. A value that is not valid JSON, or is nested too deeply, is returned as a string. */
    private static JsonNode json(byte[] value) {
        try {
            return ApiJson.MAPPER.readTree(value);
        } catch (JacksonException e) {
            return new StringNode(new String(value, StandardCharsets.UTF_8));
        }
    }
}
