package org.bowline.testkit;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.cluster.LogPage;
import org.bowline.api.identity.HostId;
import org.bowline.api.monitoring.Diagnostics;
import org.bowline.api.monitoring.SupportPlan;

/** Fixed answers for REST and the shell. Among all hosts, one is unreachable. */
public final class FakeDiagnostics implements Diagnostics {
    /** What it writes as a support bundle. */
    public static final String ARCHIVE = "PK archive";

    @Override
    public LogPage logs(HostId host, int lines, String after) {
        return new LogPage(List.of(lines + " lines of " + host.value()), "next");
    }

    @Override
    public SupportPlan plan(Optional<HostId> host) {
        return new SupportPlan(
                List.of("alpha"),
                host.isEmpty() ? List.of("beta is unreachable") : List.of(),
                List.of(new SupportPlan.Part("bowline.log", "The log")),
                "Secrets are taken out.");
    }

    @Override
    public List<String> write(Optional<HostId> host, OutputStream zip, Actor actor) throws IOException {
        zip.write(ARCHIVE.getBytes(StandardCharsets.UTF_8));
        return plan(host).missing();
    }
}
