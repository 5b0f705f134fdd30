package org.bowline.site.plan;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Entry;
import org.bowline.api.group.Group;
import org.bowline.api.group.Precondition;
import org.bowline.api.group.Slice;
import org.bowline.site.file.ApplyAttempt;
import org.bowline.site.file.Variable;
import org.bowline.site.targets.Target;
import org.bowline.spi.rest.Role;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** What site packages have done to this site. It is in the group's state. Thread-safe and non-blocking. */
@Component(service = SiteHistory.class)
public final class SiteHistory {
    private static final String KEY = "site";

    private final Slice<State> slice;
    private final Slice<Baseline> baselines;

    /**
     * The attempts and the variables.
     *
     * @param last the most recent attempt; null if there has been none
     * @param completed the most recent attempt that succeeded; null if none has
     * @param variables the values that users have entered, without secrets
     * @param unconfirmed the variables whose values no admin has entered or confirmed
     */
    public record State(
            @Nullable ApplyAttempt last,
            @Nullable ApplyAttempt completed,
            Map<String, String> variables,
            List<String> unconfirmed) {
        static final State NONE = new State(null, null, Map.of(), List.of());

        public State {
            variables = Collections.unmodifiableMap(new TreeMap<>(variables));
            unconfirmed = List.copyOf(unconfirmed);
        }

        /** Returns the state after an attempt has begun. */
        public State started(ApplyAttempt attempt, Answers answers, Role role) {
            Map<String, String> all = new TreeMap<>(variables);
            all.putAll(answers.toRemember());
            // An earlier package may have had a secret in an ordinary variable.
            answers.variables().stream()
                    .filter(Variable::isSecret)
                    .map(Variable::name)
                    .forEach(all::remove);
            Set<String> names = new TreeSet<>(unconfirmed);
            names.retainAll(all.keySet());
            if (role.covers(Role.ADMIN)) {
                // The plan has not shown a remembered value that is invalid for this package.
                answers.values(false).forEach((name, shown) -> {
                    if (shown.equals(all.get(name))) {
                        names.remove(name);
                    }
                });
            } else {
                names.addAll(all.keySet().stream()
                        .filter(name -> !Objects.equals(all.get(name), variables.get(name)))
                        .toList());
            }
            return new State(attempt, completed, all, List.copyOf(names));
        }

        /** Returns the state after the last attempt has ended. The failure is empty if it has succeeded. */
        public State ended(String failure) {
            if (last == null) {
                return this;
            }
            ApplyAttempt ended = last.ended(failure);
            return new State(ended, failure.isEmpty() ? ended : completed, variables, unconfirmed);
        }
    }

    @Activate
    public SiteHistory(@Reference Group group) {
        slice = group.slice("site-packages", State.class);
        baselines = group.slice("site-baselines", Baseline.class);
    }

    public State state() {
        return slice.get(KEY).map(Entry::value).orElse(State.NONE);
    }

    /** Returns a commit that replaces the state, unless that has changed since it was read. */
    public Commit replace(State before, State next, Actor actor) throws RefusedException {
        Optional<Entry<State>> entry = slice.get(KEY);
        if (!entry.map(Entry::value).orElse(State.NONE).equals(before)) {
            throw new RefusedException(Refusal.STALE_REVISION, "Another site package was applied concurrently");
        }
        Precondition unchanged = entry.map(found -> slice.unchanged(KEY, found)).orElse(slice.absent(KEY));
        return new Commit(List.of(slice.put(KEY, next)), List.of(unchanged), actor);
    }

    public Baseline baseline(Target target) {
        return baselines.get(target.id()).map(Entry::value).orElse(Baseline.NONE);
    }

    /** Returns a commit that stores the baseline of a target. */
    public Commit settle(Target target, Baseline baseline) {
        return Commit.of(Actor.SYSTEM, baselines.put(target.id(), baseline));
    }
}
