package org.bowline.monitoring.metrics;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.bowline.base.thread.Bindings;
import org.bowline.spi.metrics.MetricSource;
import org.bowline.spi.rest.Exchange;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.runtime.ServiceComponentRuntime;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves {@code /api/v1/metrics}. Every {@link MetricSource} is read on each scrape. */
@Component
@RoutePaths("/metrics")
public final class MetricsRoutes implements Routes {
    private static final Logger LOG = LoggerFactory.getLogger(MetricsRoutes.class);

    private final Supplier<Stream<String>> declared;
    private final Bindings bindings = new Bindings();

    /** The name of the module that provides each source. */
    final Map<MetricSource, String> sources = new ConcurrentHashMap<>();

    @Activate
    public MetricsRoutes(@Reference ServiceComponentRuntime components) {
        this(() -> components.getComponentDescriptionDTOs().stream()
                .filter(component -> List.of(component.serviceInterfaces).contains(MetricSource.class.getName()))
                .map(component ->
                        module(component.properties.get(MetricSource.MODULE), component.bundle.symbolicName)));
    }

    /**
     * @param declared supplies the module names of all components that provide a metric source, including unsatisfied
     *     components
     */
    MetricsRoutes(Supplier<Stream<String>> declared) {
        this.declared = declared;
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void bindSource(ServiceReference<MetricSource> reference, MetricSource source) {
        bindings.bind(reference, () -> sources.put(source, module(reference)), () -> sources.remove(source));
    }

    void unbindSource(ServiceReference<MetricSource> reference) {
        bindings.unbind(reference);
    }

    private static String module(ServiceReference<MetricSource> reference) {
        return module(
                reference.getProperty(MetricSource.MODULE),
                reference.getBundle().getSymbolicName());
    }

    private static String module(@Nullable Object property, String bundle) {
        return Objects.toString(property, bundle);
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.of("GET", "/metrics", Role.METRICS, this::respond)
                .describedAs("Shows metrics in the Prometheus text format.")
                .returns(200, "text/plain"));
    }

    private void respond(Exchange exchange) throws IOException {
        byte[] text = scrape().getBytes(StandardCharsets.UTF_8);
        exchange.respond(MetricsText.MEDIA_TYPE, text);
    }

    String scrape() throws IOException {
        MetricsText all = new MetricsText();
        Map<String, Integer> up = new TreeMap<>();
        sources.forEach((source, module) -> up.merge(module, collect(source, all) ? 1 : 0, Math::min));
        declared.get().forEach(module -> up.putIfAbsent(module, 0));
        up.forEach((module, value) -> all.gauge(
                "bowline_module_up", "Whether the module responded to this scrape.", value, "module", module));
        JvmMetrics.write(all);
        return all.toString();
    }

    private static boolean collect(MetricSource source, MetricsText all) {
        try {
            MetricsText part = new MetricsText();
            source.collect(part);
            all.add(part);
            return true;
        } catch (IOException | RuntimeException e) {
            LOG.debug("Metric source {} failed; reporting its module as down", source.getClass(), e);
            return false;
        }
    }
}
