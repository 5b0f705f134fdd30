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
 * Tracks which members lost this voter because it was down. It uses only what this host observed: followers can fake a
 * lost leader by blocking their own route to it, but they cannot fake its outage.
 *
 * <p>An outage is a time of at least {@link Group#LOST} in which the agent was stopped or frozen. It strands the
 * members that were in contact until it began. A member is stranded until it reports to be in this group again.
 *
 * <p>Two files in {@code group/} carry this over a restart: {@code contacts}, a {@link Contacts} as JSON, and
 * {@code alive}, the time of the last update in ms since 1970 (8 bytes). The latter is not synced, so a power cut makes
 * an outage look up to half a minute longer.
 *
 * <p>One thread at a time updates; any thread may call {@link #wasDownFor}.
 */
final class OutageTracker {
    private record Contacts(String group, Set<HostId> inContact, Set<HostId> stranded) {
        Contacts {
            inContact = Set.copyOf(inContact);
            stranded = Set.copyOf(stranded);
        }
    }

    private static final Contacts NONE = new Contacts("", Set.of(), Set.of());

    /** Presence reports a member for 5 s after it fell silent. Adding this stays below {@link Group#LOST}. */
    private static final long GRACE = Duration.ofSeconds(20).toNanos();

    /** After a freeze, presence repeats for up to 5 s what it received before. */
    private static final long STALE_PRESENCE = Duration.ofSeconds(8).toNanos();

    private static final long INTERVAL = Duration.ofMillis(500).toNanos();

    private final HostId self;
    private final StateFile contactsFile;
    private final Path aliveFile;
    private final InstantSource clock;
    private final LongSupplier nanos;
    private final Map<HostId, Long> lastSeen = new HashMap<>(); // nanoTime, for each other member
    private volatile Contacts contacts = NONE;
    private Contacts saved = NONE;
    private long updatedAt;
    private long staleUntil;

    /** @param directory {@code group/} */
    OutageTracker(HostId self, Path directory, InstantSource clock, LongSupplier nanos) {
        this.self = self;
        this.contactsFile = new StateFile(directory.resolve("contacts"));
        this.aliveFile = directory.resolve("alive");
        this.clock = clock;
        this.nanos = nanos;
        this.updatedAt = nanos.getAsLong();
        this.staleUntil = updatedAt;
    }

    /** Reads what the last run left, when the agent starts. */
    void resume(CurrentGroup current) throws IOException {
        saved = contactsFile
                .readOrDrop(bytes -> Json.MAPPER.readValue(bytes, Contacts.class))
                .orElse(NONE);
        Contacts before = saved.group().equals(current.group()) ? saved : NONE;
        updatedAt = nanos.getAsLong();
        for (HostId member : others(current)) {
            lastSeen.put(member, before.inContact().contains(member) ? updatedAt : updatedAt - GRACE);
        }
        Set<HostId> stranded = new HashSet<>(before.stranded());
        if (wasStoppedLong()) {
            stranded.addAll(before.inContact());
        }
        contacts = new Contacts(current.group(), before.inContact(), stranded);
    }

    /** A lost file or a clock that went backwards points to a power cut, which counts as an outage. */
    private boolean wasStoppedLong() throws IOException {
        if (Files.notExists(aliveFile) || Files.size(aliveFile) != Long.BYTES) {
            return true;
        }
        long stopped =
                clock.millis() - ByteBuffer.wrap(Files.readAllBytes(aliveFile)).getLong();
        return stopped < 0 || stopped >= Group.LOST.toMillis();
    }

    /**
     * Records that this host is running, and who is in contact. Call it at least every few seconds.
     *
     * @param heard the hosts that are reachable and report to be in this group
     */
    void update(CurrentGroup current, Supplier<Set<HostId>> heard) throws IOException {
        long now = nanos.getAsLong();
        if (!current.group().equals(contacts.group()) || !current.voter()) {
            lastSeen.clear();
            contacts = NONE;
        }
        Set<HostId> members = current.voter() ? others(current) : Set.of();
        if (now - updatedAt < INTERVAL && members.equals(lastSeen.keySet())) {
            return;
        }
        Set<HostId> stranded = new HashSet<>(contacts.stranded());
        if (now - updatedAt >= Group.LOST.toNanos()) {
            stranded.addAll(contacts.inContact());
            staleUntil = now + STALE_PRESENCE;
        }
        updatedAt = now;
        lastSeen.keySet().retainAll(members);
        members.forEach(member -> lastSeen.putIfAbsent(member, now)); // it was linked just now
        if (!members.isEmpty() && now - staleUntil >= 0) {
            for (HostId host : heard.get()) {
                if (current.challenge() == null || !current.challenge().by().equals(host)) {
                    lastSeen.replace(host, now);
                    stranded.remove(host);
                }
            }
        }
        stranded.retainAll(members);
        Set<HostId> inContact = new HashSet<>(members);
        inContact.removeIf(member -> now - lastSeen.getOrDefault(member, now) >= GRACE);
        contacts = members.isEmpty() ? NONE : new Contacts(current.group(), inContact, stranded);
        save();
    }

    private void save() throws IOException {
        if (!contacts.inContact().isEmpty()) {
            byte[] time =
                    ByteBuffer.allocate(Long.BYTES).putLong(clock.millis()).array();
            Files.write(aliveFile, time, StandardOpenOption.CREATE, StandardOpenOption.WRITE); // in place
        }
        if (!contacts.equals(saved)) {
            contactsFile.write(Json.MAPPER.writeValueAsBytes(contacts));
            saved = contacts;
        }
    }

    private Set<HostId> others(CurrentGroup current) {
        return current.members().stream()
                .map(Member::id)
                .filter(id -> !id.equals(self))
                .collect(Collectors.toSet());
    }

    /** As {@link Group#wasDownFor}. */
    boolean wasDownFor(String group, HostId member) {
        Contacts now = contacts;
        return now.group().equals(group) && now.stranded().contains(member);
    }
}
