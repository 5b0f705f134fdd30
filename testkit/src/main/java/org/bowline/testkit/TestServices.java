package org.bowline.testkit;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;

/** Simulates OSGi service lookups for the services that a test provides. */
public final class TestServices {
    private TestServices() {}

    /** Returns a context that provides the given services. The list may change later. */
    @SuppressWarnings("ReferenceEquality") // a proxy equals only itself
    public static BundleContext context(List<Object> services) {
        return proxy(BundleContext.class, (self, method, arguments) -> switch (method.getName()) {
            case "getServiceReferences" ->
                services.stream()
                        .filter(((Class<?>) arguments[0])::isInstance)
                        .map(TestServices::reference)
                        .toList();
            case "getBundles" ->
                services.stream().filter(Bundle.class::isInstance).toArray(Bundle[]::new);
            case "getService" -> ((ServiceReference<?>) arguments[0]).getProperty("service");
            case "hashCode" -> System.identityHashCode(self);
            case "equals" -> self == arguments[0];
            default -> throw new UnsupportedOperationException(method.getName());
        });
    }

    private static ServiceReference<?> reference(Object service) {
        return proxy(ServiceReference.class, (self, method, arguments) -> service);
    }

    /** Creates a partial implementation of a large interface, for tests that call only a few of its methods. */
    public static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
