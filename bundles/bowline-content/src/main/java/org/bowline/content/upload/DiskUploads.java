package org.bowline.content.upload;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.Audit;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.content.UploadValidator;
import org.bowline.api.content.Uploads;
import org.bowline.api.group.Group;
import org.bowline.base.thread.ThreadPools;
import org.bowline.content.catalog.ContentSlice;
import org.bowline.content.store.DiskContentStore;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Uploads into the store. Each has its own directory until it is complete and listed. At most 4 of them receive bytes
 * at the same time, each with a thread {@code bowline-content-upload} and some 13 MiB of heap.
 *
 * <p>If nobody has touched an upload for an hour, the space for the rest of it is no longer reserved. After 7 days the
 * thread {@code bowline-content-stale} drops it. Both times are measured while the agent runs, and start again after a
 * restart, because the wall clock of a host may jump by years.
 */
@Component(immediate = true)
public final class DiskUploads implements Uploads {
    private static final Logger LOG = LoggerFactory.getLogger(DiskUploads.class);
    private static final int ID_LENGTH = 16; // bytes
    private static final int SLOTS = 4;
    private static final Duration SLOT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration STALE = Duration.ofDays(7);
    private static final String ADD = "content.add"; // in the audit log

    @Reference(policy = ReferencePolicy.DYNAMIC)
    volatile List<UploadValidator> validators = List.of();

    private final DiskContentStore store;
    private final Group group;
    private final Publication publication;
    private final Audit audit;
    private final LongSupplier nanoTime;
    private final UploadSlots slots = new UploadSlots(SLOTS, SLOT_TIMEOUT);
    private final Object endLock = new Object(); // of the one upload that cuts its last chunks
    private final SecureRandom random = new SecureRandom();
    private final Map<String, OpenUpload> open = new ConcurrentHashMap<>();
    private final PlainUploads plain;
    private final UploadLimits limits;
    private final ScheduledExecutorService stale = ThreadPools.timer("bowline-content-stale");

    /** Opens the uploads that a restart has interrupted. */
    @Activate
    public DiskUploads(
            @Reference DiskContentStore store,
            @Reference ContentSlice listing,
            @Reference Group group,
            @Reference Audit audit)
            throws IOException {
        this(store, listing, group, audit, System::nanoTime);
    }

    DiskUploads(DiskContentStore store, ContentSlice listing, Group group, Audit audit, LongSupplier nanoTime)
            throws IOException {
        this.store = store;
        this.group = group;
        this.publication = new Publication(store, listing, group, () -> validators);
        this.audit = audit;
        this.nanoTime = nanoTime;
        this.plain = new PlainUploads(open.values(), this::drop);
        this.limits = new UploadLimits(store, open.values(), nanoTime);
        try (DirectoryStream<Path> found =
                Files.newDirectoryStream(store.layout().uploads())) {
            for (Path directory : found) {
                try {
                    reopen(directory);
                } catch (IOException e) {
                    LOG.warn("The upload in {} cannot be read and is left alone", directory, e);
                }
            }
        }
    }

    @Activate
    void start() {
        stale.scheduleWithFixedDelay(this::dropStale, 1, 1, TimeUnit.HOURS);
    }

    /**
     * Requests may go on for a while. They write nothing any more, because the next component continues the uploads.
     */
    @Deactivate
    void stop() {
        open.values().forEach(upload -> upload.files().leave());
        stale.shutdown();
    }

    private void reopen(Path directory) throws IOException {
        UploadFiles files = new UploadFiles(store, directory);
        Optional<UploadDescription> description = files.description();
        if (description.isEmpty()) {
            files.delete();
            return;
        }
        String id = String.valueOf(directory.getFileName());
        OpenUpload upload = new OpenUpload(id, description.get(), files, store);
        files.mend();
        upload.reopen();
        upload.touch(nanoTime.getAsLong());
        open.put(id, upload);
    }

    @Override
    public Upload create(String name, OptionalLong length, Actor actor) throws IOException {
        return open(description(new Announced(name, length, Optional.empty()), actor, false))
                .view();
    }

    private static UploadDescription description(Announced file, Actor actor, boolean plain) {
        if (file.length().isPresent() && file.length().getAsLong() < 0) {
            throw new IllegalArgumentException("length " + file.length().getAsLong());
        }
        return new UploadDescription(
                file.name(),
                file.length().orElse(UploadDescription.UNKNOWN),
                actor,
                Instant.now(),
                plain,
                file.digest().orElse(null));
    }

    /**
     * One step of an upload. A refused step is written into the audit log together with the name of the content; what
     * was done is one line at the end, by {@link #finish}.
     */
    private <T> T step(UploadDescription upload, Audit.Action<T> step) throws IOException {
        try {
            RefusedException.throwIf(group.view().cannotChange(Instant.now())); // before all the bytes are sent
            return step.run();
        } catch (RefusedException e) {
            String name = ContentSlice.isName(upload.name()) ? upload.name() + ": " : "";
            audit.record(AuditEvent.refused(upload.actor(), ADD, "", e.refusal().code(), name + e.detail()));
            throw e;
        }
    }

    private OpenUpload open(UploadDescription description) throws IOException {
        return step(description, () -> create(description));
    }

    private synchronized OpenUpload create(UploadDescription description) throws IOException {
        limits.requireFew(description.actor().name());
        if (!ContentSlice.isName(description.name())) {
            throw new RefusedException(
                    Refusal.CONTENT_NAME_INVALID,
                    "The name has " + description.name().length() + " characters");
        }
        limits.requireSpace(description);
        String id = newId();
        UploadFiles files = directory(id);
        files.create(description);
        OpenUpload upload = new OpenUpload(id, description, files, store);
        upload.touch(nanoTime.getAsLong());
        plain.started(upload);
        open.put(id, upload);
        return upload;
    }

    private String newId() {
        byte[] id = new byte[ID_LENGTH];
        random.nextBytes(id);
        return HexFormat.of().formatHex(id);
    }

    @Override
    public Upload append(String id, long offset, InputStream bytes) throws IOException {
        OpenUpload upload = known(id);
        return step(upload.description(), () -> append(upload, offset, bytes));
    }

    private Upload append(OpenUpload upload, long offset, InputStream bytes) throws IOException {
        SenderStream sender = new SenderStream(bytes, nanoTime);
        String user = upload.description().actor().name();
        try (OpenUpload.Claim claim = upload.claim(sender)) {
            try (OpenUpload.Claim slot = slots.next(user, sender)) {
                upload.append(offset, sender);
            } catch (RefusedException e) {
                if (e.refusal() == Refusal.UPLOAD_TOO_LONG) {
                    drop(upload); // what came is not what was announced, nor its beginning
                }
                throw e;
            }
        } finally {
            upload.touch(nanoTime.getAsLong());
        }
        return upload.view();
    }

    private OpenUpload known(String id) throws RefusedException {
        OpenUpload upload = open.get(id);
        if (upload == null) {
            RefusedException.throwIf(group.view().cannotChange(Instant.now())); // the leader may know it
            throw OpenUpload.unknown(id);
        }
        return upload;
    }

    @Override
    public CatalogItem finish(String id, Optional<Digest> expected) throws IOException {
        OpenUpload upload = known(id);
        return step(upload.description(), () -> finish(upload, expected));
    }

    private CatalogItem finish(OpenUpload upload, Optional<Digest> expected) throws IOException {
        Optional<Digest> wanted =
                expected.or(() -> Optional.ofNullable(upload.description().digest()));
        try (OpenUpload.Claim claim = upload.claim()) {
            OpenUpload.Whole bytes = end(upload);
            if (wanted.isPresent() && !wanted.get().equals(bytes.digest())) {
                drop(upload);
                throw new RefusedException(
                        Refusal.CHECKSUM_MISMATCH,
                        "The bytes have " + bytes.digest() + ", announced was " + wanted.get());
            }
            CatalogItem item = publish(upload, bytes);
            drop(upload);
            LOG.info("{} is here: {} bytes, {}", item.name(), item.size(), item.digest());
            Actor actor = upload.description().actor();
            audit.record(AuditEvent.done(actor, ADD, item.digest().value(), ContentSlice.text(item)));
            return item;
        }
    }

    private CatalogItem publish(OpenUpload upload, OpenUpload.Whole bytes) throws IOException {
        try (FolderUpload decompressed = new FolderUpload(store, directory(newId()))) {
            return publication.publish(upload, bytes, decompressed);
        } catch (RefusedException e) {
            if (e.refusal().status() == HttpURLConnection.HTTP_BAD_REQUEST) { // the same bytes would fail again
                drop(upload);
            }
            throw e;
        }
    }

    private UploadFiles directory(String id) {
        return new UploadFiles(store, store.layout().uploads().resolve(id));
    }

    /** One at a time; it holds as much memory as an append, and never waits for a sender. */
    private OpenUpload.Whole end(OpenUpload upload) throws IOException {
        upload.touch(nanoTime.getAsLong());
        synchronized (endLock) {
            return upload.end();
        }
    }

    @Override
    public Taken take(Announced file, long from, InputStream bytes, Actor actor) throws IOException {
        UploadDescription description = description(file, actor, true);
        long before =
                from > 0 ? 0 : plain.kept(description).map(OpenUpload::offset).orElse(0L);
        OpenUpload upload = from == 0 ? open(description) : step(description, () -> plain.resume(description, from));
        String id = upload.view().id();
        boolean done = false;
        try {
            append(id, from, bytes);
            CatalogItem item = finish(id, file.digest());
            done = true;
            return new Taken(item, Math.min(item.size(), upload.added() + before));
        } finally {
            plain.ended(upload, done);
        }
    }

    @Override
    public Unpacked unpack(InputStream archive, Actor actor) throws IOException {
        return audit.during(actor, ADD, "", () -> unpackAll(archive, actor), done -> ContentSlice.text(done.items()));
    }

    private Unpacked unpackAll(InputStream archive, Actor actor) throws IOException {
        RefusedException.throwIf(group.view().cannotChange(Instant.now())); // before all the bytes are sent
        SenderStream sender = new SenderStream(archive, nanoTime);
        try (OpenUpload.Claim slot = slots.next(actor.name(), sender);
                FolderUpload folder = new FolderUpload(store, directory(newId()))) {
            folder.read(sender);
            Unpacked unpacked = new Unpacked(publication.publish(folder, actor), folder.added());
            LOG.info("Added {}", ContentSlice.text(unpacked.items()));
            return unpacked;
        }
    }

    @Override
    public Optional<Upload> kept(String name, Actor actor) {
        return plain.kept(name, actor).map(OpenUpload::view);
    }

    @Override
    public void cancel(String id) throws IOException {
        OpenUpload upload = known(id);
        RefusedException why = new RefusedException(Refusal.UPLOAD_UNKNOWN, "It was dropped");
        try (OpenUpload.Claim claim = upload.take(why)) {
            drop(upload);
        }
    }

    /** Drops uploads that nobody has touched for 7 days. */
    void dropStale() {
        long now = nanoTime.getAsLong();
        open.forEach((id, upload) -> {
            if (upload.untouched(now) >= STALE.toNanos()) {
                upload.claimIfIdle().ifPresent(claim -> dropStale(id, upload, claim));
            }
        });
    }

    private void dropStale(String id, OpenUpload upload, OpenUpload.Claim claim) {
        try (claim) {
            drop(upload);
            LOG.info(
                    "Dropped the upload of {}: untouched for {} days",
                    upload.description().name(),
                    STALE.toDays());
        } catch (IOException e) {
            LOG.warn("The upload {} could not be dropped; a restart tries again", id, e);
        }
    }

    private void drop(OpenUpload upload) throws IOException {
        if (!open.remove(upload.view().id(), upload)) {
            return;
        }
        upload.drop();
        store.sweepSoon();
    }

    @Override
    public List<Upload> all() {
        return open.values().stream().map(OpenUpload::view).toList();
    }

    @Override
    public Optional<Upload> find(String id) {
        return Optional.ofNullable(open.get(id)).map(OpenUpload::view);
    }
}
