package org.bowline.peers.health;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bowline.api.identity.Host;
import org.bowline.api.peers.HealthCheck;
import org.bowline.api.peers.HealthCheck.Complaint;
import org.bowline.base.file.StateFile;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Complains of state that was damaged and is lost, until somebody has seen to it. */
@Component
public final class DamagedFilesHealth implements HealthCheck {
    /** The folders below the data directory in which modules keep {@link StateFile}s. */
    private static final List<String> FOLDERS = List.of("identity", "ui", "settings", "cluster", "pairing");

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
    public Optional<Complaint> complaint() {
        List<String> found = FOLDERS.stream()
                .map(data::resolve)
                .filter(Files::isDirectory)
                .flatMap(folder -> damaged(folder).stream())
                .toList();
        return found.isEmpty()
                ? Optional.empty()
                : Optional.of(new Complaint(
                        "A power cut or the disk damaged files, and what they held is"
                                + " lost. What is left: "
                                + String.join(", ", found),
                        "Set again what is missing on this host, then delete these files" + " in " + data));
    }

    private List<String> damaged(Path folder) {
        List<String> found = new ArrayList<>();
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(folder, file -> file.toString().endsWith(StateFile.DAMAGED))) {
            files.forEach(file -> found.add(data.relativize(file).toString()));
        } catch (IOException e) {
            found.add(folder + " cannot be listed");
        }
        return found;
    }
}
