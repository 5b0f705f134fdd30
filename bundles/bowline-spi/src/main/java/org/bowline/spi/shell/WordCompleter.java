package org.bowline.spi.shell;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.karaf.shell.api.action.lifecycle.Reference;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.apache.karaf.shell.api.console.CommandLine;
import org.apache.karaf.shell.api.console.Completer;
import org.apache.karaf.shell.api.console.Session;
import org.apache.karaf.shell.support.completers.StringsCompleter;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.pairing.Pairing;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;

/**
 * The base class for completers. Annotate a subclass with {@code @Service}. To use it for an option or argument, refer
 * to it in that field's {@code @Completion} annotation.
 */
public abstract class WordCompleter implements Completer {
    @Reference
    private @Nullable BundleContext bundles;

    /** Returns all candidates for the cursor position. The caller filters them by the typed prefix. Must not block. */
    protected abstract Stream<String> words(CommandLine line);

    @Override
    public final int complete(Session session, CommandLine line, List<String> candidates) {
        List<String> words = words(line).filter(TerminalSanitizer::isSafe).toList();
        return new StringsCompleter(words).complete(session, line, candidates);
    }

    /**
     * Queries all services of the given type and returns the results. The stream is empty while the services are
     * unavailable.
     */
    protected final <T, R> Stream<R> query(Class<T> type, Function<T, List<R>> query) {
        return new ServiceLookup(Objects.requireNonNull(bundles))
                .query(type, query)
                .flatMap(List::stream);
    }

    /** Completes the names of linked hosts. */
    @Service
    public static final class HostName extends WordCompleter {
        @Override
        protected Stream<String> words(CommandLine line) {
            return query(Pairing.class, Pairing::hosts).map(HostRow::name);
        }
    }
}
