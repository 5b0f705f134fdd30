package org.bowline.volumes;

import org.bowline.api.Subscription;
import org.bowline.volumes.api.VolumeUser;
import org.bowline.volumes.state.Jobs;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Passes the {@link VolumeUser} to the jobs. They cannot reference it, because it depends on them. */
@Component(
        immediate = true,
        service = {})
public final class VolumeUserBinding {
    private final Subscription registration;

    @Activate
    public VolumeUserBinding(@Reference Jobs jobs, @Reference VolumeUser user) {
        registration = jobs.register(user);
    }

    @Deactivate
    public void close() {
        registration.close();
    }
}
