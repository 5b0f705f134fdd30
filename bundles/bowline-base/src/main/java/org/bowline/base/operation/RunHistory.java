package org.bowline.base.operation;

import java.util.List;
import java.util.stream.Stream;
import org.bowline.base.json.Json;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;

/**
 * The recent operations on one subject, newest first.
 *
 * @param scope see {@link GroupRunStore}
 */
record RunHistory<T>(String scope, List<Run<T>> runs) {
    private static final int LENGTH = 5;

    RunHistory {
        runs = List.copyOf(runs);
    }

    static JavaType jsonType(Class<?> state) {
        return Json.MAPPER.getTypeFactory().constructParametricType(RunHistory.class, state);
    }

    /** Returns whether exactly the expected operation is running, or none if it is null. */
    boolean hasRunning(@Nullable Run<T> expected) {
        boolean idle = runs.isEmpty() || runs.get(0).finished();
        return expected == null ? idle : !idle && runs.get(0).sameVersionAs(expected);
    }

    RunHistory<T> with(Run<T> newest) {
        Stream<Run<T>> earlier = runs.stream().filter(Run::finished);
        return new RunHistory<>(
                scope, Stream.concat(Stream.of(newest), earlier).limit(LENGTH).toList());
    }
}
