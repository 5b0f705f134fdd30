package org.bowline.time;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.bowline.api.Actor;
import org.bowline.api.audit.Audit;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.group.GroupView;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.ClockDifference;
import org.bowline.time.TimeSource.Kind;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sets this host's clock to the leaders' time. Every host, including a leader, measures all leaders and applies the
 * same rule.
 *
 * @param measure reads another host's clock
 */
record ClockSynchroniser(HostClock clock, Function<HostId, Optional<Sample>> measure, Audit audit) {
    private static final Logger LOG = LoggerFactory.getLogger(ClockSynchroniser.class);

    /** The largest offset that is tolerated, in ms. It exceeds any measuring error, so equal clocks are never set. */
    private static final long TOLERANCE = 2 * TimeProtocol.MAX_ROUND_TRIP;

    /** The largest offset that is slewed, in ms. That takes five and a half hours. */
    private static final long MAX_SLEW = 10_000;

    private static final long SLEW_TARGET = 200; // ms; a slew corrects 150 ms between two measurements
    private static final int MAX_FOLLOWERS = 9; // that a leader measures

    /**
     * Measures the other clocks, and corrects this one if necessary.
     *
     * @param reachable the hosts that are worth contacting
     * @throws IOException if the clock cannot be set
     */
    TimeSource synchronise(GroupView view, Set<HostId> reachable) throws IOException {
        List<Sample> leaders = samples(view, view.voters(), reachable);
        if (leaders.size() <= view.voters().size() / 2) { // a minority might consist of the one wrong clock
            return new TimeSource(Kind.OWN_CLOCK, "Waiting for a majority of the leaders to respond.");
        }
        Sample reference = Sample.ofLeaders(leaders)
                .orElseGet(() -> Sample.ofLostLeaders(leaders, samples(view, followers(view, reachable), reachable)));
        if (Math.abs(reference.offset()) > (clock.isSlewing() ? SLEW_TARGET : TOLERANCE)) {
            if (clock.checkNtp()) {
                return GroupTime.NTP;
            }
            correct(view, reference);
        } else {
            clock.stopSlewing();
        }
        if (reference.isLost() && view.voters().contains(reference.host())) {
            return new TimeSource(Kind.OWN_CLOCK, "The leaders lost their time while they were off. Set their clocks.");
        }
        clock.accept();
        return view.voters().contains(reference.host()) || view.voter()
                ? new TimeSource(Kind.LEADERS, view.voter() ? "This leader serves time to the site." : "")
                : new TimeSource(Kind.OWN_CLOCK, "Waiting for the leaders, which lost their time while they were off.");
    }

    /** A follower considers only itself, so that it never takes its time from another follower. */
    private static List<HostId> followers(GroupView view, Set<HostId> reachable) {
        return !view.voter()
                ? List.of(view.self())
                : reachable.stream()
                        .filter(host -> !view.voters().contains(host))
                        .sorted()
                        .limit(MAX_FOLLOWERS)
                        .toList();
    }

    private List<Sample> samples(GroupView view, Collection<HostId> hosts, Set<HostId> reachable) {
        HostClock.Reading own = clock.read();
        return hosts.stream()
                .filter(reachable::contains)
                .map(host -> host.equals(view.self())
                        ? Optional.of(new Sample(host, 0, own.ntp(), own.lost()))
                        : measure.apply(host))
                .flatMap(Optional::stream)
                .toList();
    }

    private void correct(GroupView view, Sample reference) throws IOException {
        String source = "the time of " + view.name(reference.host()) + "; the clock was "
                + new ClockDifference(Math.round(-reference.offset() / 1000.0)).text();
        if (Math.abs(reference.offset()) > MAX_SLEW) {
            clock.step(reference.offset());
            record("time.step", "Set the clock to " + source);
            return;
        }
        boolean continues = clock.isSlewing();
        clock.slew(reference.offset());
        if (!continues) {
            record("time.slew", "Began to slew the clock towards " + source);
        }
    }

    private void record(String action, String detail) {
        LOG.info("{}", detail);
        audit.record(AuditEvent.done(Actor.SYSTEM, action, "", detail));
    }
}
