package org.bowline.shell;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.content.HostContentStatus;
import org.bowline.api.content.Kind;
import org.bowline.api.content.Uploads;
import org.bowline.api.identity.HostId;
import org.bowline.base.archive.TarReader;

/** A fake catalog that accepts uploads and can be populated by tests. */
public final class FakeContent implements Catalog, Uploads {
    /** The status of an item that is half synced. */
    public static final HostContentStatus HALF =
            new HostContentStatus(HostContentStatus.State.SYNCING, 50, 2048, "alpha", 1024, "", "");

    public final List<String> acts = new ArrayList<>();
    public volatile List<CatalogItem> items = List.of();
    public volatile Map<HostId, Map<Digest, HostContentStatus>> holdings = Map.of();
    public volatile List<Shortage> shortages = List.of();
    public volatile boolean full;
    public volatile boolean follower;
    private Optional<Upload> open = Optional.empty();
    private long count;

    /** Returns a digest that consists of a single repeated hex digit. */
    public static Digest digest(String letter) {
        return new Digest(Digest.PREFIX + letter.repeat(64));
    }

    /** Returns a catalog item with the given name, revision and digest. */
    public static CatalogItem item(String name, int revision, Digest digest) {
        return new CatalogItem(
                digest,
                name,
                revision,
                4096,
                Kind.FILE,
                digest,
                new Actor("ada", "rest"),
                FakePairing.SELF,
                Instant.parse("2026-11-24T10:00:00Z"),
                List.of(),
                List.of(),
                0,
                "");
    }

    @Override
    public List<CatalogItem> items() {
        return items;
    }

    @Override
    public Optional<CatalogItem> item(Digest digest) {
        return items.stream().filter(item -> item.digest().equals(digest)).findFirst();
    }

    @Override
    public Map<HostId, Map<Digest, HostContentStatus>> statusByHost() {
        return holdings;
    }

    @Override
    public void remove(Digest digest, Optional<String> name, Actor actor) {
        acts.add("retire " + digest.hex().charAt(0) + " by " + actor.name());
    }

    @Override
    public void removeFolder(String folder, Actor actor) {
        acts.add("retire " + folder + " by " + actor.name());
    }

    @Override
    public List<Shortage> shortages(long bytes) {
        return shortages;
    }

    @Override
    public void retryNow() {
        acts.add("retry");
    }

    @Override
    public Subscription watch(Runnable changed) {
        return () -> {};
    }

    @Override
    public Upload create(String name, OptionalLong length, Actor actor) throws RefusedException {
        if (follower) {
            throw new RefusedException(Refusal.USE_THE_LEADER, "Use the leader beta");
        }
        Upload upload = new Upload("u-1", name, 0, length, actor, OptionalLong.empty());
        open = Optional.of(upload);
        return upload;
    }

    @Override
    public Upload append(String id, long offset, InputStream bytes) throws IOException {
        if (full) {
            throw new RefusedException(Refusal.STORE_FULL, "The upload needs 4 KiB more.");
        }
        count = bytes.readAllBytes().length;
        return open.orElseThrow();
    }

    @Override
    public CatalogItem finish(String id, Optional<Digest> expected) throws IOException {
        Digest digest = digest("c");
        if (expected.isPresent() && !expected.get().equals(digest)) {
            throw new RefusedException(Refusal.CHECKSUM_MISMATCH, "The digest is " + digest + ".");
        }
        acts.add("added " + count + " bytes as " + open.orElseThrow().name());
        open = Optional.empty();
        return item("added", 1, digest);
    }

    @Override
    public UploadResult upload(FileMetadata file, long from, InputStream bytes, Actor actor) throws IOException {
        append(create(file.name(), file.length(), actor).id(), from, bytes);
        return new UploadResult(finish("u-1", file.digest()), count);
    }

    @Override
    public UnpackResult unpack(InputStream archive, Actor actor) throws IOException {
        TarReader tar = new TarReader(archive, IOException::new, path -> true);
        List<CatalogItem> taken = new ArrayList<>();
        for (var member = tar.next(); member.isPresent(); member = tar.next()) {
            String text = new String(tar.content().readAllBytes(), StandardCharsets.UTF_8);
            acts.add("added " + text + " as " + member.get().path());
            taken.add(item(member.get().path(), 1, digest("c")));
        }
        return new UnpackResult(taken, 0);
    }

    @Override
    public Optional<Upload> findInterrupted(String name, Actor actor) {
        return Optional.empty();
    }

    @Override
    public void cancel(String id) {
        acts.add("cancelled");
        open = Optional.empty();
    }

    @Override
    public List<Upload> all() {
        return open.stream().toList();
    }

    @Override
    public Optional<Upload> find(String id) {
        return open;
    }
}
