package org.bowline.api.group;

import java.util.List;
import org.bowline.api.Actor;

/**
 * A set of changes that are applied atomically.
 *
 * @param changes the changes, in the order in which they are applied
 * @param preconditions conditions that must all hold when the entry is applied
 * @param actor who requested the changes
 */
public record Commit(List<Change> changes, List<Precondition> preconditions, Actor actor) {
    public Commit {
        changes = List.copyOf(changes);
        preconditions = List.copyOf(preconditions);
        if (changes.isEmpty()) {
            throw new IllegalArgumentException("a commit must contain at least one change");
        }
    }

    /** Creates a commit without preconditions. */
    public static Commit of(Actor actor, Change... changes) {
        return new Commit(List.of(changes), List.of(), actor);
    }
}
