package org.bowline.shell.cluster;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.ClusterView.ProviderOption;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.Digest;
import org.bowline.shell.content.ContentLookup;
import org.bowline.spi.shell.UsageException;

/** Resolves the value of the {@code --provider} option. */
final class Providers {
    private Providers() {}

    /**
     * Finds a provider: either a driver that needs no content, or a content item given by name, digest or prefix.
     *
     * @param query if empty, selects the only usable content item
     * @param catalog resolves names; empty while the content module is unavailable
     */
    static ProviderOption find(ClusterView view, Optional<Catalog> catalog, String query)
            throws RefusedException, UsageException {
        if (query.isEmpty()) {
            List<ProviderOption> uploaded = view.providers().stream()
                    .filter(choice ->
                            choice.content().isPresent() && choice.unfit().isEmpty())
                    .toList();
            if (uploaded.size() == 1) {
                return uploaded.get(0);
            }
            String advice = uploaded.isEmpty() ? "Upload a Kubernetes bundle with content:add first, or use" : "Use";
            throw new UsageException(advice + " --provider to specify what the cluster runs: " + all(view) + ".");
        }
        for (ProviderOption choice : view.providers()) {
            if (choice.content().isEmpty() && choice.driver().equals(query)) {
                return choice;
            }
        }
        if (catalog.isEmpty()) {
            throw new RefusedException(
                    Refusal.STARTING, "Cannot look up " + query + " because the catalog is unavailable.");
        }
        Digest digest = ContentLookup.findUnambiguous(catalog.get(), query).digest();
        return view.providers().stream()
                .filter(choice -> choice.content().filter(digest::equals).isPresent())
                .findFirst()
                .orElseThrow(() -> new RefusedException(
                        Refusal.PROVIDER_UNKNOWN,
                        ("%s is not one of the available providers: %s. A provider is"
                                        + " an uncompressed tar archive whose first entry is provider.yaml.")
                                .formatted(query, all(view))));
    }

    /** Lists the usable providers, each with a value that {@code --provider} accepts. */
    static String all(ClusterView view) {
        return view.providers().stream()
                .filter(choice -> choice.unfit().isEmpty())
                .map(choice -> choice.content()
                        .map(digest -> choice.title() + " (" + digest.hex().substring(0, 12) + ")")
                        .orElse(choice.driver()))
                .collect(Collectors.joining(", "));
    }
}
