package org.bowline.pairing;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.bowline.api.identity.HostId;
import org.bowline.pairing.wire.PairingMessages;
import org.bowline.testkit.Fuzz;
import org.bowline.testkit.ScriptedChannel;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

/** Fuzzes the messages that an untrusted host can send over {@code pair/1}. */
class PairFuzzTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    private static final String HELLO = """
            {"token":"abcdefgh","group":"%s","nonce":"AAAAAAAAAAAAAAAAAAAAAA==","facts":%s,
             "looking":true}
            """;
    private static final String MEMBER = "{\"group\":\"%s\",\"link\":7}";
    private static final String TAKEOVER = """
            {"takeover":{"group":"aaaaaaaaaaaaaaaa","generation":2,"by":"%s","signature":"AAAA",
             "ancestors":[{"group":"%s","generation":1,"revision":1}]}}
            """;

    private final HostId stranger = new TestIdentity().id();

    private static byte[] body(String json, Object... values) {
        return String.format(json, values).getBytes(StandardCharsets.UTF_8);
    }

    /** Wraps a possibly malformed body in a valid envelope. */
    private static byte[] framed(String kind, byte[] body) throws IOException {
        String text = new String(body, StandardCharsets.UTF_8);
        return Fuzz.framed(JSON.writeValueAsBytes(new PairingMessages.Envelope(kind, text, new byte[32])));
    }

    @Test
    void survivesAnyFirstMessage(@TempDir Path data) throws IOException {
        try (Lan lan = new Lan(data)) {
            TestAgent leader = lan.host("leader");
            leader.lead();
            String group = leader.group.view().id();
            Fuzz.Reader reader = frames -> {
                ByteArrayOutputStream response = new ByteArrayOutputStream();
                leader.pairing().handle(new ScriptedChannel(stranger, new ByteArrayInputStream(frames), response));
                return response.toString(StandardCharsets.UTF_8);
            };
            String facts = JSON.writeValueAsString(TestHost.linkableFacts("stranger"));
            byte[] hello = body(HELLO, group, facts);
            byte[] member = body(MEMBER, group);
            byte[] takeover = body(TAKEOVER, stranger, group);

            Fuzz.feed(body -> reader.read(framed("hello", body)), hello);
            Fuzz.feed(body -> reader.read(framed("membership", body)), member);
            Fuzz.feed(reader, framed("boot-id", body("{}")));
            Fuzz.feed(reader, framed("confirm", member), framed("leave", member), framed("takeover", takeover));
        }
    }
}
