package org.bowline.volumes;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.bowline.api.Reason;
import org.bowline.api.group.Group;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Presence;
import org.bowline.base.json.Json;
import org.bowline.spi.monitoring.SiteCheck;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.volumes.control.ClusterReader;
import org.bowline.volumes.control.VolumeIndex;
import org.bowline.volumes.node.LocalVolumes;
import org.bowline.volumes.state.DiskReport;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.StoredVolume;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Reports volumes and disks that are filling up, and the volumes that their hosts have stopped. Thread-safe and
 * non-blocking.
 */
@Component(service = {SpaceMonitor.class, SiteCheck.class})
public final class SpaceMonitor implements SiteCheck {
    private static final String PAGE = "/volumes";
    private static final double NEARLY_FULL = 0.85;

    private final Group group;
    private final Presence presence;
    private final ClusterReader reader;

    @Activate
    public SpaceMonitor(@Reference Group group, @Reference Presence presence, @Reference ClusterReader reader) {
        this.group = group;
        this.presence = presence;
        this.reader = reader;
    }

    /** Returns the reports of the reachable hosts whose disks have a problem. */
    Map<HostId, DiskReport> reports() {
        Map<HostId, DiskReport> reports = new TreeMap<>();
        presence.reports().forEach((host, report) -> {
            if (report.reachable()) {
                report.text(DiskReport.PRESENCE_KEY)
                        .flatMap(json -> Json.parse(json, DiskReport.class))
                        .ifPresent(disk -> reports.put(host, disk));
            }
        });
        return reports;
    }

    /** Shows the volumes in use that their hosts have stopped as unavailable. */
    List<VolumeStatus> markStopped(List<VolumeStatus> volumes) {
        Map<HostId, DiskReport> reports = reports();
        if (reports.isEmpty()) {
            return volumes;
        }
        VolumeIndex index = reader.recorded();
        return volumes.stream()
                .map(status -> index.find(status.volume())
                        .filter(volume -> volume.isCurrent() && status.state() != VolumeStatus.State.UNUSED)
                        .flatMap(volume -> whyStopped(volume.source(), reports, status.hostName()))
                        .map(status::stopped)
                        .orElse(status))
                .toList();
    }

    @Override
    public List<Finding> problems() {
        return findings(reader.recorded(), reports(), group.view()::name);
    }

    static List<Finding> findings(
            VolumeIndex volumes, Map<HostId, DiskReport> reports, Function<HostId, String> names) {
        List<Finding> findings = new ArrayList<>();
        for (VolumeIndex.Volume volume : volumes.all()) {
            Source source = volume.source();
            Optional<Reason> stopped = whyStopped(source, reports, names.apply(source.host()));
            if (volume.isCurrent()) {
                stopped.map(reason -> finding(source.claim(), reason, true))
                        .or(() -> checkSize(volume))
                        .ifPresent(findings::add);
            } else if (volume.use() == VolumeIndex.Use.UNRECORDED) { // fenced, but it may still have pods
                stopped.ifPresent(reason -> findings.add(finding(source.volume(), reason, true)));
            }
        }
        reports.forEach((host, report) -> {
            String name = names.apply(host);
            for (String id : report.stopped()) {
                if (StoredVolume.isId(id) && volumes.find(id).isEmpty()) { // an ephemeral volume
                    findings.add(finding(id, stopped(id, id, name), true));
                }
            }
            if (report.low()) {
                Reason reason = new Reason(
                        "The disk of the volumes on " + name + " is running out of space or inodes",
                        "Delete replaced volumes or old snapshots, or move a volume. Otherwise, the pods of the volume that grows most will be stopped.");
                findings.add(finding(host.value(), reason, true));
            }
        });
        return findings;
    }

    /** Believes only the volume's own host. */
    static Optional<Reason> whyStopped(Source volume, Map<HostId, DiskReport> reports, String hostName) {
        return reports.getOrDefault(volume.host(), DiskReport.HEALTHY).stopped().contains(volume.volume())
                ? Optional.of(stopped(volume.claim(), volume.volume(), hostName))
                : Optional.empty();
    }

    private static Reason stopped(String name, String id, String host) {
        return new Reason(
                "The volume %s was filling the disk of %s, so its pods have been stopped".formatted(name, host),
                "Free space on %s, delete files in %s, or restore the volume on another node. When there is free space, the pods start again after a delay."
                        .formatted(host, LocalVolumes.mountPath(id)));
    }

    private static Optional<Finding> checkSize(VolumeIndex.Volume volume) {
        Long bytes = volume.bytes();
        if (bytes == null || volume.capacity() == 0 || bytes < NEARLY_FULL * volume.capacity()) {
            return Optional.empty();
        }
        String claim = volume.source().claim();
        Reason reason = new Reason(
                "The volume %s uses about %s, and its claim requests %s"
                        .formatted(claim, CommandOutput.size(bytes), CommandOutput.size(volume.capacity())),
                "Delete data, or create the claim again with a larger size. A volume that outgrows its claim is stopped first when the disk fills.");
        return Optional.of(finding(claim, reason, bytes > volume.capacity()));
    }

    private static Finding finding(String subject, Reason reason, boolean alert) {
        return new Finding("volume-space/" + subject, reason, PAGE, false, alert);
    }
}
