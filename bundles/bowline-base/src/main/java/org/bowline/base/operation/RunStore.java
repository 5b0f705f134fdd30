package org.bowline.base.operation;

import java.io.IOException;
import java.util.List;
import org.bowline.api.Subscription;
import org.bowline.api.group.Commit;
import org.jspecify.annotations.Nullable;

/** Where an {@link OperationLog} keeps its records. Thread-safe. Only {@link #replace} blocks. */
public interface RunStore<T> {
    /** Returns all records, with the newest of each subject first. */
    List<Run<T>> all();

    /** Returns the records of a subject, newest first. Only the first can be running. */
    List<Run<T>> of(String subject);

    /**
     * Durably replaces a running operation, or adds one.
     *
     * @param expected the subject's running operation; null if it must have none
     * @param along changes to commit atomically with the record, or null
     * @return false, without any change, if the running operation is not the expected one
     * @throws IOException if a precondition of {@code along} fails, or if the write fails. In the latter case it may
     *     still take effect
     */
    boolean replace(@Nullable Run<T> expected, Run<T> next, @Nullable Commit along) throws IOException;

    /** Registers a change listener, which must not block. */
    Subscription watch(Runnable changed);
}
