package org.bowline.applications.status;

import java.io.IOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.applications.helm.Releases;
import org.bowline.applications.helm.Releases.Stored;
import org.bowline.applications.helm.Revision;

/**
 * The contents of each release's current and newest revision, which the informer cache omits. Immutable.
 *
 * @param revisions by {@link Stored#uid}
 * @param errors why a revision could not be read, by uid
 */
record LoadedRevisions(Map<String, Revision> revisions, Map<String, String> errors) {
    static final LoadedRevisions NONE = new LoadedRevisions(Map.of(), Map.of());

    private static final long MAX_BYTES = 24 << 20;

    /** See {@link Releases#read}. */
    interface Reader {
        Revision read(Stored stored) throws IOException;
    }

    Optional<Revision> get(Stored stored) {
        return Optional.ofNullable(revisions.get(stored.uid()));
    }

    String whyMissing(Stored stored) {
        return errors.getOrDefault(stored.uid(), "The Helm release has not been read yet");
    }

    /**
     * Returns the revisions of the given releases. Blocks on the API server for those that are not loaded yet.
     *
     * @param retry whether to read the revisions that have an error again
     */
    LoadedRevisions update(Collection<List<Stored>> installed, Reader releases, boolean retry) {
        List<Stored> wanted = installed.stream()
                .flatMap(all -> Stream.of(Releases.current(all).orElseThrow(), all.get(0)))
                .distinct()
                .sorted(Comparator.comparing(stored -> get(stored).isEmpty())) // a new release displaces no other
                .toList();
        Map<String, Revision> read = new HashMap<>();
        Map<String, String> failed = new HashMap<>();
        long bytes = 0;
        for (Stored stored : wanted) {
            String error = errors.get(stored.uid());
            if (error != null && !retry) {
                failed.put(stored.uid(), error);
                continue;
            }
            try {
                Optional<Revision> known = get(stored);
                Revision revision = known.isPresent() ? known.get() : releases.read(stored);
                if (bytes + revision.heapBytes() > MAX_BYTES) {
                    failed.put(stored.uid(), "The Helm releases are too large to be monitored");
                } else {
                    bytes += revision.heapBytes();
                    read.put(stored.uid(), revision);
                }
            } catch (IOException e) { // one unreadable release must not hide the others
                failed.put(stored.uid(), String.valueOf(e.getMessage()));
            }
        }
        return new LoadedRevisions(read, failed);
    }
}
