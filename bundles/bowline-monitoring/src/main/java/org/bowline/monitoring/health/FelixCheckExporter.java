package org.bowline.monitoring.health;

import java.util.Hashtable;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.felix.hc.api.Result;
import org.bowline.api.peers.HealthCheck;
import org.bowline.base.thread.Bindings;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/**
 * Registers each of Bowline's own health checks as a Felix health check, so that tools and plug-ins that use the Felix
 * API can see them.
 */
@Component(service = {})
public final class FelixCheckExporter {
    /** The service property that marks the services registered by this class. */
    static final String MARK = "bowline.check";

    private final Bindings bindings = new Bindings();
    private final BundleContext context;
    private final Map<HealthCheck, ServiceRegistration<?>> exported = new ConcurrentHashMap<>();

    @Activate
    public FelixCheckExporter(BundleContext context) {
        this.context = context;
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void bindCheck(ServiceReference<HealthCheck> reference, HealthCheck check) {
        bindings.bind(reference, () -> addCheck(check), () -> removeCheck(check));
    }

    void unbindCheck(ServiceReference<HealthCheck> reference) {
        bindings.unbind(reference);
    }

    void addCheck(HealthCheck check) {
        if (!(check instanceof FelixCheck)) {
            String[] tags =
                    Stream.concat(Stream.of("bowline"), check.tags().stream()).toArray(String[]::new);
            Hashtable<String, Object> properties =
                    new Hashtable<>(Map.of("hc.name", check.name(), "hc.tags", tags, MARK, true));
            exported.put(
                    check,
                    context.registerService(
                            org.apache.felix.hc.api.HealthCheck.class, () -> execute(check), properties));
        }
    }

    void removeCheck(HealthCheck check) {
        Optional.ofNullable(exported.remove(check)).ifPresent(ServiceRegistration::unregister);
    }

    static Result execute(HealthCheck check) {
        HealthChecks.CheckResult found = HealthChecks.result(check);
        return found.healthy()
                ? new Result(Result.Status.OK, "Healthy")
                : new Result(Result.Status.CRITICAL, found.reason() + ". " + found.fix());
    }
}
