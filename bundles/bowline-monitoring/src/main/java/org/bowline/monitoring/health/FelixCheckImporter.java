package org.bowline.monitoring.health;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import org.bowline.api.peers.HealthCheck;
import org.bowline.base.thread.Bindings;
import org.bowline.base.thread.ThreadPools;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/**
 * Registers each plug-in's Felix health checks as Bowline health checks, so that they affect the host's health. Owns
 * the {@code bowline-health-check} threads, which exist only while these checks are running.
 */
@Component(service = {})
public final class FelixCheckImporter {
    private final Bindings bindings = new Bindings();
    private final BundleContext context;
    private final ExecutorService threads = ThreadPools.queued("bowline-health-check", 4);
    private final Map<ServiceReference<?>, ServiceRegistration<?>> imported = new ConcurrentHashMap<>();

    @Activate
    public FelixCheckImporter(BundleContext context) {
        this.context = context;
    }

    @Reference(
            service = org.apache.felix.hc.api.HealthCheck.class,
            target = "(!(" + FelixCheckExporter.MARK + "=*))",
            cardinality = ReferenceCardinality.MULTIPLE,
            policy = ReferencePolicy.DYNAMIC)
    void bindCheck(
            ServiceReference<?> reference, org.apache.felix.hc.api.HealthCheck check, Map<String, Object> properties) {
        FelixCheck adapted = new FelixCheck(check::execute, properties, threads, System::nanoTime);
        bindings.bind(
                reference,
                () -> imported.put(reference, context.registerService(HealthCheck.class, adapted, null)),
                () -> Optional.ofNullable(imported.remove(reference)).ifPresent(ServiceRegistration::unregister));
    }

    void unbindCheck(ServiceReference<?> reference) {
        bindings.unbind(reference);
    }

    @Deactivate
    void stop() {
        threads.shutdownNow();
    }
}
