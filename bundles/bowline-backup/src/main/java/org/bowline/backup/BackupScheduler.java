package org.bowline.backup;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bowline.api.Actor;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.identity.Host;
import org.bowline.api.settings.Settings;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Helps to set up the schedule, which is stored in the setting {@code bowline.backup}. Unlike the setting's form, it
 * knows the leaders and this host's disks. Thread-safe. Calls block on the disks, which can be network shares.
 */
@Component(service = BackupScheduler.class)
public final class BackupScheduler {
    static final RefusalType UNUSABLE = RefusalType.of(
            "backup-destination-unusable",
            409,
            "Backups cannot be written there",
            "Choose a leader, and a writable directory on a USB disk or a network share that is mounted on it.");

    private static final Path MOUNTS = Path.of("/proc/self/mounts");
    private static final Pattern REMOVABLE = Pattern.compile("/(mnt|media|run/media)(/.*)?");
    private static final Pattern ESCAPE = Pattern.compile("\\\\([0-7]{3})");
    private static final List<String> NOT_DISKS = List.of("tmpfs", "ramfs", "autofs", "overlay");

    /** @param directory where the disk is mounted */
    public record BackupDisk(String directory, long freeBytes) {}

    private final Settings settings;
    private final Group group;
    private final Host host;

    @Activate
    public BackupScheduler(@Reference Settings settings, @Reference Group group, @Reference Host host) {
        this.settings = settings;
        this.group = group;
        this.host = host;
    }

    /** Returns the disks under {@code /mnt} and {@code /media} on this host that can take scheduled backups. */
    public List<BackupDisk> disks() throws IOException {
        List<BackupDisk> disks = new ArrayList<>();
        for (String directory : candidates(new String(Files.readAllBytes(MOUNTS), StandardCharsets.UTF_8))) {
            Path path = Path.of(directory);
            if (isUsable(path)) {
                disks.add(new BackupDisk(directory, Files.getFileStore(path).getUsableSpace()));
            }
        }
        return disks;
    }

    /** Other mounts are not suggested, because they are usually partitions of the host's own disk. */
    static List<String> candidates(String mounts) {
        return mounts.lines()
                .map(line -> line.split(" ", -1))
                .filter(fields -> fields.length > 3 && !NOT_DISKS.contains(fields[2]) && fields[3].startsWith("rw"))
                .map(fields -> unescape(fields[1]))
                .filter(REMOVABLE.asMatchPredicate())
                .distinct()
                .sorted()
                .toList();
    }

    private static String unescape(String path) {
        return ESCAPE.matcher(path)
                .replaceAll(match -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(match.group(1), 8))));
    }

    private boolean isUsable(Path directory) throws IOException {
        return Files.isWritable(directory) && BackupDirectory.isOnOtherDisk(directory, host.data());
    }

    /**
     * Replaces the schedule. An empty directory turns it off, which keeps all backups. A directory on another host is
     * checked only by that host's first backup. One on this host is created if its parent is usable. Blocks on the
     * group's commit.
     *
     * @throws RefusedException {@link #UNUSABLE}, or like {@link Settings#change}
     */
    public void set(BackupSchedule schedule, Actor actor) throws IOException {
        Map<String, List<String>> values = Map.of(
                "host",
                schedule.host().isEmpty() ? List.of() : List.of(schedule.host()),
                "directory",
                schedule.directory().isEmpty() ? List.of() : List.of(schedule.directory()),
                "intervalHours",
                List.of(Integer.toString(schedule.intervalHours())),
                "keep",
                List.of(Integer.toString(schedule.keep())));
        RefusedException.throwIf(settings.plan(BackupSettings.PID, values).refused());
        if (!schedule.directory().isEmpty()) {
            requireUsable(schedule);
        }
        settings.change(BackupSettings.PID, values, Settings.ANY_REVISION, actor);
    }

    private void requireUsable(BackupSchedule schedule) throws IOException {
        GroupView view = group.view();
        if (view.voters().stream().map(view::name).noneMatch(schedule.host()::equals)) {
            throw new RefusedException(UNUSABLE, schedule.host() + " is not a leader of this site");
        }
        if (!schedule.host().equals(host.facts().name())) {
            return;
        }
        Path directory = Path.of(schedule.directory());
        Path parent = directory.getParent();
        if (Files.notExists(directory) && parent != null && isUsable(parent)) {
            Files.createDirectory(directory);
        }
        if (Files.notExists(directory)) {
            throw new RefusedException(UNUSABLE, directory + " does not exist on " + schedule.host());
        }
        if (!isUsable(directory)) {
            throw new RefusedException(
                    UNUSABLE,
                    "%s is not a writable directory on a separately mounted disk of %s"
                            .formatted(schedule.directory(), schedule.host()));
        }
    }
}
