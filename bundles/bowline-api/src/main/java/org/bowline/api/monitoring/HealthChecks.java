package org.bowline.api.monitoring;

import java.util.List;
import org.bowline.api.RefusedException;
import org.osgi.annotation.versioning.ProviderType;

/**
 * The health checks of this host, one by one. Safe for use by any thread; waits for the checks, never for other hosts.
 */
@ProviderType
public interface HealthChecks {
    /**
     * Runs checks now, and answers their results by name.
     *
     * @param tags names or tags, separated by commas, of which a check must have one; {@code *} or none for all checks.
     *     A minus before one leaves its checks out
     * @throws RefusedException {@code HEALTH_TAG_UNKNOWN}: a check whose module is away must not pass for healthy
     */
    List<CheckResult> run(String tags) throws RefusedException;

    /**
     * What one check has found.
     *
     * @param reason what is wrong, for people; empty if it is healthy
     * @param fix what to do about it; empty if it is healthy
     */
    record CheckResult(String name, List<String> tags, boolean healthy, String reason, String fix) {
        public CheckResult {
            tags = List.copyOf(tags);
        }
    }
}
