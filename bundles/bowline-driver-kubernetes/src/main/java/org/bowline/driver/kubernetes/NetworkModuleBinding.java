package org.bowline.driver.kubernetes;

import java.util.stream.Stream;
import org.bowline.base.thread.Bindings;
import org.bowline.driver.kubernetes.api.NetworkModule;
import org.bowline.driver.kubernetes.network.NetworkModules;
import org.osgi.framework.BundleContext;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/** Passes each {@link NetworkModule} to the driver, which cannot reference services that depend on it. */
@Component(
        immediate = true,
        service = {})
public final class NetworkModuleBinding {
    private final Bindings bindings = new Bindings();
    private final NetworkModules modules;

    @Activate
    public NetworkModuleBinding(@Reference KubernetesDriver driver) {
        modules = driver.modules();
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void bindModule(ServiceReference<NetworkModule> reference, NetworkModule module) {
        String bundle = FrameworkUtil.getBundle(module.getClass()).getSymbolicName();
        bindings.bind(reference, () -> modules.add(module, bundle), () -> modules.remove(module));
    }

    void unbindModule(ServiceReference<NetworkModule> reference) {
        bindings.unbind(reference);
    }

    /** Returns whether a bundle with the symbolic name is installed, in any state. */
    static boolean isInstalled(String name) {
        BundleContext context =
                FrameworkUtil.getBundle(NetworkModuleBinding.class).getBundleContext();
        return Stream.of(context.getBundles()).anyMatch(bundle -> name.equals(bundle.getSymbolicName()));
    }
}
