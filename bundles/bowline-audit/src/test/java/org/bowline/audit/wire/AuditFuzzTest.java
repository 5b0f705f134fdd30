package org.bowline.audit.wire;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.identity.HostId;
import org.bowline.audit.log.AuditLogReader;
import org.bowline.audit.log.ChainCheck;
import org.bowline.audit.log.ChainLog;
import org.bowline.testkit.Fuzz;
import org.bowline.testkit.ScriptedChannel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fuzzes the requests and responses of {@code audit/1}. */
class AuditFuzzTest {
    private static final HostId HOST = new HostId("a".repeat(HostId.LENGTH));
    private static final String PAGE = "PAGE {\"most\":10,\"before\":1800000000000}";

    @TempDir
    Path data;

    private ChainLog log;
    private AuditResponder responder;

    @BeforeEach
    void log() {
        log = new ChainLog(HOST, data, new ChainLog.Limits(1 << 20, 2), Instant::now);
        log.repair();
        log.append(AuditEvent.done(new Actor("anna", "rest"), "host.unlink", "beta", "requested by anna"));
        responder = new AuditResponder(new AuditLogReader(log));
    }

    @AfterEach
    void stop() {
        responder.stop();
        log.close();
    }

    private static byte[] request(String text) {
        return Fuzz.framed(text.getBytes(StandardCharsets.UTF_8));
    }

    private byte[] response(byte[] request) throws IOException {
        ByteArrayOutputStream response = new ByteArrayOutputStream();
        responder.handle(new ScriptedChannel(new ByteArrayInputStream(request), response));
        return response.toByteArray();
    }

    @Test
    void survivesFuzzedRequests() throws IOException {
        Fuzz.feed(request -> response(request).length, request(PAGE), request("ALL {}"));
    }

    @Test
    void survivesFuzzedResponses() throws IOException {
        Fuzz.feed(
                response -> {
                    AuditRequester requester = new AuditRequester(ScriptedChannel.peers(response));
                    ChainCheck check = new ChainCheck(HOST, List.of());
                    try {
                        requester.check(HOST, check);
                        PageMerge merge = new PageMerge(10);
                        requester.page(HOST, 10, Optional.empty(), merge);
                        return List.of(check.verdict(), merge.page());
                    } catch (IOException e) {
                        return e.getMessage(); // shown to users
                    }
                },
                response(request(PAGE)));
    }
}
