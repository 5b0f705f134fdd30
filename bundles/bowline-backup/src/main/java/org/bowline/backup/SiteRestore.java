package org.bowline.backup;

import org.bowline.api.cluster.Clusters;
import org.bowline.api.group.Group;
import org.bowline.api.identity.Host;
import org.bowline.api.pairing.Pairing;
import org.bowline.api.peers.Presence;
import org.bowline.base.operation.OperationRunner;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Continues a site restore after the agent has restarted. It has no threads unless a restore was staged. */
@Component(
        immediate = true,
        service = {})
public final class SiteRestore {
    private final OperationRunner<RestoreState> runner;

    @Activate
    public SiteRestore(
            @Reference SiteRestoreLog log,
            @Reference Host host,
            @Reference Group group,
            @Reference Presence presence,
            @Reference Pairing pairing,
            @Reference Clusters clusters) {
        runner = new OperationRunner<>(log, new RestoreSteps(host.data(), group, presence, pairing, clusters));
        if (log.running(SiteRestoreLog.SUBJECT).isPresent()) {
            runner.start();
        }
    }

    @Deactivate
    void close() {
        runner.close();
    }
}
