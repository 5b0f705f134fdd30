package org.bowline.group;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.bowline.api.group.Group;
import org.bowline.api.group.Member;
import org.bowline.api.identity.HostId;
import org.bowline.base.file.StateFile;
import org.bowline.base.json.Json;

/**
 * Tracks which members lost contact with this voter because it was down. The tracker relies only on local observations:
 * followers can fake a lost leader by blocking their own route to it, but they cannot fake an outage of the leader
 * itself.
 *
 * <p>An outage is a period of at least {@link Group#LEADER_LOST_TIMEOUT} during which the agent was stopped or frozen.
 * Members that were in contact when the outage began are <em>stranded</em>, and remain so until they report being in
 * this group again.
 *
 * <p>Two files in {@code group/} preserve this information across restarts: {@code contacts} contains a
 * {@link Contacts} record as JSON, and {@code alive} contains the time of the last update in epoch milliseconds (8
 * bytes). The {@code alive} file is not synced, so a power failure can make an outage appear up to 30 seconds longer.
 *
 * <p>Only one thread at a time may update the tracker; any thread may call {@link #wasDownFor}.
 */
final class OutageTracker {
    /** @param newestLink the highest link number seen so far among the other members */
    private record Contacts(String group, long newestLink, Set<HostId> inContact, Set<HostId> stranded) {
        Contacts {
            inContact = Set.copyOf(inContact);
            stranded = Set.copyOf(stranded);
        }
    }

    private static final Contacts NONE = new Contacts("", 0, Set.of(), Set.of());

    /**
     * Presence reports a member as reachable for 5 s after its last heartbeat. That time plus this grace period must be
     * less than {@link Group#LEADER_LOST_TIMEOUT}.
     */
    private static final long GRACE = Group.LEADER_LOST_TIMEOUT.minusSeconds(10).toNanos();

    /** After the agent has been frozen, presence returns stale data for up to 5 s. */
    private static final long STALE_PRESENCE = Duration.ofSeconds(8).toNanos();

    private static final long INTERVAL = Duration.ofMillis(500).toNanos();

    private final HostId self;
    private final StateFile contactsFile;
    private final Path aliveFile;
    private final InstantSource clock;
    private final LongSupplier nanos;
    private final Map<HostId, Long> lastSeen = new HashMap<>(); // nanoTime, for each member in contact
    private volatile Contacts contacts = NONE;
    private Contacts saved = NONE;
    private long updatedAt;
    private long staleUntil;

    /** @param directory the {@code group/} directory */
    OutageTracker(HostId self, Path directory, InstantSource clock, LongSupplier nanos) {
        this.self = self;
        this.contactsFile = new StateFile(directory.resolve("contacts"));
        this.aliveFile = directory.resolve("alive");
        this.clock = clock;
        this.nanos = nanos;
        this.updatedAt = nanos.getAsLong();
        this.staleUntil = updatedAt;
    }

    /** Loads the data saved by the previous run. Called when the agent starts. */
    void resume(CurrentGroup current) throws IOException {
        saved = contactsFile
                .readOrDelete(bytes -> Json.read(bytes, Contacts.class))
                .orElse(NONE);
        Contacts before = saved.group().equals(current.group()) ? saved : NONE;
        updatedAt = nanos.getAsLong();
        before.inContact().forEach(member -> lastSeen.put(member, updatedAt));
        Set<HostId> stranded = new HashSet<>(before.stranded());
        if (wasStoppedLong()) {
            stranded.addAll(before.inContact());
        }
        contacts = new Contacts(current.group(), before.newestLink(), before.inContact(), stranded);
    }

    /** Treats a missing file or a backward clock jump as an outage, because either suggests a power failure. */
    private boolean wasStoppedLong() throws IOException {
        if (Files.notExists(aliveFile) || Files.size(aliveFile) != Long.BYTES) {
            return true;
        }
        long stopped =
                clock.millis() - ByteBuffer.wrap(Files.readAllBytes(aliveFile)).getLong();
        return stopped < 0 || stopped >= Group.LEADER_LOST_TIMEOUT.toMillis();
    }

    /**
     * Records that this host is running and which members are in contact. Call it at least every few seconds.
     *
     * @param reachable supplies the reachable hosts that report being in this group
     */
    void update(CurrentGroup current, Supplier<Set<HostId>> reachable) throws IOException {
        long now = nanos.getAsLong();
        if (!current.group().equals(contacts.group()) || !current.voter()) {
            lastSeen.clear();
            contacts = NONE;
        }
        // Detect new members by link number, because the member list shrinks while a voter replays its log.
        List<Member> linked = current.members().stream()
                .filter(member -> current.voter() && !member.id().equals(self) && member.link() > contacts.newestLink())
                .toList();
        if (now - updatedAt < INTERVAL && linked.isEmpty()) {
            return;
        }
        Set<HostId> stranded = new HashSet<>(contacts.stranded());
        if (now - updatedAt >= Group.LEADER_LOST_TIMEOUT.toNanos()) {
            stranded.addAll(contacts.inContact());
            staleUntil = now + STALE_PRESENCE;
        }
        updatedAt = now;
        Set<HostId> seen = linked.stream().map(Member::id).collect(Collectors.toCollection(HashSet::new));
        if (current.voter() && now - staleUntil >= 0) {
            seen.addAll(reachable.get());
        }
        seen.remove(self);
        if (current.challenge() != null) {
            seen.remove(current.challenge().by());
        }
        seen.forEach(member -> lastSeen.put(member, now));
        stranded.removeAll(seen);
        lastSeen.values().removeIf(at -> now - at >= GRACE);
        long newestLink = linked.stream().mapToLong(Member::link).max().orElse(contacts.newestLink());
        contacts = newestLink == 0 ? NONE : new Contacts(current.group(), newestLink, lastSeen.keySet(), stranded);
        save();
    }

    private void save() throws IOException {
        if (!contacts.inContact().isEmpty()) {
            byte[] time =
                    ByteBuffer.allocate(Long.BYTES).putLong(clock.millis()).array();
            Files.write(aliveFile, time, StandardOpenOption.CREATE, StandardOpenOption.WRITE); // overwrite in place
        }
        if (!contacts.equals(saved)) {
            contactsFile.write(Json.MAPPER.writeValueAsBytes(contacts));
            saved = contacts;
        }
    }

    /** See {@link Group#wasDownFor}. */
    boolean wasDownFor(String group, HostId member) {
        Contacts now = contacts;
        return now.group().equals(group) && now.stranded().contains(member);
    }
}
