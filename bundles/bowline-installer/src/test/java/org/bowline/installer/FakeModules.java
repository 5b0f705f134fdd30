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

/** An agent whose features have one bundle and one component each; {@code bowline-x} is {@code org.bowline.x}. */
final class FakeModules implements InstalledFeatures {
    final Map<String, String> features = new TreeMap<>();
    final Map<String, String> failures = new HashMap<>();
    final Set<String> stopped = new HashSet<>();

    /** Bundles whose files the disk lost. */
    final Set<String> lost = new HashSet<>();

    /** Bundles that did not resolve when the agent started, and would now. */
    final Set<String> unresolved = new HashSet<>();

    final Set<String> unsatisfied = new HashSet<>();
    final Set<String> repositories = new TreeSet<>();
    final List<String> calls = new ArrayList<>();

    /** Parts and repositories that the features service does not take, such as {@code bowline-a/2}, with the reason. */
    final Map<String, String> refused = new HashMap<>();

    /** Calls, by number, that take the set and start none of its bundles. */
    final Set<Integer> halfDone = new HashSet<>();

    /** A part that hangs in its activation. */
    String hanging = "";

    /** A part that hangs in its stop. */
    String stuck = "";

    private String stopping = ""; // the bundle of the one that does

    /** What was restarted each time. */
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
    public void apply(FeatureVersions set, Set<String> managed, Set<String> wanted) throws Exception {
        calls.add(set.toString());
        onApply.run();
        Set<String> asked = new TreeSet<>(wanted);
        asked.addAll(List.of(set.toString().split(" ")));
        for (String each : asked) {
            if (refused.containsKey(each)) {
                throw new IOException(refused.get(each));
            }
        }
        repositories.addAll(wanted);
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

    /** As after a start without Karaf's cache: what the product brings is there, and no hang. */
    void startAnew(String product) {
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
    public ComponentSnapshot look(Set<String> more) {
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
