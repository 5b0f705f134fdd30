package org.bowline.content.wire;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.bowline.content.chunk.ChunkEncoding;
import org.bowline.content.chunk.Digests;
import org.bowline.content.store.DiskContentStore;
import org.bowline.testkit.Fuzz;
import org.bowline.testkit.ScriptedChannel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fuzzes the requests and responses of {@code content/1}. */
class ContentFuzzTest {
    private static final byte[] HASH = Digests.bytes(Digests.digest(new byte[0], 0, 0));

    private static byte[] frame(int kind, int flags, byte... payload) throws IOException {
        byte[] frame = ByteBuffer.allocate(ContentFrame.HEAD + payload.length).array();
        System.arraycopy(payload, 0, frame, ContentFrame.HEAD, payload.length);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ContentFrame.write(out, frame, kind, flags, 0, payload.length);
        return out.toByteArray();
    }

    @Test
    void theServerHandlesArbitraryRequests(@TempDir Path data) throws Exception {
        DiskContentStore store = DiskContentStore.at(data, 0);
        ContentServer server = new ContentServer(store, Duration.ZERO);

        Fuzz.feed(
                message -> {
                    server.handle(new ScriptedChannel(new ByteArrayInputStream(message)));
                    return null;
                },
                frame(ContentFrame.GET_CHUNK, 0, HASH),
                frame(ContentFrame.GET_CHUNK, ContentFrame.COMPRESSED, Arrays.copyOf(HASH, 2 * HASH.length)),
                frame(ContentFrame.GET_UPLOAD, 0, new byte[2 * Long.BYTES]),
                frame(ContentFrame.GET_MANIFEST, 0, HASH));
        store.close();
    }

    @Test
    void theClientHandlesArbitraryResponses() throws IOException {
        Fuzz.feed(
                message -> {
                    ScriptedChannel channel = new ScriptedChannel(new ByteArrayInputStream(message));
                    ContentClient client = new ContentClient(channel, TransferRateLimit.unlimited());
                    client.requestChunk(Digests.from(HASH), new ChunkEncoding(true, List.of(Digests.from(HASH))), true);
                    return client.take((in, length) -> in.skipNBytes(length));
                },
                frame(ContentFrame.DATA, ContentFrame.LAST, (byte) 'a', (byte) 'b'),
                frame(ContentFrame.DATA, ContentFrame.LAST | ContentFrame.COMPRESSED | ContentFrame.DIFFERENCE, (byte)
                        'a'),
                ByteBuffer.allocate(2 * ContentFrame.HEAD)
                        .put(frame(ContentFrame.AGAIN, 0))
                        .put(frame(ContentFrame.NOT_HERE, 0))
                        .array(),
                frame(ContentFrame.NOT_HERE, 0));
    }
}
