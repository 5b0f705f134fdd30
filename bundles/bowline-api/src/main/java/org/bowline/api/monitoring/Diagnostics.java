package org.bowline.api.monitoring;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.cluster.LogPage;
import org.bowline.api.identity.HostId;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Reads the logs and the state of hosts. Each host hides its secrets before it answers. A host that leads may read
 * every host, another one only itself.
 *
 * <p>Safe for use by any thread. Each call may be refused with {@code HOST_UNKNOWN} or {@code USE_THE_LEADER}.
 */
@ProviderType
public interface Diagnostics {
    /**
     * The last lines of the log of an agent. Waits for the host, at most 10 s once it is connected.
     *
     * @param lines 0 to {@link LogPage#MAX_LINES}
     * @param after the cursor of an earlier page, for the lines that follow it; empty for the last lines
     * @throws org.bowline.api.RefusedException {@code PEER_UNREACHABLE}
     */
    LogPage logs(HostId host, int lines, String after) throws IOException;

    /**
     * What a support bundle would contain; does not wait.
     *
     * @param host empty for all hosts
     */
    SupportPlan plan(Optional<HostId> host) throws IOException;

    /**
     * Writes a support bundle as a zip archive, while the hosts answer. It waits 10 s at most for each file.
     *
     * @param host empty for all hosts
     * @param zip the caller closes it
     * @return for each host that is missing in it, wholly or in part, its name and the reason
     */
    List<String> write(Optional<HostId> host, OutputStream zip, Actor actor) throws IOException;
}
