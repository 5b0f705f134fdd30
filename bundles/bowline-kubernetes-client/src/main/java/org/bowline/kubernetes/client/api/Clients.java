package org.bowline.kubernetes.client.api;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.fabric8.kubernetes.api.model.AuthInfo;
import io.fabric8.kubernetes.api.model.Cluster;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.impl.KubernetesClientImpl;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.bowline.base.thread.ThreadPools;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/** Creates fabric8 clients that use neither {@code ServiceLoader} nor the environment's kubeconfig and proxy. */
public final class Clients {
    private static final int REQUEST_TIMEOUT_MILLIS = 15_000;
    private static final int RECONNECT_MILLIS = 100; // fabric8 doubles it up to five times

    private Clients() {}

    /**
     * Creates a client without contacting the server. The caller closes it. Requests block for up to 15 s and are not
     * retried. Secrets that are listed across all namespaces have only their metadata.
     *
     * @param kubeconfig a file with one cluster and one user, embedded certificates, and an EC key in PKCS #8
     * @throws IOException if the file is missing or its credentials are invalid
     */
    public static KubernetesClient open(Path kubeconfig) throws IOException {
        KubernetesSerialization serialization = withKinds(new KubernetesSerialization(newMapper(), false));
        var file = serialization.unmarshal(Files.readString(kubeconfig), io.fabric8.kubernetes.api.model.Config.class);
        Cluster cluster = file.getClusters().get(0).getCluster();
        AuthInfo user = file.getUsers().get(0).getUser();

        Config config = Config.empty();
        config.setMasterUrl(cluster.getServer() + "/");
        config.setRequestTimeout(REQUEST_TIMEOUT_MILLIS);
        config.setRequestRetryBackoffLimit(0);
        config.setWatchReconnectInterval(RECONNECT_MILLIS);
        try {
            return new KubernetesClientBuilder()
                    .withConfig(config)
                    .withKubernetesSerialization(serialization)
                    .withHttpClientFactory(new HttpFactory(keyManagers(user), trustManagers(cluster)))
                    .withTaskExecutor(ThreadPools.queued("bowline-kubernetes-informer", 2))
                    .build();
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot load the credentials in " + kubeconfig, e);
        }
    }

    /**
     * Returns a client for informers, whose objects are incomplete. It shares the connections of the given client, so
     * do not close it.
     */
    static KubernetesClient forCache(KubernetesClient client, CacheBudget budget) {
        HttpClient limited = client.getHttpClient()
                .newBuilder()
                .addOrReplaceInterceptor("page-limit", new PageLimit(budget))
                .build();
        // KubernetesClientBuilder does not accept an existing HTTP client.
        return new KubernetesClientImpl(
                new SerialPages(limited),
                client.getConfiguration(),
                () -> ThreadPools.queued("bowline-kubernetes-informer", 2),
                withKinds(new CacheSerialization(newMapper(), budget)));
    }

    static boolean isWatch(HttpRequest request) {
        return String.valueOf(request.uri().getQuery()).contains("watch=true");
    }

    /** The parser accepts whatever the API server stores, and does not keep field names, which a kubelet can choose. */
    static ObjectMapper newMapper() {
        JsonFactory factory = JsonFactory.builderWithJackson2Defaults()
                .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxNameLength(Integer.MAX_VALUE)
                        .maxNestingDepth(Integer.MAX_VALUE)
                        .build())
                .build();
        return JsonMapper.builder(factory)
                .configureForJackson2()
                // Go writes some empty lists as null.
                .withConfigOverride(
                        List.class, lists -> lists.setNullHandling(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY)))
                .build();
    }

    private static KubernetesSerialization withKinds(KubernetesSerialization serialization) {
        serialization.registerKubernetesResource(Status.class);
        ClusterState.KINDS.forEach(kind -> serialization.registerKubernetesResource(kind.type()));
        return serialization;
    }

    /** fabric8 would register Bouncy Castle for the whole JVM to read an EC key. */
    private static KeyManager[] keyManagers(AuthInfo user) throws GeneralSecurityException, IOException {
        String pem = new String(Base64.getDecoder().decode(user.getClientKeyData()), StandardCharsets.US_ASCII);
        byte[] der = Base64.getMimeDecoder().decode(pem.replaceAll("-----[A-Z ]+-----", ""));
        PrivateKey key = KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(der));
        KeyStore store = emptyStore();
        store.setKeyEntry("client", key, new char[0], certificates(user.getClientCertificateData()));
        KeyManagerFactory factory = KeyManagerFactory.getInstance("SunX509");
        factory.init(store, new char[0]);
        return factory.getKeyManagers();
    }

    private static TrustManager[] trustManagers(Cluster cluster) throws GeneralSecurityException, IOException {
        KeyStore store = emptyStore();
        for (Certificate authority : certificates(cluster.getCertificateAuthorityData())) {
            store.setCertificateEntry("ca-" + store.size(), authority);
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(store);
        return factory.getTrustManagers();
    }

    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("JKS"); // PKCS12 would spend a second on deriving keys
        store.load(null, null);
        return store;
    }

    private static Certificate[] certificates(String base64) throws GeneralSecurityException {
        return CertificateFactory.getInstance("X.509")
                .generateCertificates(
                        new ByteArrayInputStream(Base64.getDecoder().decode(base64)))
                .toArray(Certificate[]::new);
    }

    private static final class HttpFactory extends JdkHttpClientFactory {
        private final KeyManager[] keys;
        private final TrustManager[] trust;

        HttpFactory(KeyManager[] keys, TrustManager[] trust) {
            this.keys = keys;
            this.trust = trust;
        }

        @Override
        public HttpClient.Builder newBuilder(Config config) {
            HttpClient.Builder builder = newBuilder();
            builder.tag(config.getRequestConfig());
            // No connect timeout: its timer would keep a connection's first response for as long as it is open.
            // The request timeout also covers connecting.
            return builder.sslContext(keys, trust)
                    .proxyType(HttpClient.ProxyType.DIRECT)
                    .preferHttp11()
                    .addOrReplaceInterceptor("bowline", new Headers());
        }

        /**
         * The pool is never shut down; its threads exit when they are idle. An HTTP client's selector thread exits only
         * after all its WebSockets have finished closing, which needs the pool. The JDK keeps the pool, and so this
         * module's class loader, while the client is reachable. No static field may therefore lead to a client.
         */
        @Override
        protected java.net.http.HttpClient.Builder createNewHttpClientBuilder() {
            return java.net.http.HttpClient.newBuilder().executor(ThreadPools.queued("bowline-kubernetes-client", 2));
        }
    }

    private static final class Headers implements Interceptor {
        @Override
        public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
            builder.setHeader("User-Agent", "bowline");
            if (request.uri().getPath().equals("/api/v1/secrets")) { // each of Helm's Secrets can have 1 MiB
                String kind = isWatch(request) ? "PartialObjectMetadata" : "PartialObjectMetadataList";
                builder.setHeader("Accept", "application/json;as=" + kind + ";g=meta.k8s.io;v=v1");
            }
        }
    }
}
