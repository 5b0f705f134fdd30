package org.bowline.kubernetes.client.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.ConnectException;
import java.util.concurrent.CompletionException;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;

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
}
