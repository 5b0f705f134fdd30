package org.bowline.installer;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import org.bowline.base.installer.FeatureVersions;

/**
 * A fake agent in which each feature has one OSGi bundle and one component. The feature {@code bowline-x} contains
 * {@code org.bowline.x}.
 */
final class FakeModules implements InstalledFeatures {
    final Map<String, String> features = new TreeMap<>();
    final Map<String, String> failures = new HashMap<>();
    final Set<String> stopped = new HashSet<>();

    /** OSGi bundles whose files are missing from the disk. */
    final Set<String> lost = new HashSet<>();

    /** OSGi bundles that did not resolve at startup but would resolve on a retry. */
    final Set<String> unresolved = new HashSet<>();

    final Set<String> unsatisfied = new HashSet<>();
    final Set<String> repositories = new TreeSet<>();
    final List<String> calls = new ArrayList<>();

    /** Features (such as {@code bowline-a/2}) and repositories that the features service rejects, with the reason. */
    final Map<String, String> refused = new HashMap<>();

    /** The sequence numbers of calls that should install the features without starting their OSGi bundles. */
    final Set<Integer> halfDone = new HashSet<>();

    /** A feature that hangs during activation. */
    String hanging = "";

    /** A feature that hangs while stopping. */
    String stuck = "";

    private String stopping = ""; // the OSGi bundle that is stuck in the stopping state

    /** The components restarted by each call. */
    final List<String> restarted = new ArrayList<>();

    Runnable onApply = () -> {};
    boolean started = true;
    boolean ending;

    FakeModules(String... parts) {
        features.putAll(FeatureVersions.parse(String.join(" ", parts)).versions());
    }

    static String bundle(String feature) {
        return "org." + feature.replace('-', '.');
    }

    @Override
    public FeatureVersions features() {
        return new FeatureVersions(features);
    }

    @Override
    public void apply(FeatureVersions set, Set<String> managed, Set<String> desired) throws Exception {
        calls.add(set.toString());
        onApply.run();
        Set<String> requested = new TreeSet<>(desired);
        requested.addAll(List.of(set.toString().split(" ")));
        for (String each : requested) {
            if (refused.containsKey(each)) {
                throw new IOException(refused.get(each));
            }
        }
        repositories.addAll(desired);
        if (features().toString().contains(stuck) && !stuck.isEmpty()) {
            stopping = bundle(stuck.replaceFirst("/.*", ""));
            new CountDownLatch(1).await();
        }
        features.keySet().removeAll(managed);
        features.putAll(set.versions());
        stopped.clear();
        if (halfDone.contains(calls.size())) {
            set.versions().keySet().forEach(name -> stopped.add(bundle(name)));
        }
        if (set.toString().contains(hanging) && !hanging.isEmpty()) {
            new CountDownLatch(1).await();
        }
    }

    /** Simulates a start without Karaf's cache: the built-in features are installed and nothing hangs. */
    void restartClean(String product) {
        stuck = "";
        stopping = "";
        hanging = "";
        features.putAll(FeatureVersions.parse(product).versions());
    }

    @Override
    public void forget(Set<String> unneeded) {
        repositories.removeAll(unneeded);
    }

    @Override
    public ComponentSnapshot snapshot(Set<String> more) {
        List<ComponentSnapshot.BundleStatus> bundles = new ArrayList<>();
        Map<String, ComponentSnapshot.ComponentStatus> components = new HashMap<>();
        features.forEach((feature, version) -> {
            String name = bundle(feature);
            if (lost.contains(name)) {
                return;
            }
            boolean active = !stopped.contains(name) && !unresolved.contains(name) && !name.equals(stopping);
            String other = name.equals(stopping) ? ComponentSnapshot.STOPPING : "not started";
            bundles.add(new ComponentSnapshot.BundleStatus(name, version, active, active ? "active" : other));
            if (active) {
                String failure = failures.getOrDefault(feature + "/" + version, "");
                components.put(
                        name + "/Component",
                        new ComponentSnapshot.ComponentStatus(
                                failure.isEmpty() && !unsatisfied.contains(name), failure));
            }
        });
        return new ComponentSnapshot(bundles, components);
    }

    @Override
    public String causes(String name) {
        return "";
    }

    @Override
    public void restart(Set<String> names) {
        restarted.add(String.join(" ", new TreeSet<>(names)));
    }

    @Override
    public void startUnresolved() {
        unresolved.clear();
    }

    @Override
    public boolean started() {
        return started;
    }

    @Override
    public boolean ending() {
        return ending;
    }
}
