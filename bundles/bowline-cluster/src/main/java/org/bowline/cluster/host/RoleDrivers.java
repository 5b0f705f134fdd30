package org.bowline.cluster.host;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.RoleDriver;

/** The role drivers that are currently available. Drivers can be added and removed at any time. */
public record RoleDrivers(Supplier<List<RoleDriver>> all) {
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
