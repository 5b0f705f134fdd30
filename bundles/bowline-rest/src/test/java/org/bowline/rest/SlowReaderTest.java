package org.bowline.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import org.bowline.api.content.Digest;
import org.bowline.rest.auth.TestRestSettings;
import org.bowline.rest.http.HttpsListener;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that other clients are not blocked when one client requests a large response and never reads it. */
class SlowReaderTest {
    /** Larger than the socket buffers. */
    private static final byte[] LARGE =
            "The parts of a response must arrive in sequence. ".repeat(500_000).getBytes();

    @TempDir
    Path data;

    TestApi api;
    final Deque<Socket> readers = new ArrayDeque<>();

    @BeforeEach
    void start() throws Exception {
        api = new TestApi(data);
    }

    @AfterEach
    void stop() throws Exception {
        for (Socket reader : readers) {
            reader.close();
        }
        api.close();
    }

    private void startDownload(String path) throws Exception {
        assertThat(status("GET", path, "")).isEqualTo("HTTP/1.1 200");
    }

    /** Sends a request and reads the start of the status line. */
    private String status(String method, String path, String header) throws Exception {
        Socket reader = new Socket();
        readers.add(reader);
        reader.setSoTimeout(25_000); // Jetty closes an idle connection after 30 s
        reader.setReceiveBufferSize(4 << 10);
        reader.connect(new InetSocketAddress("127.0.0.1", api.port()));
        String request = "%s /api/v1%s HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer %s\r\n%s\r\n"
                .formatted(method, path, TestRestSettings.token("operator"), header);
        reader.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        return new String(reader.getInputStream().readNBytes(12), StandardCharsets.US_ASCII);
    }

    @Test
    void stalledDownloadsDoNotExhaustTheThreadPool() throws Exception {
        Digest digest = api.content.list("large", LARGE).digest();
        for (int i = 0; i <= HttpsListener.MAX_THREADS; i++) {
            startDownload("/content/" + digest + "/data");
        }

        assertThat(api.get("viewer", "/hosts").statusCode()).isEqualTo(200);
    }

    @Test
    void stalledListResponsesDoNotExhaustTheThreadPool() throws Exception {
        for (int i = 0; i < 1000; i++) {
            api.content.list("n".repeat(200), Integer.toString(i).getBytes());
        }
        for (int i = 0; i <= HttpsListener.MAX_THREADS; i++) {
            startDownload("/content?limit=400");
        }

        assertThat(api.get("viewer", "/hosts").statusCode()).isEqualTo(200);
        assertThat(TestApi.json(api.get("viewer", "/content?limit=1000")).path("items"))
                .hasSize(1000);
    }

    /** Each snapshot is slightly larger than 9 MB. */
    @Test
    void theEventStreamThatHasBeenStalledLongestIsClosedWhenTooMuchIsUnsent() throws Exception {
        for (int i = 0; i < 90; i++) {
            api.content.list("n".repeat(100_000), Integer.toString(i).getBytes());
        }
        for (int i = 0; i < 4; i++) {
            startDownload("/events");
        }

        assertThat(readers.getLast().getInputStream().readNBytes(9_000_000)).hasSize(9_000_000);
        assertThat(readers.getFirst().getInputStream().readNBytes(9_000_000)).hasSizeLessThan(9_000_000);
    }

    @Test
    void refusedRequestsThatNeverSendTheirBodyDoNotExhaustTheThreadPool() throws Exception {
        for (int i = 0; i <= HttpsListener.MAX_THREADS; i++) {
            assertThat(status("POST", "/hosts", "Content-Length: 1000\r\n")).isEqualTo("HTTP/1.1 405");
        }

        assertThat(api.get("viewer", "/hosts").statusCode()).isEqualTo(200);
    }

    @Test
    void aLargeDownloadArrivesIntact() throws Exception {
        Digest digest = api.content.list("large", LARGE).digest();

        HttpResponse<String> response = api.get("operator", "/content/" + digest + "/data");

        assertThat(FakeContent.digest(response.body().getBytes(StandardCharsets.US_ASCII)))
                .isEqualTo(digest);
    }

    @Test
    void aFailedDownloadDoesNotAppearComplete() throws Exception {
        String path = "/content/" + api.content.list("large", LARGE).digest() + "/data";
        api.content.readable = LARGE.length / 2;
        assertThatThrownBy(() -> api.get("operator", path)).isInstanceOf(IOException.class);

        api.content.readable = 0;
        assertThat(TestApi.problem(api.get("operator", path))).isEqualTo("internal");
    }
}
