package org.bowline.kubernetes.client.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.net.ConnectException;
import java.util.List;
import java.util.concurrent.CompletionException;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ApiCallsTest {
    private static String describe(Exception cause) {
        return ApiCalls.describe(new CompletionException(new KubernetesClientException("raw", cause)));
    }

    @Test
    void aFailureIsDescribedByItsCauseWithoutExceptionText() {
        assertThat(describe(new ConnectException("raw")))
                .contains("does not respond")
                .doesNotContain("raw", "Exception");
        assertThat(describe(new SSLException("raw"))).contains("TLS").doesNotContain("raw", "Exception");
        assertThat(describe(new KubernetesClientException("raw", 403, null))).endsWith("status 403");
    }

    /** The parsers of ordinary requests and of the informers. */
    static List<KubernetesSerialization> parsers() {
        var plain = new KubernetesSerialization(Clients.newMapper(), false);
        return List.of(plain, new CacheSerialization(Clients.newMapper(), new CacheBudget(plain)));
    }

    @ParameterizedTest
    @MethodSource("parsers")
    void aMalformedResponseIsACheckedFailureThatDoesNotBlameTheConnection(KubernetesSerialization parser) {
        for (String response : List.of("{\"metadata\": }", "{\"metadata\": {\"generation\": \"first\"}}")) {
            IOException failure = catchThrowableOfType(
                    IOException.class, () -> ApiCalls.get(() -> parser.unmarshal(response, Pod.class)));

            assertThat(failure).hasMessageNotContaining("does not respond");
            assertThat(ApiCalls.describe(failure)).contains("cannot be parsed");
        }
    }

    @ParameterizedTest
    @MethodSource("parsers")
    void aConnectionThatBreaksDuringAResponseIsNotReportedAsAMalformedResponse(KubernetesSerialization parser) {
        assertThatIOException()
                .isThrownBy(() -> ApiCalls.get(() -> parser.unmarshal(brokenAfter("{\"metadata\": {"), Pod.class)))
                .withMessageContaining("does not respond")
                .satisfies(failure -> assertThat(ApiCalls.describe(failure)).contains("does not respond"));
    }

    private static InputStream brokenAfter(String start) {
        return new SequenceInputStream(new ByteArrayInputStream(start.getBytes(UTF_8)), new InputStream() {
            @Override
            public int read() throws IOException {
                throw new IOException("connection reset");
            }
        });
    }
}
