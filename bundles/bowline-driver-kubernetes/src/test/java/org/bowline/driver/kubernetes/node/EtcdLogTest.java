package org.bowline.driver.kubernetes.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
                """)).contains(EtcdLog.DAMAGED + "failed to open database: invalid database");
    }

    @Test
    void aKilledProcessHasNoCause() {
        assertThat(cause(START)).isEmpty();
    }

    @Test
    void aPanicIsDamageOnlyIfTheStorageEngineHasRaisedIt() {
        String inEngine = "goroutine 1 [running]:\ngo.etcd.io/bbolt.(*page).fastCheck(...)\n";
        String elsewhere = "goroutine 7 [running]:\nmain.main()\n";

        assertThat(cause(START + "panic: assertion failed\n\n" + inEngine))
                .contains(EtcdLog.DAMAGED + "panic: assertion failed");
        assertThat(cause("panic: runtime error: invalid memory address\n" + inEngine)
                        .orElseThrow())
                .startsWith(EtcdLog.DAMAGED);
        assertThat(cause("panic: nil map\n" + elsewhere + inEngine)).contains("panic: nil map");
        assertThat(cause("fatal error: runtime: out of memory\n" + inEngine))
                .contains("fatal error: runtime: out of memory");
    }

    @ParameterizedTest
    @CsvSource({
        "discovery failed, walpb: crc mismatch, true",
        "tocommit(9) is out of range [lastIndex(1)], '', true",
        "failed to recover v3 backend from snapshot, snap: snapshot file doesn't exist, true",
        "failed to create WAL, no space left on device, false",
        "failed to open database, permission denied, false",
        "discovery failed, listen tcp 127.0.0.1:2379: bind: address already in use, false",
        "discovery failed, wal: fileutil: file already locked, false"
    })
    void aFaultOfTheHostIsNoDamage(String message, String error, boolean damaged) {
        String line = "{\"level\":\"fatal\",\"msg\":\"%s\",\"error\":\"%s\"}".formatted(message, error);

        assertThat(cause(line).orElseThrow().startsWith(EtcdLog.DAMAGED)).isEqualTo(damaged);
    }
}
