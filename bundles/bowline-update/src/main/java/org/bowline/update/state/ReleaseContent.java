package org.bowline.update.state;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bowline.api.content.ContentUser;
import org.bowline.api.content.Digest;
import org.bowline.api.group.Group;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Prevents a release from being removed while the group is running it or a rollout is using it. Hosts that are linked
 * later also need these releases.
 */
@Component
public final class ReleaseContent implements ContentUser {
    private final ReleaseSlice slice;

    @Activate
    public ReleaseContent(@Reference Group group) {
        slice = new ReleaseSlice(group);
    }

    @Override
    public Needs needs() {
        ReleaseSlice.Snapshot now = slice.snapshot();
        Map<Digest, String> users = new HashMap<>();
        now.desiredReleases().releases().forEach(release -> users.put(release, "the hosts of this site, which run it"));
        now.run()
                .filter(rollout -> !rollout.finished())
                .ifPresent(rollout -> Stream.concat(
                                rollout.set().releases(), rollout.before().releases())
                        .forEach(release -> users.putIfAbsent(release, "the rollout of " + rollout.title())));
        return new Needs(
                users,
                List.of(
                        ReleaseSlice.unchanged(DesiredReleases.KEY, now.desired()),
                        ReleaseSlice.unchanged(Rollout.KEY, now.rollout())));
    }
}
