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

/** The modules as Karaf's features service has them. */
record KarafFeatures(BundleContext context, FeaturesService service, ServiceComponentRuntime components)
        implements InstalledFeatures {
    private static final Logger LOG = LoggerFactory.getLogger(KarafFeatures.class);

    private static final String RESOLVER = "org.ops4j.pax.url.mvn"; // a PID

    /** The start level that Karaf names to bundles is not the one that it comes to. */
    private static final String LAST_LEVEL = "bowline.startlevel";

    private static final String ROOT = FeaturesService.ROOT_REGION;
    private static final Pattern REQUIREMENT = Pattern.compile("feature:([^/]+)(?:/[\\[(]?([^,\\])]+).*)?");
    private static final int WORKS = ComponentConfigurationDTO.SATISFIED | ComponentConfigurationDTO.ACTIVE;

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

    /** All repositories to know, those among them that may have been staged anew read again. */
    private Set<URI> known(Set<String> wanted) throws Exception {
        Set<URI> all = new HashSet<>();
        for (Repository repository : service.listRequiredRepositories()) {
            all.add(repository.getURI());
        }
        for (String each : wanted) {
            URI uri = URI.create(each);
            if (!all.add(uri)) {
                service.refreshRepository(uri);
            }
            try {
                service.createRepository(uri); // a URL in vain would stay known for ever
            } catch (Exception e) {
                throw new IOException("the repository " + uri + " cannot be read", e);
            }
        }
        return all;
    }

    /**
     * The call above does not wait, and its failure is lost: one that changes nothing queues up behind it. It is asked
     * what would be without any feature, which takes milliseconds to resolve; the whole set takes seconds on a busy
     * host. (At INFO, Karaf's log then lists all bundles as to be uninstalled. None is.)
     */
    private void awaitFeaturesThread() {
        try {
            service.removeRequirements(service.listRequirements(), EnumSet.of(FeaturesService.Option.Simulate));
        } catch (Exception e) {
            LOG.debug("An agent without features does not resolve", e);
        }
    }

    /**
     * Pax URL 2.7 keeps some 6 KB for each {@code mvn:} URL that was ever opened, a quarter of a megabyte for each
     * update (ops4j/org.ops4j.pax.url issue 455). An update of its configuration, also one without a change, has it
     * begin anew.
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
            LOG.warn("What Pax URL keeps in memory could not be freed", e);
        } finally {
            context.ungetService(reference);
        }
    }

    /** Simulates the change again, to find the reason. */
    private Exception refusal(Set<String> before, Set<String> after) {
        Set<String> added = new HashSet<>(after);
        added.removeAll(before);
        try {
            service.addRequirements(Map.of(ROOT, added), EnumSet.of(FeaturesService.Option.Simulate));
            return new IOException("the features service did not take it; see the log");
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
    public ComponentSnapshot look(Set<String> more) {
        List<ComponentSnapshot.BundleStatus> bundles = new ArrayList<>();
        Map<String, ComponentSnapshot.ComponentStatus> works = new HashMap<>();
        for (Bundle bundle : context.getBundles()) {
            String name = bundle.getSymbolicName();
            if (name == null) {
                continue;
            }
            bundles.add(bundleStatus(bundle, name));
            if (name.startsWith("org.bowline.") || more.contains(name)) {
                for (ComponentDescriptionDTO each : components.getComponentDescriptionDTOs(bundle)) {
                    works.put(name + "/" + each.name, componentStatus(each));
                }
            }
        }
        return new ComponentSnapshot(bundles, works);
    }

    @Override
    public void restart(Set<String> names) {
        for (ComponentDescriptionDTO each : components(names)) {
            components.disableComponent(each);
            components.enableComponent(each); // done in this order, on a thread of its own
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
                configurations.stream().anyMatch(each -> (each.state & WORKS) != 0), failure);
    }

    @Override
    public void startUnresolved() {
        for (Bundle bundle : context.getBundles()) {
            if (bundle.getState() == Bundle.INSTALLED
                    && bundle.adapt(BundleStartLevel.class).isPersistentlyStarted()) {
                try {
                    bundle.start(Bundle.START_TRANSIENT);
                    LOG.info("{} has started at the second try", bundle.getSymbolicName());
                } catch (BundleException e) {
                    LOG.warn("{} does not start at the second try either", bundle.getSymbolicName(), e);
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
