package org.bowline.driver.kubernetes.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class EtcdLogTest {
    private static final String START = """
            {"level":"info","caller":"etcdmain/config.go:312","msg":"loaded server configuration, other configuration"}
            """;
    private static final String REMOVED = """
            {"level":"warn","msg":"server error","error":"the member has been permanently removed from the cluster"}
            {"level":"warn","msg":"failed to publish local member to cluster through raft","error":"request cancelled"}
            {"level":"info","msg":"successfully notified init daemon"}
            """;

    private static Optional<String> cause(String log) {
        return EtcdLog.causeOfExit(log.lines().toList());
    }

    @Test
    void aRemovalIsFoundBeforeTheShutdown() {
        assertThat(cause(START + REMOVED))
                .contains("server error: the member has been permanently removed from the cluster");
    }

    @Test
    void aPanicIsFoundBeforeItsStackTrace() {
        assertThat(cause("""
                {"level":"panic","msg":"failed to open database","path":"db","error":"invalid database","stacktrace":"go.…
                goroutine 1 [running]:
                """)).contains("failed to open database: invalid database");
    }

    @Test
    void aKilledProcessHasNoCause() {
        assertThat(cause(START)).isEmpty();
    }
}
