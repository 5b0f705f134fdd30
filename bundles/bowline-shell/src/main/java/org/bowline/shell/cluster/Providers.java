package org.bowline.shell.cluster;

import java.util.Optional;
import java.util.stream.Collectors;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.ClusterView.Choice;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.Digest;
import org.bowline.shell.content.ContentLookup;
import org.bowline.spi.shell.UsageException;

/** Finds what a cluster can run by what people call it. */
final class Providers {
    private Providers() {}

    /**
     * A driver that needs no content, or a content bundle by its name, its digest or the beginning of that.
     *
     * @param catalog knows the names; empty while it is away
     */
    static Choice find(ClusterView view, Optional<Catalog> catalog, String wanted)
            throws RefusedException, UsageException {
        if (wanted.isEmpty()) {
            throw new UsageException("Run what? Say it with --provider: " + all(view) + ".");
        }
        for (Choice choice : view.providers()) {
            if (choice.content().isEmpty() && choice.driver().equals(wanted)) {
                return choice;
            }
        }
        if (catalog.isEmpty()) {
            throw new RefusedException(Refusal.STARTING, "The content that " + wanted + " may be is not there.");
        }
        Digest digest = ContentLookup.find(catalog.get(), wanted).digest();
        return view.providers().stream()
                .filter(choice -> choice.content().filter(digest::equals).isPresent())
                .findFirst()
                .orElseThrow(() -> new RefusedException(
                        Refusal.PROVIDER_UNKNOWN,
                        "%s is none of %s. A cluster runs a Kubernetes manifest, or an uncompressed tar whose first member is provider.yaml."
                                .formatted(wanted, all(view))));
    }

    /** All that can be run, with what {@code --provider} takes. */
    static String all(ClusterView view) {
        return view.providers().stream()
                .filter(choice -> choice.unfit().isEmpty())
                .map(choice -> choice.content()
                        .map(digest -> choice.title() + " (" + digest.hex().substring(0, 12) + ")")
                        .orElse(choice.driver()))
                .collect(Collectors.joining(", "));
    }
}
