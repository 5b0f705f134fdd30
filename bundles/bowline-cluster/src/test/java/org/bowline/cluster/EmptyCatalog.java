package org.bowline.cluster;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.Subscription;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.content.HostContentStatus;
import org.bowline.api.identity.HostId;

/** A catalog with no content. */
final class EmptyCatalog implements Catalog {
    @Override
    public List<CatalogItem> items() {
        return List.of();
    }

    @Override
    public Optional<CatalogItem> item(Digest digest) {
        return Optional.empty();
    }

    @Override
    public Map<HostId, Map<Digest, HostContentStatus>> statusByHost() {
        return Map.of();
    }

    @Override
    public void remove(Digest digest, Optional<String> name, Actor actor) {
        throw new IllegalArgumentException("no content " + digest);
    }

    @Override
    public void removeFolder(String folder, Actor actor) {
        throw new IllegalArgumentException("no folder " + folder);
    }

    @Override
    public List<Shortage> shortages(long bytes) {
        return List.of();
    }

    @Override
    public void retryNow() {
        // there are no transfers to retry
    }

    @Override
    public Subscription watch(Runnable changed) {
        return () -> {};
    }
}
