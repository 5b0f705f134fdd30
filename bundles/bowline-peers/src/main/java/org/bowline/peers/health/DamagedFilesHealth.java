package org.bowline.peers.health;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.identity.Host;
import org.bowline.api.peers.HealthCheck;
import org.bowline.base.file.StateFile;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Reports damaged state files until an operator deletes them. */
@Component
public final class DamagedFilesHealth implements HealthCheck {
    /** The subdirectories of the data directory in which modules store {@link StateFile}s. */
    private static final List<String> DIRECTORIES = List.of("identity", "ui", "settings", "cluster", "pairing");

    private final Path data;

    @Activate
    public DamagedFilesHealth(@Reference Host host) {
        this.data = host.data();
    }

    @Override
    public String name() {
        return "damaged-files";
    }

    @Override
    public List<String> tags() {
        return List.of("storage");
    }

    @Override
    public Optional<Reason> problem() {
        List<String> found = DIRECTORIES.stream()
                .map(data::resolve)
                .filter(Files::isDirectory)
                .flatMap(directory -> damaged(directory).stream())
                .toList();
        return found.isEmpty()
                ? Optional.empty()
                : Optional.of(new Reason(
                        "Data was lost because a power failure or disk error damaged these files: "
                                + String.join(", ", found),
                        "Reconfigure anything that is missing on this host, then delete these files from " + data));
    }

    private List<String> damaged(Path directory) {
        List<String> found = new ArrayList<>();
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(directory, file -> file.toString().endsWith(StateFile.DAMAGED))) {
            files.forEach(file -> found.add(data.relativize(file).toString()));
        } catch (IOException e) {
            found.add(directory + " cannot be listed");
        }
        return found;
    }
}
