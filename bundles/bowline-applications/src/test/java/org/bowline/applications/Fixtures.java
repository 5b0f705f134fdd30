package org.bowline.applications;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.MemoryBudget;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.HostId;
import org.bowline.applications.helm.Releases.Stored;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.helm.Revision;
import org.bowline.applications.model.Action;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.state.Application;
import org.bowline.applications.state.Application.Finished;
import org.bowline.applications.state.Request;
import org.bowline.applications.values.Values;
import org.bowline.testkit.TestIdentity;
import org.bowline.volumes.api.Volumes.Volume;

/** Records and Kubernetes objects of the application {@code shop}. */
public final class Fixtures {
    public static final ReleaseName SHOP = new ReleaseName("shop", "shop");
    public static final Application NEW = Application.of("cluster", SHOP);
    public static final HostId HOST = new TestIdentity().id();

    private static final KubernetesSerialization YAML = new KubernetesSerialization();

    private Fixtures() {}

    public static <T> T object(Class<T> type, String yaml) {
        return YAML.unmarshal("---\n" + yaml, type);
    }

    public static Digest digest(int number) {
        return new Digest("sha256:%064x".formatted(number));
    }

    public static Revision revision(String... documents) {
        try (MemoryBudget budget = MemoryBudget.open("The chart")) {
            Rendered rendered = Rendered.parse(new StringReader(String.join("\n---\n", documents)), "shop", budget);
            return new Revision(1, "shop", "1.0.0", "", "", Values.NONE, rendered);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static Stored stored(int number, String status) {
        return new Stored(SHOP, number, status, Instant.EPOCH, "uid-" + number, "1");
    }

    public static Secret releaseSecret(String namespace, String name, String status) {
        return object(Secret.class, """
                metadata:
                  namespace: %1$s
                  name: sh.helm.release.v1.%2$s.v1
                  uid: %2$s@%1$s
                  creationTimestamp: '2026-01-01T00:00:00Z'
                  labels: {status: %3$s}
                """.formatted(namespace, name, status));
    }

    /** Returns a request whose id, package and snapshot are numbered after the revision that it starts from. */
    public static Request request(Action action, int base) {
        return request(action, base, action == Action.UPGRADE ? "snapshot-" + base : "");
    }

    public static Request request(Action action, int base, String snapshot) {
        return request(action, base, snapshot, false);
    }

    private static Request request(Action action, int base, String snapshot, boolean stopped) {
        return new Request(
                "app-" + base,
                action,
                "1.0.0",
                action == Action.UNINSTALL ? null : digest(base),
                null,
                List.of(),
                base,
                base,
                0,
                true,
                stopped,
                List.of(),
                snapshot,
                Map.of(),
                300,
                Actor.SYSTEM,
                Instant.EPOCH);
    }

    public static Finished succeeded(Action action, int base) {
        return new Finished(
                request(action, base), action == Action.UNINSTALL ? List.of() : List.of(base + 1), Instant.EPOCH, "");
    }

    public static Finished rolledBack(int base) {
        return new Finished(request(Action.UPGRADE, base), List.of(base + 2, base + 1), Instant.EPOCH, "It failed");
    }

    /** Returns a failed upgrade of a stopped application. */
    public static Finished stoppedAgain(int base) {
        return new Finished(request(Action.UPGRADE, base, "", true), List.of(base + 1), Instant.EPOCH, "It failed");
    }

    public static Volume volume(String name, String claim) {
        return new Volume(name, "shop/" + claim, HOST, "b", Optional.of(1L));
    }
}
