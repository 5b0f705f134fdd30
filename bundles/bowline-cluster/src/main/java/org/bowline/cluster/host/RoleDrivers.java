package org.bowline.cluster.host;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.ClusterStorage;
import org.bowline.api.cluster.RoleDriver;

/** The role drivers and their storage services that are currently available. They can come and go at any time. */
public record RoleDrivers(Supplier<List<RoleDriver>> all, Supplier<List<ClusterStorage>> storages) {
    public static final String NO_STORAGE = "The module that manages the cluster's volumes is not running";

    public Optional<ClusterStorage> storage(Cluster cluster) {
        return storages.get().stream()
                .filter(storage -> storage.driver().equals(cluster.provider().driver()))
                .findFirst();
    }

    /** A driver that is missing, for example during an update, may have storage. */
    public boolean mayHaveStorage(Cluster cluster) {
        return find(cluster.provider().driver()).map(RoleDriver::hasStorage).orElse(true);
    }

    public Optional<RoleDriver> find(String name) {
        return all.get().stream().filter(driver -> driver.name().equals(name)).findFirst();
    }

    /** Returns the driver with the given name, or throws {@code PROVIDER_UNKNOWN}. */
    public RoleDriver get(String name) throws RefusedException {
        return find(name)
                .orElseThrow(() -> new RefusedException(
                        Refusal.PROVIDER_UNKNOWN, "The " + name + " driver is not available on this host"));
    }
}
