package org.bowline.itests.scale;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Collections;
import java.util.Dictionary;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.ServiceRegistration;
import org.osgi.framework.Version;
import org.osgi.service.cm.Configuration;
import org.osgi.service.cm.ConfigurationAdmin;
import org.osgi.service.component.ComponentContext;

/** Implements the subset of the OSGi framework that Bowline's modules use, on top of a {@link ComponentWiring}. */
final class FrameworkProxies {
    private static final Version VERSION = new Version(0, 1, 0);

    private FrameworkProxies() {}

    static BundleContext of(Map<String, String> properties, ComponentWiring wiring) {
        Bundle bundle = proxy(Bundle.class, (self, method, arguments) -> switch (method.getName()) {
            case "getVersion" -> VERSION;
            case "getSymbolicName" -> "org.bowline";
            case "getState" -> Bundle.STOPPING; // only called during deactivation
            default -> throw unknown(method.getName());
        });
        return proxy(BundleContext.class, (self, method, arguments) -> switch (method.getName()) {
            case "getProperty" -> properties.get((String) arguments[0]);
            case "getBundle" -> bundle;
            case "registerService" -> registration(wiring, arguments[0], arguments[1]);
            case "getServiceReference" -> reference(wiring, (Class<?>) arguments[0]);
            default -> throw unknown(method.getName());
        });
    }

    /** The context of a component. */
    static ComponentContext componentOf(BundleContext bundle) {
        return proxy(ComponentContext.class, (self, method, arguments) -> {
            if (!method.getName().equals("getBundleContext")) {
                throw unknown(method.getName());
            }
            return bundle;
        });
    }

    private static Object registration(ComponentWiring wiring, Object type, Object service) throws IOException {
        wiring.offer(type instanceof Class<?> known ? known.getName() : (String) type, service);
        wiring.start();
        return proxy(ServiceRegistration.class, (self, method, arguments) -> {
            wiring.withdraw(service);
            return null;
        });
    }

    /** Returns null if there is no such service. Callers only test the result for null. */
    private static @Nullable Object reference(ComponentWiring wiring, Class<?> type) {
        return wiring.find(type).isEmpty() ? null : newReference();
    }

    /** Returns a reference that has only an identity, which is all that the whiteboards use. */
    @SuppressWarnings("ReferenceEquality") // a proxy equals only itself
    static ServiceReference<?> newReference() {
        return proxy(ServiceReference.class, (self, method, arguments) -> switch (method.getName()) {
            case "hashCode" -> System.identityHashCode(self);
            case "equals" -> self == arguments[0];
            default -> throw unknown(method.getName());
        });
    }

    /** Returns a Configuration Admin service that forwards configurations to the wiring. */
    static Object settingsOf(ComponentWiring wiring) {
        return proxy(
                ConfigurationAdmin.class,
                (self, method, arguments) -> method.getName().equals("listConfigurations")
                        ? null // no configurations
                        : configuration(wiring, (String) arguments[0]));
    }

    private static Configuration configuration(ComponentWiring wiring, String pid) {
        return proxy(Configuration.class, (self, method, arguments) -> {
            if (method.getName().equals("delete")) {
                wiring.unconfigure(pid);
                return null;
            }
            if (!method.getName().startsWith("update")) {
                throw unknown(method.getName());
            }
            Dictionary<?, ?> told = (Dictionary<?, ?>) arguments[0];
            Map<String, Object> values = new HashMap<>();
            for (Object key : Collections.list(told.keys())) {
                values.put((String) key, told.get(key));
            }
            wiring.configure(pid, values);
            return method.getReturnType() == boolean.class ? true : null;
        });
    }

    private static UnsupportedOperationException unknown(String method) {
        return new UnsupportedOperationException("this method is not supported: " + method);
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(
                Proxy.newProxyInstance(FrameworkProxies.class.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
