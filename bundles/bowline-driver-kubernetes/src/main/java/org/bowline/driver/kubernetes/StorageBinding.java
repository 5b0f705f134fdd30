package org.bowline.driver.kubernetes;

import org.bowline.api.Subscription;
import org.bowline.api.cluster.ClusterStorage;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Passes the {@link ClusterStorage} to the driver, which cannot reference a service that depends on it. */
@Component(
        immediate = true,
        service = {})
public final class StorageBinding {
    private final Subscription registration;

    @Activate
    public StorageBinding(@Reference KubernetesDriver driver, @Reference ClusterStorage storage) {
        registration = driver.register(storage);
    }

    @Deactivate
    public void close() {
        registration.close();
    }
}
