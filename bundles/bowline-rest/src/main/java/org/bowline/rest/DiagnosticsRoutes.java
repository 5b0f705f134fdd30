package org.bowline.rest;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonRawValue;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.bowline.api.group.Entry;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Member;
import org.bowline.api.group.Slice;
import org.bowline.api.identity.HostId;
import org.bowline.rest.http.ServletExchange;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import tools.jackson.databind.JsonNode;

/**
 * Serves {@code /api/v1/diagnostics/state}: this host's copy of the replicated state. Presence and the current pairing
 * token are excluded, so the response changes only when the replicated state changes.
 */
@Component
@RoutePaths("/diagnostics/state")
public final class DiagnosticsRoutes implements Routes {

    private record GroupState(
            String id,
            long generation,
            boolean leader,
            Set<HostId> voters,
            Map<HostId, String> roles,
            List<Member> members) {}

    private record State(HostId identity, GroupState group, Map<String, Map<String, Entry<JsonText>>> slices) {}

    /** A value from any slice. It is stored as JSON text, which needs much less memory than a parsed tree. */
    public record JsonText(@JsonValue @JsonRawValue String json) {
        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        public static JsonText of(JsonNode value) {
            return new JsonText(value.toString());
        }
    }

    private final Group group;

    @Activate
    public DiagnosticsRoutes(@Reference Group group) {
        this.group = group;
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.of(
                        "GET",
                        "/diagnostics/state",
                        Role.ADMIN,
                        exchange -> ServletExchange.of(exchange).respondLarge(this::state))
                .describedAs("Dumps this host's copy of the group's state, without secrets.")
                .returns(State.class));
    }

    private State state() {
        GroupView view = group.view();
        Map<String, Map<String, Entry<JsonText>>> slices = new TreeMap<>();
        for (String name : group.slices()) {
            if (!Slice.isSecret(name)) {
                slices.put(name, new TreeMap<>(group.slice(name, JsonText.class).all()));
            }
        }
        List<Member> members =
                view.members().stream().sorted(Comparator.comparing(Member::id)).toList();
        GroupState state = new GroupState(
                view.id(), view.generation(), view.voter(), new TreeSet<>(view.voters()), roles(view), members);
        return new State(view.self(), state, slices);
    }

    private static Map<HostId, String> roles(GroupView view) {
        Map<HostId, String> roles = new TreeMap<>();
        for (Member member : view.members()) {
            roles.put(member.id(), view.voters().contains(member.id()) ? "leader" : "follower");
        }
        return roles;
    }
}
