package org.bowline.content;

import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.content.ContentStore.Space;
import org.bowline.api.peers.HealthCheck;
import org.bowline.content.store.ByteSizes;
import org.bowline.content.store.DiskContentStore;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Reports a problem when the content store is full or not writable. */
@Component
public final class StoreHealth implements HealthCheck {
    private final DiskContentStore store;

    @Activate
    public StoreHealth(@Reference DiskContentStore store) {
        this.store = store;
    }

    @Override
    public String name() {
        return "store-space";
    }

    @Override
    public List<String> tags() {
        return List.of("storage");
    }

    @Override
    public Optional<Reason> problem() {
        if (!store.isWritable()) {
            return Optional.of(new Reason(
                    "The content store is not writable", "Check the disk and the ownership of the data directory."));
        }
        try {
            Space space = store.space();
            return space.free() > 0
                    ? Optional.empty()
                    : Optional.of(new Reason(
                            "The store is full: " + ByteSizes.text(space.used()) + " used", Refusal.STORE_FULL.fix()));
        } catch (UncheckedIOException e) {
            return Optional.of(new Reason("Cannot determine the free space of the content store", "Check the disk."));
        }
    }
}
