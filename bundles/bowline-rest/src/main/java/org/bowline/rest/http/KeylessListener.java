package org.bowline.rest.http;

import java.io.IOException;
import java.time.Duration;
import java.util.function.Supplier;
import org.bowline.api.StartupProblem;
import org.bowline.api.identity.Host;
import org.bowline.api.identity.Identity;
import org.bowline.base.thread.ReconcileLoop;
import org.jspecify.annotations.Nullable;
import org.osgi.service.cm.ConfigurationAdmin;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the HTTPS listener on a host that cannot read its own key, so that {@code /api/v1/health} can report the
 * problem. {@link HttpsListener} takes over as soon as the key is available. Owns the thread {@code bowline-keyless},
 * which polls for the key.
 */
@Component(
        service = {},
        configurationPid = "bowline.rest",
        configurationPolicy = ConfigurationPolicy.REQUIRE)
public final class KeylessListener {
    private static final Logger LOG = LoggerFactory.getLogger(KeylessListener.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    @Nullable
    volatile Identity identity;

    @Reference(
            target = StartupProblem.INSTALLER_FILTER,
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC)
    @Nullable
    volatile Supplier<?> installer;

    private final ConfigurationAdmin admin;
    private final Host host;
    private final RestSettings config;
    private final ReconcileLoop loop = new ReconcileLoop("bowline-keyless", this::check);

    @Activate // wiring only
    public KeylessListener(@Reference ConfigurationAdmin admin, @Reference Host host, RestSettings config) {
        this.admin = admin;
        this.host = host;
        this.config = config;
    }

    @Activate
    void start() {
        if (identity == null) {
            loop.start();
        }
    }

    @Deactivate
    void stop() {
        loop.close();
    }

    private Duration check() {
        if (identity != null) {
            return ReconcileLoop.IDLE;
        }
        if (StartupProblem.description(installer).isEmpty()) {
            return POLL_INTERVAL; // the agent is starting, or the identity module is being replaced
        }
        try {
            KeyFile keys = KeyFile.temporary(host.data().resolve("ui"));
            if (identity != null) {
                return ReconcileLoop.IDLE; // the key has just become available, so HttpsListener takes over
            }
            admin.getConfiguration(HttpsListener.PID, "?").update(HttpsListener.settings(config, keys));
            LOG.warn("The agent cannot start; see https://{}:{} for the reason", config.bind(), config.port());
            return ReconcileLoop.IDLE;
        } catch (IOException e) {
            LOG.warn("Cannot open the HTTPS listener to report why the agent failed to start", e);
            return POLL_INTERVAL.multipliedBy(15);
        }
    }
}
