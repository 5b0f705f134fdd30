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

/** Forces many files to the disk at once, which takes a fraction of the time that single ones take. */
record ParallelForce(ExecutorService threads) {
    /**
     * Waits until all are on the disk.
     *
     * @throws org.bowline.api.RefusedException {@code BEING_UPDATED} once the store was closed
     */
    void all(Collection<Path> paths) throws IOException {
        if (paths.size() == 1 && !threads.isShutdown()) {
            AtomicFiles.force(paths.iterator().next()); // another thread would only add a delay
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
            throw new IOException("a file could not be forced to the disk", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}
