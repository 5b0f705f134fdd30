package org.bowline.shell.link;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.group.Group;
import org.bowline.api.group.SetAsideChanges;
import org.bowline.api.group.Slice;
import org.bowline.shell.command.Completers;
import org.bowline.spi.rest.ApiJson;
import org.bowline.spi.rest.Role;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.Examples;
import org.bowline.spi.shell.LinkedHosts;
import org.bowline.spi.shell.ListingCommand;
import org.bowline.spi.shell.RequiresRole;
import org.bowline.spi.shell.Table;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** {@code link:aside}: lists or deletes the changes that this host set aside after a takeover. */
@Service
@RequiresRole(Role.ADMIN)
@Command(scope = "link", name = "aside", description = "Lists the changes that this host set aside after a takeover.")
@Examples("link:aside")
public final class SetAsideCommand extends ListingCommand {
    private static final SetAsideChanges.Item NOTHING =
            new SetAsideChanges.Item(SetAsideChanges.Type.PUT, "", "", null, 0, null, null, null);

    /** A set-aside change. The item is {@link #NOTHING} if the record contains no changes. */
    private record Row(SetAsideChanges aside, SetAsideChanges.Item item) {
        static Stream<Row> of(SetAsideChanges aside) {
            return aside.items().isEmpty()
                    ? Stream.of(new Row(aside, NOTHING))
                    : aside.items().stream().map(item -> new Row(aside, item));
        }

        boolean isNothing() {
            return item.equals(NOTHING);
        }

        String value() {
            byte[] value = item.value();
            return value == null || Slice.isSecret(item.slice()) ? "" : new String(value, StandardCharsets.UTF_8);
        }
    }

    @Option(name = "--drop", description = "Deletes the set-aside changes with this id.")
    @Completion(Completers.SetAsideId.class)
    @Nullable
    String drop;

    @Option(name = "-y", aliases = "--yes", description = "Skips the confirmation prompt for --drop.")
    boolean yes;

    @Option(name = "--dry-run", description = "Shows what --drop would delete, without deleting it.")
    boolean dry;

    @Override
    protected int run(CommandOutput out) throws Exception {
        List<SetAsideChanges> all = service(Group.class).setAsideChanges();
        if (drop == null) {
            list(out, all);
            return OK;
        }
        SetAsideChanges dropped = all.stream()
                .filter(aside -> aside.id().equals(drop))
                .findFirst()
                .orElseThrow(() -> new RefusedException(
                        Refusal.NOT_FOUND, "No set-aside changes have the id " + drop + ". See link:aside."));
        list(out, List.of(dropped));
        if (dry) {
            return OK;
        }
        out.confirm(yes, "Delete the set-aside changes with id " + dropped.id() + "?");
        service(Group.class).deleteSetAsideChanges(dropped.id());
        String what = dropped.items().size() + " changes of group " + dropped.group();
        services().record(AuditEvent.done(out.actor(), "group.drop-aside", dropped.id(), what));
        return OK;
    }

    private void list(CommandOutput out, List<SetAsideChanges> asides) throws Exception {
        LinkedHosts names = hostNames();
        Table<Row> table = new Table<Row>()
                .column("id", row -> row.aside().id())
                .column("time", row -> row.aside().time())
                .column("what", row -> row.isNothing() ? "nothing" : row.item().what())
                .column("slice", row -> row.item().slice())
                .column("key", row -> row.item().key())
                .column("by", row -> Optional.ofNullable(row.item().actor()).map(Actor::name))
                .wide("on", row -> Optional.ofNullable(row.item().host()).map(names::name))
                .wide("at", row -> row.item().time())
                .wide("value", Row::value)
                .wide("revision", row -> row.isNothing() ? "" : row.item().revision())
                .wide("group", row -> row.aside().group())
                .wide("generation", row -> row.aside().generation())
                .wide("successor", row -> row.aside().successor());
        print(
                out,
                tree(asides),
                table,
                asides.stream().flatMap(Row::of).toList(),
                "This host has no set-aside changes.");
    }

    /** Builds the same JSON as the REST API. Each value is embedded as the JSON that its module wrote. */
    private static JsonNode tree(List<SetAsideChanges> asides) {
        JsonNode tree = ApiJson.MAPPER.valueToTree(Map.of("items", asides));
        for (int at = 0; at < asides.size(); at++) {
            List<SetAsideChanges.Item> items = asides.get(at).items();
            ((ObjectNode) tree.at("/items/" + at)).put("count", items.size());
            for (int of = 0; of < items.size(); of++) {
                byte[] value = items.get(of).value();
                if (value != null && tree.at("/items/" + at + "/items/" + of) instanceof ObjectNode item) {
                    item.set("value", Slice.isSecret(items.get(of).slice()) ? null : json(value));
                }
            }
        }
        return tree;
    }

    private static JsonNode json(byte[] value) {
        try {
            return ApiJson.MAPPER.readTree(value);
        } catch (JacksonException e) { // a module's values do not have to be JSON
            return StringNode.valueOf(new String(value, StandardCharsets.UTF_8));
        }
    }
}
