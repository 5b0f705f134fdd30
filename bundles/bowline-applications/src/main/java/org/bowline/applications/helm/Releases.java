package org.bowline.applications.helm;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.StringReader;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.MemoryBudget;
import org.bowline.api.RefusedException;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.model.ReleaseName;
import org.bowline.base.application.ChartObject;
import org.bowline.base.yaml.YamlDocuments.Handler;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.kubernetes.client.api.ApiCalls;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads Helm's release storage: one Secret for each revision, whose labels give the name, number and status.
 *
 * <p>Thread-safe. Instance methods block on the API server unless they state otherwise.
 */
@Component(service = Releases.class)
public final class Releases {
    private static final Pattern SECRET_NAME = Pattern.compile("sh\\.helm\\.release\\.v1\\.(.+)\\.v([1-9]\\d{0,8})");
    private static final String DATA = "release";
    private static final long MAX_CACHED = 8 << 20; // bytes

    /**
     * The metadata of one revision.
     *
     * @param status such as {@code deployed}, {@code superseded}, {@code failed} or {@code pending-upgrade}
     * @param uid the Secret's uid, which identifies the revision's contents. Numbers are reused after uninstalling
     * @param version the Secret's resourceVersion
     */
    public record Stored(
            ReleaseName release, int number, String status, Instant createdAt, String uid, String version) {
        public boolean isDeployed() {
            return status.equals("deployed");
        }

        /** Returns whether Helm considers this revision successful, even if it has been replaced since. */
        public boolean wasDeployed() {
            return isDeployed() || status.equals("superseded");
        }

        /** Returns whether a Helm client is working on this revision, or was interrupted while doing so. */
        public boolean isPending() {
            return status.startsWith("pending-") || status.equals("uninstalling");
        }
    }

    private final KubernetesAccess kubernetes;
    private final Object decoding = new Object(); // one at a time, because each may need tens of megabytes of heap

    // Guarded by this.
    private final Map<String, Revision> byUid = new LinkedHashMap<>(16, 0.75f, true);
    private long cachedBytes;

    @Activate
    public Releases(@Reference KubernetesAccess kubernetes) {
        this.kubernetes = kubernetes;
    }

    /** Returns the revisions of each release, newest first. Uninstalled releases and other Secrets are omitted. */
    public static Map<ReleaseName, List<Stored>> byRelease(Collection<? extends HasMetadata> secrets) {
        Map<ReleaseName, List<Stored>> releases = secrets.stream()
                .flatMap(secret -> parse(secret.getMetadata()).stream())
                .sorted(Comparator.comparingInt(Stored::number).reversed())
                .collect(Collectors.groupingBy(Stored::release, HashMap::new, Collectors.toList()));
        releases.values().removeIf(revisions -> revisions.get(0).status().equals("uninstalled"));
        return releases;
    }

    private static Optional<Stored> parse(ObjectMeta secret) {
        Matcher name = SECRET_NAME.matcher(secret.getName());
        if (!name.matches() || !ReleaseName.isName(name.group(1))) {
            return Optional.empty();
        }
        return Optional.of(new Stored(
                new ReleaseName(secret.getNamespace(), name.group(1)),
                Integer.parseInt(name.group(2)),
                secret.getLabels().getOrDefault("status", "unknown"),
                Instant.parse(secret.getCreationTimestamp()),
                secret.getUid(),
                secret.getResourceVersion()));
    }

    /** Returns the deployed revision, or the newest one if none is deployed. */
    public static Optional<Stored> current(List<Stored> revisions) {
        return revisions.stream()
                .filter(Stored::isDeployed)
                .findFirst()
                .or(() -> revisions.stream().findFirst());
    }

    /** Returns the revisions of a release, newest first. The list is empty if it is not installed. */
    public List<Stored> of(ReleaseName release) throws IOException {
        // The client requests only the metadata if the list spans all namespaces.
        List<Secret> secrets = ApiCalls.list(
                kubernetes
                        .api()
                        .secrets()
                        .inAnyNamespace()
                        .withField("metadata.namespace", release.namespace())
                        .withLabelSelector("owner=helm,name=" + release.name()),
                secret -> true);
        return byRelease(secrets).getOrDefault(release, List.of());
    }

    /** Like {@link #of}, but from the informer cache, which may lag. Does not block. */
    public List<Stored> cached(ReleaseName release) throws IOException {
        return byRelease(kubernetes.state().secrets().in(release.namespace())).getOrDefault(release, List.of());
    }

    /** Returns the contents of a revision. Does not block if they were read recently. */
    public Revision read(Stored stored) throws IOException {
        Optional<Revision> known = recall(stored);
        if (known.isPresent()) {
            return known.get();
        }
        synchronized (decoding) {
            known = recall(stored);
            return known.isPresent() ? known.get() : load(stored);
        }
    }

    /** Passes on each object of a revision that {@link #read} has accepted, including its hooks. */
    public void forEachObject(Stored stored, Handler<ChartObject> handler) throws IOException {
        try (MemoryBudget budget = MemoryBudget.open("The Helm release")) {
            String manifests;
            synchronized (decoding) {
                try (MemoryBudget tree = budget.part()) {
                    manifests = ReleaseCodec.manifests(decode(fetch(stored), tree));
                }
                budget.charge(2L * manifests.length());
            }
            ChartObject.forEach(new StringReader(manifests), stored.release().namespace(), budget, handler);
        }
    }

    /** Returns the rendered {@code NOTES.txt} of a revision, which may contain secrets; empty if there is none. */
    public String notes(Stored stored) throws IOException {
        synchronized (decoding) {
            try (MemoryBudget budget = MemoryBudget.open("The Helm release")) {
                return decode(fetch(stored), budget).at("/info/notes").asString("");
            }
        }
    }

    /** Returns false if a revision is corrupt or too large. Helm may still be able to read it. */
    public boolean isReadable(Stored stored) throws IOException {
        try {
            read(stored);
            return true;
        } catch (RefusedException e) {
            if (e.reason().is(ApplicationRefusals.UNREADABLE)) {
                return false;
            }
            throw e;
        }
    }

    private Revision load(Stored stored) throws IOException {
        Secret secret = fetch(stored);
        try (MemoryBudget budget = MemoryBudget.open("The Helm release")) {
            Revision revision = ReleaseCodec.toRevision(stored, decode(secret, budget), budget);
            remember(stored, revision);
            return revision;
        } catch (IOException e) {
            if (e instanceof RefusedException refused && refused.refusal().equals(MemoryBudget.BUSY)) {
                throw e;
            }
            throw new RefusedException(ApplicationRefusals.UNREADABLE, String.valueOf(e.getMessage()), e);
        } catch (RuntimeException | StackOverflowError e) {
            // The Secret can be forged, and a parser's bug must not stop the status of the other applications.
            String cause = e.getClass().getSimpleName(); // its message may quote the values
            Optional<StackTraceElement> origin = Stream.of(e.getStackTrace())
                    .filter(frame -> !frame.getClassName().startsWith("java."))
                    .findFirst();
            String place = origin.map(frame -> " in " + frame.getFileName() + ":" + frame.getLineNumber())
                    .orElse("");
            throw new RefusedException(
                    ApplicationRefusals.UNREADABLE, "The Helm release cannot be parsed: " + cause + place, e);
        }
    }

    private synchronized Optional<Revision> recall(Stored stored) {
        return Optional.ofNullable(byUid.get(stored.uid()));
    }

    private synchronized void remember(Stored stored, Revision revision) {
        byUid.put(stored.uid(), revision);
        cachedBytes += revision.heapBytes();
        Iterator<Revision> leastRecent = byUid.values().iterator();
        while (cachedBytes > MAX_CACHED) {
            cachedBytes -= leastRecent.next().heapBytes();
            leastRecent.remove();
        }
    }

    /**
     * Marks an interrupted revision as failed. Helm refuses to upgrade a pending release, and has no command that
     * unlocks one; Flux's Helm controller does the same. Fails if the revision has changed in the meantime.
     */
    public void markInterrupted(Stored stored) throws IOException {
        Secret secret = fetch(stored);
        try (MemoryBudget budget = MemoryBudget.open("The Helm release")) {
            ObjectNode release = decode(secret, budget);
            release.withObject("/info").put("status", "failed").put("description", "Interrupted");
            secret.getData().put(DATA, ReleaseCodec.encode(release));
        }
        secret.getMetadata().getLabels().put("status", "failed");
        secret.getMetadata().setResourceVersion(stored.version());
        KubernetesClient api = kubernetes.api();
        ApiCalls.run(() -> api.resource(secret).update());
    }

    private Secret fetch(Stored stored) throws IOException {
        KubernetesClient api = kubernetes.api();
        ReleaseName release = stored.release();
        String name = "sh.helm.release.v1." + release.name() + ".v" + stored.number();
        return ApiCalls.get(() -> Optional.ofNullable(api.secrets()
                        .inNamespace(release.namespace())
                        .withName(name)
                        .get()))
                .filter(secret -> stored.uid().equals(secret.getMetadata().getUid()))
                .orElseThrow(
                        () -> new IOException("Revision " + stored.number() + " of the Helm release no longer exists"));
    }

    private static ObjectNode decode(Secret secret, MemoryBudget budget) throws IOException {
        return ReleaseCodec.decode(secret.getData().getOrDefault(DATA, ""), budget);
    }
}
