package org.bowline.content.store;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import org.bowline.base.file.AtomicFiles;

/** Flushes many files to disk in parallel, which is much faster than flushing them one by one. */
record ParallelForce(ExecutorService threads) {
    /**
     * Blocks until all paths have been flushed to disk.
     *
     * @throws org.bowline.api.RefusedException {@code BEING_UPDATED} if the store is closed
     */
    void all(Collection<Path> paths) throws IOException {
        if (paths.size() == 1 && !threads.isShutdown()) {
            AtomicFiles.force(paths.iterator().next()); // handing off to another thread would only add latency
            return;
        }
        List<Callable<Void>> all = new ArrayList<>();
        for (Path path : paths) {
            all.add(() -> {
                AtomicFiles.force(path);
                return null;
            });
        }
        try {
            for (Future<Void> one : threads.invokeAll(all)) {
                one.get();
            }
        } catch (RejectedExecutionException e) {
            throw StoreCapacity.closed(e);
        } catch (ExecutionException e) {
            throw new IOException("Cannot flush a file to disk", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("Interrupted while flushing files to disk", e);
        }
    }
}
