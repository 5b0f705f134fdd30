package org.bowline.rest.http;

import java.io.IOException;
import java.util.Dictionary;
import java.util.Hashtable;
import org.osgi.service.cm.ConfigurationAdmin;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.metatype.annotations.Designate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the HTTPS listener for the Local UI and the REST API. The listener accepts only TLS 1.3 and uses the key from
 * {@link ServerKeys}. This component creates the configuration for Felix's Jetty server and deletes it on deactivation,
 * so that the port is closed whenever requests cannot be served.
 */
@Component(
        service = {},
        configurationPid = "bowline.rest",
        configurationPolicy = ConfigurationPolicy.REQUIRE)
@Designate(ocd = RestSettings.class)
public final class HttpsListener {
    /** The server name, which every servlet, filter and context uses in its whiteboard target. */
    public static final String SERVER = "bowline";

    static final String PID = "org.apache.felix.http";

    private static final Logger LOG = LoggerFactory.getLogger(HttpsListener.class);

    /**
     * The size of the server's thread pool, which all clients share. Up to 52 threads can be waiting for request bodies
     * or in long polls.
     */
    public static final int MAX_THREADS = 64;

    private static final int BUFFER = 64 << 10; // bytes; large, to reduce copying when content is streamed
    private static final int MAX_HEADERS = 16 << 10; // bytes, for all headers of one request
    private static final int IDLE = 60_000; // ms of inactivity; a slow upload does not time out

    private final ConfigurationAdmin admin;
    private final ServerKeys keys;

    @Activate // wiring only
    public HttpsListener(@Reference ConfigurationAdmin admin, @Reference ServerKeys keys) {
        this.admin = admin;
        this.keys = keys;
    }

    @Activate
    void start(RestSettings config) throws IOException {
        admin.getConfiguration(PID, "?").updateIfDifferent(settings(config, keys.keyFile()));
        LOG.info("The Local UI and the REST API are listening on https://{}:{}", config.bind(), config.port());
    }

    @Deactivate
    void stop() throws IOException {
        admin.getConfiguration(PID, "?").delete();
    }

    /** Returns the Jetty configuration. The property names are defined by JettyConfig in Felix HTTP 1.1.8. */
    static Dictionary<String, Object> settings(RestSettings config, KeyFile keys) {
        Dictionary<String, Object> jetty = new Hashtable<>();
        jetty.put("org.apache.felix.http.name", SERVER);
        jetty.put("org.apache.felix.http.enable", "false");
        jetty.put("org.apache.felix.https.enable", "true");
        jetty.put("org.apache.felix.http2.enable", "false");
        jetty.put("org.apache.felix.http.host", config.bind());
        jetty.put("org.osgi.service.http.port.secure", Integer.toString(config.port()));
        jetty.put("org.apache.felix.https.keystore", keys.path().toString());
        jetty.put("org.apache.felix.https.keystore.type", "PKCS12");
        jetty.put("org.apache.felix.https.keystore.password", keys.password());
        jetty.put("org.apache.felix.https.keystore.key.password", keys.password());
        jetty.put("org.apache.felix.https.jetty.protocols.included", new String[] {"TLSv1.3"});
        jetty.put("org.apache.felix.http.jetty.sendServerHeader", "false");
        jetty.put("org.apache.felix.http.jetty.threadpool.max", MAX_THREADS);
        jetty.put("org.apache.felix.http.jetty.acceptors", 0); // see JettyTuning.stop
        jetty.put("org.apache.felix.http.jetty.selectors", 1);
        jetty.put("org.apache.felix.http.jetty.headerBufferSize", MAX_HEADERS);
        jetty.put("org.apache.felix.http.jetty.requestBufferSize", BUFFER);
        jetty.put("org.apache.felix.http.jetty.responseBufferSize", BUFFER);
        jetty.put("org.apache.felix.http.timeout", IDLE);
        return jetty;
    }
}
