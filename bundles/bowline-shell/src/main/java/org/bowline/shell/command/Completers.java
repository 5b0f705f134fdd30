package org.bowline.shell.command;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.apache.karaf.shell.api.console.CommandLine;
import org.bowline.api.cluster.ClusterParameter;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.Clusters;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.group.Group;
import org.bowline.api.group.SetAsideChanges;
import org.bowline.api.operation.Operation;
import org.bowline.api.operation.Operations;
import org.bowline.api.peers.Transports;
import org.bowline.api.rest.Accounts;
import org.bowline.api.settings.Setting;
import org.bowline.api.settings.SettingChange;
import org.bowline.api.settings.Settings;
import org.bowline.api.update.ReleaseView;
import org.bowline.api.update.Updates;
import org.bowline.spi.shell.WordCompleter;

/** Tab completion for names and ids. A completer offers nothing while its module is unavailable. */
public final class Completers {
    private Completers() {}

    /** Returns the matching names, or the digests if no name begins with the typed text. */
    private static Stream<String> namesOrDigests(CommandLine line, Stream<String> names, Stream<Digest> digests) {
        String typed = Objects.requireNonNullElse(line.getCursorArgument(), "");
        List<String> matching = names.filter(
                        name -> !name.isEmpty() && name.regionMatches(true, 0, typed, 0, typed.length()))
                .toList();
        return matching.isEmpty() ? digests.map(Digest::value) : matching.stream();
    }

    /** Completes a comma-separated list of hosts that can join the cluster. */
    @Service
    public static final class FreeHostNames extends WordCompleter {
        @Override
        protected Stream<String> words(CommandLine line) {
            String typed = Objects.requireNonNullElse(line.getCursorArgument(), "");
            String before = typed.substring(0, typed.lastIndexOf(',') + 1);
            List<String> named = Arrays.asList(before.split(","));
            return query(Clusters.class, clusters -> clusters.view().hosts())
                    .filter(host -> host.unfit().isEmpty() && !named.contains(host.name()))
                    .map(host -> before + host.name());
        }
    }

    /** Completes user names. */
    @Service
    public static final class UserName extends WordCompleter {
        @Override
        protected Stream<String> words(CommandLine line) {
            return query(Accounts.class, Accounts::users).map(Accounts.UserRow::name);
        }
    }

    /** Completes the ids of Local UI sessions. */
    @Service
    public static final class SessionId extends WordCompleter {
        @Override
        protected Stream<String> words(CommandLine line) {
            return query(Accounts.class, Accounts::sessions).map(Accounts.SessionRow::id);
        }
    }

    /** Completes the ids of API tokens. */
    @Service
    public static final class TokenId extends WordCompleter {
        @Override
        protected Stream<String> words(CommandLine line) {
            return query(Accounts.class, Accounts::tokens).map(Accounts.TokenRow::id);
        }
    }

    /** Completes the names of the cluster's nodes. */
    @Service
    public static final class NodeName extends WordCompleter {
        @Override
        protected Stream<String> words(CommandLine line) {
            return query(
                            Clusters.class,
                            clusters -> clusters.view().cluster().stream().toList())
                    .flatMap(cluster -> cluster.nodes().stream())
                    .map(ClusterView.Node::name);
        }
    }

    /** Completes the parameters that can be changed in the cluster, or set for a new cluster if there is none. */
    @Service
    public static final class ClusterParameterName extends WordCompleter {
        @Override
        protected Stream<String> words(CommandLine line) {
            return query(Clusters.class, clusters -> List.of(clusters.view()))
                    .flatMap(view -> view.cluster()
                            .map(cluster ->
                                    cluster.parameterDefinitions().stream().filter(ClusterParameter::changeable))
                            .orElseGet(() -> view.providers().stream().flatMap(choice -> choice.parameters().stream())))
                    .map(parameter -> parameter.name() + "=")
                    .distinct();
        }
    }

    /** Completes providers: drivers that need no content, and the names or digests of content items. */
    @Service
    public static final class Provider extends WordCompleter {
        @Override
        protected Stream<String> words(CommandLine line) {
            List<ClusterView.ProviderOption> choices = query(
                            Clusters.class, clusters -> clusters.view().providers())
                    .toList();
            return namesOrDigests(
                    line,
                    choices.stream()
                            .flatMap(choice -> choice.content().map(this::names).orElse(Stream.of(choice.driver()))),
                    choices.stream().flatMap(choice -> choice.content().stream()));
        }

        private Stream<String> names(Digest digest) {
            return query(Catalog.class, catalog -> catalog.item(digest).stream().toList())
                    .map(CatalogItem::name);
        }
    }

    /** Completes the names or digests of content items. */
    @Service
    public static final class Content extends WordCompleter {
        @Override
        protected Stream<String> words(CommandLine line) {
            List<CatalogItem> items = query(Catalog.class, Catalog::items).toList();
            return namesOrDigests(
                    line,
                    items.stream().flatMap(item -> item.splitByName().stream()).map(CatalogItem::name),
                    items.stream().map(CatalogItem::digest));
        }
    }

    /** Completes the ids of set-aside changes. */
    @Service
    public static final class SetAsideId extends WordCompleter {
        @Override
        protected Stream<String> words(CommandLine line) {
            return query(Group.class, Group::setAsideChanges).map(SetAsideChanges::id);
        }
    }

    /** Completes the transports that this host offers. */
    @Service
    public static final class Transport extends WordCompleter {
        @Override
        protected Stream<String> words(CommandLine line) {
            return query(Transports.class, Transports::offered);
        }
    }

    /** Completes operation ids. */
    @Service
    public static final class OperationId extends WordCompleter {
        @Override
        protected Stream<String> words(CommandLine line) {
            return query(Operations.class, Operations::operations).map(Operation::id);
        }
    }

    /** Completes the ids of setting changes that can be reverted. */
    @Service
    public static final class ChangeId extends WordCompleter {
        @Override
        protected Stream<String> words(CommandLine line) {
            return query(Settings.class, Settings::journal)
                    .filter(change -> change.cannotRevert().isEmpty())
                    .map(SettingChange::id);
        }
    }

    /** Completes a setting's PID, and then its field names. */
    @Service
    public static final class SettingOrField extends WordCompleter {
        @Override
        protected Stream<String> words(CommandLine line) {
            List<Setting> all = query(Settings.class, Settings::all).toList();
            List<String> before = List.of(line.getArguments()).subList(0, Math.max(0, line.getCursorArgumentIndex()));
            List<String> fields = all.stream()
                    .filter(setting -> before.contains(setting.pid()))
                    .flatMap(setting -> setting.fields().stream())
                    .filter(field -> field.fixed().isEmpty())
                    .map(field -> field.id() + "=")
                    .toList();
            return fields.isEmpty() ? all.stream().map(Setting::pid) : fields.stream();
        }
    }

    /** Completes a release's name or digest, and then its version. */
    @Service
    public static final class Release extends WordCompleter {
        @Override
        protected Stream<String> words(CommandLine line) {
            List<ReleaseView> releases =
                    query(Updates.class, updates -> updates.view().releases()).toList();
            int at = line.getCursorArgumentIndex();
            String before = at > 0 ? line.getArguments()[at - 1] : "";
            List<String> versions = releases.stream()
                    .filter(release -> release.name().equals(before))
                    .map(ReleaseView::version)
                    .toList();
            return versions.isEmpty()
                    ? namesOrDigests(
                            line,
                            releases.stream().map(ReleaseView::name),
                            releases.stream().map(ReleaseView::digest))
                    : versions.stream();
        }
    }
}
