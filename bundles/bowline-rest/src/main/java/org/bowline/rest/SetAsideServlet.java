package org.bowline.rest;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import jakarta.servlet.Servlet;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.SetAsideChanges;
import org.bowline.api.identity.HostId;
import org.bowline.api.rest.Accounts;
import org.bowline.api.settings.Settings;
import org.bowline.rest.auth.SignInAudit;
import org.bowline.rest.http.ApiServlet;
import org.bowline.rest.http.Exchange;
import org.bowline.rest.http.ListAnswer;
import org.bowline.rest.http.RestJson;
import org.bowline.rest.http.RestServlet;
import org.bowline.rest.http.Role;
import org.bowline.rest.http.Route;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * {@code /api/v1/group/aside}: what this host alone held of a group when it followed the takeover of it. Deleting it is
 * recorded here, because the group is not told who asks.
 */
@Component(service = Servlet.class)
@RestServlet(servlet_pattern = {"/group/aside", "/group/aside/*"})
public final class SetAsideServlet extends ApiServlet {
    /** An item whose value is JSON again, as its module wrote it. */
    private record SetAsideItem(
            SetAsideChanges.What what,
            String slice,
            String key,
            @Nullable JsonNode value,
            long revision,
            @Nullable Actor actor,
            @Nullable HostId host,
            @Nullable Instant time) {
        static SetAsideItem of(SetAsideChanges.Item item) {
            byte[] value = Set.of(Settings.SECRETS, Accounts.SLICE).contains(item.slice()) ? null : item.value();
            return new SetAsideItem(
                    item.what(),
                    item.slice(),
                    item.key(),
                    value == null ? null : json(value),
                    item.revision(),
                    item.actor(),
                    item.host(),
                    item.time());
        }
    }

    private record AsideView(@JsonUnwrapped RestViews.SetAsideRow row, List<SetAsideItem> items) {
        static AsideView of(SetAsideChanges aside) {
            return new AsideView(
                    RestViews.SetAsideRow.of(aside),
                    aside.items().stream().map(SetAsideItem::of).toList());
        }
    }

    /** The same fields as an {@code ActionPlan}. */
    private record Drop(String action, List<Change> changes, List<String> stays, Optional<Reason> refused) {
        private record Change(String host, String what) {}
    }

    private final Group group;
    private final SignInAudit records;

    @Activate
    public SetAsideServlet(@Reference Group group, @Reference SignInAudit records) {
        this.group = group;
        this.records = records;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/group/aside", Role.ADMIN, this::list),
                Route.of("DELETE", "/group/aside/{id}", Role.ADMIN, this::drop).withDryRun());
    }

    private void list(Exchange exchange) throws IOException {
        exchange.answer(
                new ListAnswer<>(group.aside().stream().map(AsideView::of).toList()));
    }

    private void drop(Exchange exchange) throws IOException {
        SetAsideChanges aside = find(exchange.value("id"));
        String what = aside.items().size() + " changes of group " + aside.group();
        if (exchange.dryRun()) {
            exchange.answer(plan(what));
            return;
        }
        group.dropAside(aside.id());
        records.record(AuditEvent.done(exchange.actor(), "group.drop-aside", aside.id(), what));
        exchange.done();
    }

    private Drop plan(String what) {
        GroupView view = group.view();
        return new Drop(
                "drop-aside",
                List.of(new Drop.Change(view.name(view.self()), what + " are deleted here, for good")),
                List.of("What the group holds stays as it is on every host"),
                Optional.empty());
    }

    private SetAsideChanges find(String id) throws RefusedException {
        return group.aside().stream()
                .filter(aside -> aside.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new RefusedException(Refusal.NOT_FOUND, "Nothing set aside has that id"));
    }

    /** What is not JSON, or deeper than this API reads, is told as text. */
    private static JsonNode json(byte[] value) {
        try {
            return RestJson.mapper().readTree(value);
        } catch (IOException e) {
            return new TextNode(new String(value, StandardCharsets.UTF_8));
        }
    }
}
