package org.bowline.driver.container.podman;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.bowline.api.Reason;
import org.bowline.api.content.Image;
import org.bowline.api.content.Images;
import org.bowline.base.file.AtomicFiles;
import org.bowline.registry.api.ImageRegistry;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pulls images from this host's registry, and from nowhere else. A pull runs beside the rounds, since it may take
 * minutes. For one thread.
 */
final class ImagePuller {
    private static final Logger LOG = LoggerFactory.getLogger(ImagePuller.class);
    private static final Duration AGAIN = Duration.ofSeconds(10);
    private static final Duration MAX_PULL = Duration.ofHours(1);

    private final Podman podman;
    private final Images images;
    private final Supplier<Optional<ImageRegistry.View>> registry;
    private final Path pulledFile; // the names under which podman has images from here, a line each
    private final Map<String, Pull> pulls = new HashMap<>(); // by the names in the manifest

    ImagePuller(Podman podman, Images images, Supplier<Optional<ImageRegistry.View>> registry, Path pulledFile) {
        this.podman = podman;
        this.images = images;
        this.registry = registry;
        this.pulledFile = pulledFile;
    }

    private static final class Pull {
        final long began = System.nanoTime();
        String reference = "";
        Podman.@Nullable Call call;
        PodStatus status = PodStatus.RUNNING;

        boolean isOlderThan(Duration time) {
            return System.nanoTime() - began > time.toNanos();
        }
    }

    /**
     * Begins or goes on; the status is running once podman has the image. A failure shows until another try succeeds.
     */
    PodStatus pull(String name) throws IOException {
        Pull pull = pulls.get(name);
        if (pull == null || pull.call == null && !pull.status.runs() && pull.isOlderThan(AGAIN)) {
            Optional<ImageRegistry.View> view = registry.get();
            if (view.isEmpty()) {
                return PodStatus.starting("It waits for this host's registry");
            }
            pull = begin(name, view.get(), pull == null ? PodStatus.starting("It pulls " + shown(name)) : pull.status);
            pulls.put(name, pull);
        }
        Podman.Call call = pull.call;
        if (call != null && (!call.process().isAlive() || pull.isOlderThan(MAX_PULL))) {
            pull.call = null;
            pull.status = outcome(name, call);
        }
        return pull.status;
    }

    private Pull begin(String name, ImageRegistry.View view, PodStatus meanwhile) throws IOException {
        Pull pull = new Pull();
        pull.reference = view.address() + "/" + path(name);
        Optional<String> problem = images.cannotRun(name).map(Reason::detail).or(view::problem);
        if (problem.isEmpty()) {
            Set<String> all = pulled();
            if (all.add(pull.reference)) {
                remember(all);
            }
            pull.call = podman.start(List.of("pull", "--quiet", "--tls-verify=false", pull.reference));
            pull.status = meanwhile;
        } else if (!isHere(pull.reference)) { // what was removed from the content goes on running
            pull.status = PodStatus.failed(problem.get());
        }
        return pull;
    }

    private boolean isHere(String reference) throws IOException {
        try {
            podman.run("image", "exists", reference);
            return true;
        } catch (Podman.CommandFailedException e) {
            return false; // that is how it says no
        }
    }

    private static PodStatus outcome(String name, Podman.Call call) {
        try {
            call.await(Duration.ZERO);
            return PodStatus.RUNNING;
        } catch (IOException e) {
            String[] causes = String.valueOf(e.getMessage()).split(": ");
            String last = String.join(": ", List.of(causes).subList(Math.max(0, causes.length - 2), causes.length));
            LOG.debug("{} cannot be pulled", name, e);
            return PodStatus.failed(shown(name) + " cannot be pulled: " + last);
        }
    }

    private static String shown(String name) {
        return name.split("@")[0];
    }

    /** The name as the registry has it in its paths, by digest if it has one. */
    private static String path(String name) {
        String[] parts = name.split("@");
        String full = Image.fullName(parts[0]);
        String version = parts.length > 1
                ? "@" + parts[parts.length - 1]
                : ":" + Image.tag(full).orElse("latest");
        return Image.repository(full).replace(':', '_') + version;
    }

    /** What podman calls an image that was pulled. */
    String reference(String name) {
        return Objects.requireNonNull(pulls.get(name), name).reference;
    }

    /** The next pull of that name asks the registry again. */
    void forget(String name) throws IOException {
        Pull pull = pulls.remove(name);
        if (pull != null && pull.call != null) {
            pull.call.cancel();
        }
    }

    void forgetAll() throws IOException {
        for (String name : List.copyOf(pulls.keySet())) {
            forget(name);
        }
    }

    /** Removes from podman what was pulled for other versions. The content still has it, for a rollback. */
    void keepOnly(Collection<String> names) throws IOException {
        Set<String> wanted = names.stream().map(ImagePuller::path).collect(Collectors.toSet());
        Set<String> kept = new TreeSet<>();
        for (String reference : pulled()) {
            if (wanted.contains(reference.substring(reference.indexOf('/') + 1)) || !remove(reference)) {
                kept.add(reference);
            }
        }
        remember(kept);
    }

    private boolean remove(String reference) throws IOException {
        try {
            podman.run("rmi", "--ignore", reference);
            return true;
        } catch (Podman.CommandFailedException e) {
            LOG.info("The image {} stays: {}", reference, e.getMessage());
            return false;
        }
    }

    private Set<String> pulled() throws IOException {
        return new TreeSet<>(Files.exists(pulledFile) ? Files.readAllLines(pulledFile) : List.of());
    }

    private void remember(Set<String> references) throws IOException {
        AtomicFiles.replace(pulledFile, String.join("\n", references).getBytes(StandardCharsets.UTF_8));
    }
}
