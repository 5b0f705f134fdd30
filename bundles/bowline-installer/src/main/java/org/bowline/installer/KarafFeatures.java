package org.bowline.installer;

import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.karaf.features.BootFinished;
import org.apache.karaf.features.FeaturesService;
import org.apache.karaf.features.Repository;
import org.bowline.base.installer.FeatureVersions;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.startlevel.BundleStartLevel;
import org.osgi.framework.startlevel.FrameworkStartLevel;
import org.osgi.service.cm.Configuration;
import org.osgi.service.cm.ConfigurationAdmin;
import org.osgi.service.component.runtime.ServiceComponentRuntime;
import org.osgi.service.component.runtime.dto.ComponentConfigurationDTO;
import org.osgi.service.component.runtime.dto.ComponentDescriptionDTO;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Manages the installed features through Karaf's features service. */
record KarafFeatures(BundleContext context, FeaturesService service, ServiceComponentRuntime components)
        implements InstalledFeatures {
    private static final Logger LOG = LoggerFactory.getLogger(KarafFeatures.class);

    private static final String RESOLVER = "org.ops4j.pax.url.mvn"; // a PID

    /**
     * The property that holds the final start level, which differs from the level that Karaf reports to OSGi bundles.
     */
    private static final String LAST_LEVEL = "bowline.startlevel";

    private static final String ROOT = FeaturesService.ROOT_REGION;
    private static final Pattern REQUIREMENT = Pattern.compile("feature:([^/]+)(?:/[\\[(]?([^,\\])]+).*)?");
    private static final int HEALTHY_STATES = ComponentConfigurationDTO.SATISFIED | ComponentConfigurationDTO.ACTIVE;

    @Override
    public FeatureVersions features() {
        Map<String, String> features = new TreeMap<>();
        for (String requirement : service.listRequirements().getOrDefault(ROOT, Set.of())) {
            Matcher matcher = REQUIREMENT.matcher(requirement);
            if (matcher.matches()) {
                String version = matcher.group(2);
                features.put(matcher.group(1), version == null ? "0.0.0" : version);
            }
        }
        return new FeatureVersions(features);
    }

    @Override
    public void apply(FeatureVersions set, Set<String> managed, Set<String> repositories) throws Exception {
        Map<String, Set<String>> requirements = new HashMap<>(service.listRequirements());
        Set<String> before = requirements.getOrDefault(ROOT, Set.of());
        Set<String> after = new HashSet<>(before);
        after.removeIf(requirement -> managed.contains(nameOf(requirement)));
        set.versions().forEach((name, at) -> after.add("feature:" + name + "/[" + at + "," + at + "]"));
        requirements.put(ROOT, after);

        service.updateReposAndRequirements(
                known(repositories), requirements, EnumSet.noneOf(FeaturesService.Option.class));
        awaitFeaturesThread();
        renewResolver();
        if (!after.equals(service.listRequirements().get(ROOT))) {
            throw refusal(before, after);
        }
    }

    private static String nameOf(String requirement) {
        Matcher matcher = REQUIREMENT.matcher(requirement);
        return matcher.matches() ? matcher.group(1) : requirement;
    }

    /** Returns all required repositories, and refreshes those that may have been staged again. */
    private Set<URI> known(Set<String> desired) throws Exception {
        Set<URI> all = new HashSet<>();
        for (Repository repository : service.listRequiredRepositories()) {
            all.add(repository.getURI());
        }
        for (String each : desired) {
            URI uri = URI.create(each);
            if (!all.add(uri)) {
                service.refreshRepository(uri);
            }
            try {
                service.createRepository(uri); // check it first: an invalid URL would stay registered forever
            } catch (Exception e) {
                throw new IOException("the repository " + uri + " cannot be read", e);
            }
        }
        return all;
    }

    /**
     * Waits for the asynchronous feature update, which does not report failures, by queuing a simulation behind it. The
     * simulation removes all features, because that takes milliseconds whereas resolving the whole set can take seconds
     * on a busy host. As a result, Karaf logs at INFO level that all bundles will be uninstalled, although nothing is
     * changed.
     */
    private void awaitFeaturesThread() {
        try {
            service.removeRequirements(service.listRequirements(), EnumSet.of(FeaturesService.Option.Simulate));
        } catch (Exception e) {
            LOG.debug("The simulated removal of all features did not resolve", e);
        }
    }

    /**
     * Works around a memory leak in Pax URL 2.7 (ops4j/org.ops4j.pax.url issue 455), which retains about 6 KB for every
     * {@code mvn:} URL it opens, or 250 KB per update. Saving the resolver's configuration frees that memory, even if
     * nothing has changed.
     */
    private void renewResolver() {
        ServiceReference<ConfigurationAdmin> reference = context.getServiceReference(ConfigurationAdmin.class);
        if (reference == null) {
            return;
        }
        try {
            Configuration resolver = context.getService(reference).getConfiguration(RESOLVER, null);
            if (resolver.getProperties() != null) {
                resolver.update();
            }
        } catch (IOException e) {
            LOG.warn("Could not reset the Pax URL resolver to free its memory", e);
        } finally {
            context.ungetService(reference);
        }
    }

    /** Repeats the change as a simulation to find out why it failed. */
    private Exception refusal(Set<String> before, Set<String> after) {
        Set<String> added = new HashSet<>(after);
        added.removeAll(before);
        try {
            service.addRequirements(Map.of(ROOT, added), EnumSet.of(FeaturesService.Option.Simulate));
            return new IOException("the features service did not apply the change; see the log");
        } catch (Exception e) {
            return e;
        }
    }

    @Override
    public void forget(Set<String> repositories) throws Exception {
        for (String each : repositories) {
            service.removeRepository(URI.create(each), false);
        }
    }

    @Override
    public ComponentSnapshot snapshot(Set<String> more) {
        List<ComponentSnapshot.BundleStatus> bundles = new ArrayList<>();
        Map<String, ComponentSnapshot.ComponentStatus> statuses = new HashMap<>();
        for (Bundle bundle : context.getBundles()) {
            String name = bundle.getSymbolicName();
            if (name == null) {
                continue;
            }
            bundles.add(bundleStatus(bundle, name));
            if (name.startsWith("org.bowline.") || more.contains(name)) {
                for (ComponentDescriptionDTO each : components.getComponentDescriptionDTOs(bundle)) {
                    statuses.put(name + "/" + each.name, componentStatus(each));
                }
            }
        }
        return new ComponentSnapshot(bundles, statuses);
    }

    @Override
    public void restart(Set<String> names) {
        for (ComponentDescriptionDTO each : components(names)) {
            components.disableComponent(each);
            components.enableComponent(each); // both run asynchronously, in this order
        }
    }

    @Override
    public String causes(String name) {
        return components(Set.of(name)).stream()
                .flatMap(each -> components.getComponentConfigurationDTOs(each).stream())
                .filter(each -> each.failure != null)
                .map(each -> FailureReasons.causes(each.failure))
                .findFirst()
                .orElse("");
    }

    private List<ComponentDescriptionDTO> components(Set<String> names) {
        return components.getComponentDescriptionDTOs().stream()
                .filter(each -> names.contains(each.bundle.symbolicName + "/" + each.name))
                .toList();
    }

    private static ComponentSnapshot.BundleStatus bundleStatus(Bundle bundle, String name) {
        boolean fragment = bundle.getHeaders("").get(Constants.FRAGMENT_HOST) != null;
        int state = bundle.getState();
        return new ComponentSnapshot.BundleStatus(
                name,
                bundle.getVersion().toString(),
                state == (fragment ? Bundle.RESOLVED : Bundle.ACTIVE),
                text(state));
    }

    private static String text(int state) {
        return switch (state) {
            case Bundle.UNINSTALLED -> "uninstalled";
            case Bundle.INSTALLED -> "not resolved";
            case Bundle.RESOLVED -> "not started";
            case Bundle.STARTING -> "starting";
            case Bundle.STOPPING -> ComponentSnapshot.STOPPING;
            default -> "active";
        };
    }

    private ComponentSnapshot.ComponentStatus componentStatus(ComponentDescriptionDTO component) {
        Collection<ComponentConfigurationDTO> configurations = components.getComponentConfigurationDTOs(component);
        String failure = configurations.stream()
                .filter(each -> each.state == ComponentConfigurationDTO.FAILED_ACTIVATION)
                .map(each -> FailureReasons.firstLine(each.failure))
                .findAny()
                .orElse("");
        return new ComponentSnapshot.ComponentStatus(
                configurations.stream().anyMatch(each -> (each.state & HEALTHY_STATES) != 0), failure);
    }

    @Override
    public void startUnresolved() {
        for (Bundle bundle : context.getBundles()) {
            if (bundle.getState() == Bundle.INSTALLED
                    && bundle.adapt(BundleStartLevel.class).isPersistentlyStarted()) {
                try {
                    bundle.start(Bundle.START_TRANSIENT);
                    LOG.info("{} started on the second attempt", bundle.getSymbolicName());
                } catch (BundleException e) {
                    LOG.warn("{} also failed to start on the second attempt", bundle.getSymbolicName(), e);
                }
            }
        }
    }

    @Override
    public boolean started() {
        String last = context.getProperty(LAST_LEVEL);
        int level = framework().adapt(FrameworkStartLevel.class).getStartLevel();
        return level >= (last == null ? 1 : Integer.parseInt(last))
                && context.getServiceReference(BootFinished.class) != null;
    }

    @Override
    public boolean ending() {
        return (framework().getState() & (Bundle.STOPPING | Bundle.RESOLVED)) != 0;
    }

    private Bundle framework() {
        return context.getBundle(Constants.SYSTEM_BUNDLE_LOCATION);
    }
}
