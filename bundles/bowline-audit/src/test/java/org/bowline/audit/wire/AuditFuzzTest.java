package org.bowline.audit.wire;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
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

/** Whatever is asked or answered over {@code audit/1}. */
class AuditFuzzTest {
    private static final HostId HOST = new HostId("a".repeat(HostId.LENGTH));
    private static final byte[] PAGE = "{\"most\":10,\"before\":1800000000000}".getBytes();

    @TempDir
    Path data;

    private ChainLog log;
    private AuditResponder answering;

    @BeforeEach
    void log() {
        log = new ChainLog(HOST, data, new ChainLog.Limits(1 << 20, 2), Instant::now);
        log.mend();
        log.append(AuditEvent.done(new Actor("anna", "rest"), "host.unlink", "beta", "it was asked for"));
        answering = new AuditResponder(new AuditLogReader(log));
    }

    @AfterEach
    void stop() {
        answering.stop();
        log.close();
    }

    private static byte[] question(byte kind, byte[] payload) throws IOException {
        ByteArrayOutputStream question = new ByteArrayOutputStream();
        new AuditFrame(kind, payload).write(question);
        return question.toByteArray();
    }

    private byte[] answer(byte[] question) throws IOException {
        ByteArrayOutputStream answer = new ByteArrayOutputStream();
        answering.handle(new ScriptedChannel(new ByteArrayInputStream(question), answer));
        return answer.toByteArray();
    }

    @Test
    void anyQuestion() throws IOException {
        Fuzz.feed(
                question -> answer(question).length,
                question(AuditFrame.PAGE, PAGE),
                question(AuditFrame.ALL, "{}".getBytes()));
    }

    @Test
    void anyAnswer() throws IOException {
        Fuzz.feed(
                answer -> {
                    AuditRequester asking = new AuditRequester(ScriptedChannel.peers(answer));
                    ChainCheck check = new ChainCheck(HOST, List.of());
                    try {
                        asking.check(HOST, check);
                        PageMerge merge = new PageMerge(10);
                        asking.page(HOST, 10, Optional.empty(), merge);
                        return List.of(check.verdict(), merge.page());
                    } catch (IOException e) {
                        return e.getMessage(); // which people read
                    } finally {
                        asking.stop();
                    }
                },
                answer(question(AuditFrame.PAGE, PAGE)));
    }
}
