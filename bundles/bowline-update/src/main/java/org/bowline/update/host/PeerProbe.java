package org.bowline.update.host;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Presence;
import org.bowline.api.peers.PresenceReport;

/**
 * Whether this host still hears others once something was installed: of those whom it heard before, one at least must
 * have reported since. Where the whole agent started again, its own REST must answer too. So must the Local UI, if it
 * did before. Only the thread of the module uses it.
 */
public final class PeerProbe {
    /** How long it waits for a report. */
    static final Duration PATIENCE = Duration.ofSeconds(15);

    /** The same for the Local UI, whose web server may have to start again. The installer waits 30 s for a verdict. */
    static final Duration FOR_THE_UI = Duration.ofSeconds(22);

    /** The same after a start of the whole agent, which other hosts dial less and less often. */
    static final Duration AFTER_A_START = Duration.ofSeconds(40);

    private final Presence presence;
    private final BooleanSupplier rest;
    private final BooleanSupplier ui;
    private final HostId self;
    private final LongSupplier nanos;
    private final Duration steady;
    private String order = "";
    private long since;

    /** @param steady for how long all was well when the installer said so: reports of that time count */
    public PeerProbe(Presence presence, ThisHost host, HostId self, LongSupplier nanos, Duration steady) {
        this.presence = presence;
        this.rest = host.rest();
        this.ui = host.ui();
        this.self = self;
        this.nanos = nanos;
        this.steady = steady;
    }

    /** Who can be reached now. */
    List<HostId> reached() {
        return presence.heard().entrySet().stream()
                .filter(each -> !each.getKey().equals(self) && each.getValue().reachable())
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** Whether the Local UI answers now. */
    boolean servesUi() {
        return ui.getAsBoolean();
    }

    /** What is wrong after that order: an empty text if nothing is; empty while it is not known. */
    Optional<String> wrong(UpdateAttempt last) {
        if (!last.order().equals(order)) {
            order = last.order();
            since = nanos.getAsLong();
        }
        Duration passed = Duration.ofNanos(nanos.getAsLong() - since);
        if (!last.peers().isEmpty() && !spoke(last, passed)) {
            return late(last, passed, PATIENCE, "None of the hosts that it could reach before answers any more");
        }
        if (last.cold() && !rest.getAsBoolean()) {
            return late(last, passed, PATIENCE, "Its own REST does not answer");
        }
        return last.ui() && !servesUi()
                ? late(last, passed, FOR_THE_UI, "Its Local UI does not answer any more")
                : Optional.of("");
    }

    private static Optional<String> late(UpdateAttempt last, Duration passed, Duration usual, String why) {
        Duration patience = last.cold() ? AFTER_A_START : usual;
        return passed.compareTo(patience) < 0 ? Optional.empty() : Optional.of(why);
    }

    private boolean spoke(UpdateAttempt last, Duration passed) {
        Map<HostId, PresenceReport> heard = presence.heard();
        return last.peers().stream()
                .map(heard::get)
                .anyMatch(said -> said != null && said.reachable() && said.age().compareTo(passed.plus(steady)) <= 0);
    }
}
