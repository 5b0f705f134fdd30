package org.bowline.itests.scale;

import java.io.IOException;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.bowline.itests.scale.ComponentDescriptor.Need;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.ComponentContext;

/**
 * A minimal implementation of Declarative Services. It creates the components of one agent from the descriptors on the
 * class path, so that many agents fit into one JVM. It supports only the features that Bowline's modules use.
 *
 * <p>Thread-safe.
 */
final class ComponentWiring {
    /** A registered service and the component or object that registered it. */
    private record Offer(String type, Object service, Object origin, ServiceReference<?> reference) {
        Offer(String type, Object service, Object origin) {
            this(type, service, origin, FrameworkProxies.newReference());
        }
    }

    private record Running(ComponentDescriptor descriptor, Object component) {}

    private final List<ComponentDescriptor> waiting;
    private final List<Running> running = new ArrayList<>(); // in start order
    private final List<Offer> offers = new ArrayList<>();
    private final Map<String, Map<String, Object>> settings = new HashMap<>();
    private final Map<String, Map<String, Object>> overrides = new HashMap<>();
    private final Map<String, UnaryOperator<Object>> wrappers = new HashMap<>();
    private final BundleContext context;

    /**
     * @param components the components to instantiate
     * @param properties the framework properties that the launcher would set
     */
    ComponentWiring(List<ComponentDescriptor> components, Map<String, String> properties) {
        waiting = new ArrayList<>(components);
        context = FrameworkProxies.of(properties, this);
        Object admin = FrameworkProxies.settingsOf(this);
        offers.add(new Offer("org.osgi.service.cm.ConfigurationAdmin", admin, admin));
    }

    /** Sets values that override the configuration of a component. */
    ComponentWiring with(String pid, Map<String, Object> values) {
        overrides.put(pid, values);
        return this;
    }

    /** Wraps each service of the given type before it is injected into components. */
    <T> ComponentWiring around(Class<T> type, UnaryOperator<T> wrapper) {
        wrappers.put(type.getName(), service -> wrapper.apply(type.cast(service)));
        return this;
    }

    /** Starts all components whose references are satisfied. Call it again after adding services. */
    synchronized void start() throws IOException {
        boolean progress = true;
        while (progress) {
            Optional<ComponentDescriptor> next =
                    waiting.stream().filter(this::satisfied).findFirst();
            progress = next.isPresent();
            if (progress) {
                waiting.remove(next.get());
                start(next.get());
            }
        }
    }

    /** Returns the service of the given type, if one is registered. */
    synchronized <T> Optional<T> find(Class<T> type) {
        return services(type.getName()).stream().map(type::cast).findFirst();
    }

    /** Lists the unsatisfied components and their missing references. */
    synchronized String unsatisfied() {
        return waiting.stream()
                .map(one -> one.type().getSimpleName() + " for " + missing(one))
                .collect(Collectors.joining("; "));
    }

    /** Deactivates all components in reverse start order. */
    synchronized void close() throws IOException {
        for (int i = running.size() - 1; i >= 0; i--) {
            Running ending = running.get(i);
            withdraw(ending.component);
            call(ending.component, ending.descriptor.deactivate(), Map.of());
        }
        running.clear();
    }

    synchronized void configure(String pid, Map<String, Object> values) {
        settings.put(pid, values);
    }

    synchronized void unconfigure(String pid) {
        settings.remove(pid);
    }

    synchronized void offer(String type, Object service) throws IOException {
        Object wrapped = wrappers.getOrDefault(type, UnaryOperator.identity()).apply(service);
        Offer offer = new Offer(type, wrapped, service);
        offers.add(offer);
        for (Running one : running) {
            for (Need need : needs(one, type)) {
                take(one.component, need, need.bind(), offer);
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // services are compared by identity
    synchronized void withdraw(Object origin) throws IOException {
        for (Offer gone :
                offers.stream().filter(offer -> offer.origin == origin).toList()) {
            offers.remove(gone);
            for (Running one : running) {
                for (Need need : needs(one, gone.type)) {
                    take(one.component, need, need.unbind(), gone);
                }
            }
        }
    }

    private static List<Need> needs(Running one, String type) {
        return one.descriptor.needs().stream()
                .filter(need -> need.dynamic() && need.type().equals(type))
                .toList();
    }

    private boolean satisfied(ComponentDescriptor descriptor) {
        boolean settled = !descriptor.settled() || settings.containsKey(descriptor.pid());
        return settled && missing(descriptor).isEmpty();
    }

    private List<String> missing(ComponentDescriptor descriptor) {
        return descriptor.needs().stream()
                .filter(need -> need.needed() && services(need.type()).isEmpty())
                .map(Need::type)
                .toList();
    }

    private List<Object> services(String type) {
        return offersOf(type).stream().map(Offer::service).toList();
    }

    private List<Offer> offersOf(String type) {
        return offers.stream().filter(offer -> offer.type.equals(type)).toList();
    }

    private void start(ComponentDescriptor descriptor) throws IOException {
        Map<String, Object> values = new HashMap<>(settings.getOrDefault(descriptor.pid(), Map.of()));
        values.putAll(overrides.getOrDefault(descriptor.pid(), Map.of()));
        Object component = construct(descriptor, values);
        for (Need need : descriptor.needs()) {
            if (need.parameter() < 0) {
                for (Offer offer : offersOf(need.type())) {
                    take(component, need, need.bind(), offer);
                }
            }
        }
        call(component, descriptor.activate(), values);
        running.add(new Running(descriptor, component));
        for (String type : descriptor.offers()) {
            offer(type, component);
        }
    }

    private Object construct(ComponentDescriptor descriptor, Map<String, Object> values) throws IOException {
        for (Constructor<?> constructor : descriptor.type().getConstructors()) {
            Class<?>[] types = constructor.getParameterTypes();
            Object[] arguments = new Object[types.length];
            for (int i = 0; i < types.length; i++) {
                arguments[i] = argument(descriptor, i, types[i], values);
            }
            boolean all = Arrays.stream(arguments).allMatch(argument -> argument != null);
            if (types.length == descriptor.parameters() && all) {
                return invoked(() -> constructor.newInstance(arguments));
            }
        }
        throw new IOException("no constructor of " + descriptor.type() + " matches its descriptor");
    }

    private @Nullable Object argument(
            ComponentDescriptor descriptor, int index, Class<?> type, Map<String, Object> values) {
        Optional<Need> need = descriptor.needs().stream()
                .filter(one -> one.parameter() == index)
                .findFirst();
        if (need.isEmpty()) {
            return given(type, values);
        }
        List<Object> found = services(need.get().type());
        if (need.get().many()) {
            return List.copyOf(found);
        }
        return found.isEmpty() || !type.isInstance(found.get(0)) ? null : found.get(0);
    }

    private @Nullable Object given(Class<?> type, Map<String, Object> values) {
        if (type.isAnnotation()) {
            return ConfigProxy.as(type, values);
        }
        if (type == ComponentContext.class) {
            return FrameworkProxies.componentOf(context);
        }
        return type.isInstance(context) ? context : null;
    }

    /** Binds or unbinds a service, by method or field injection. */
    private void take(Object component, Need need, String method, Offer offer) throws IOException {
        if (!method.isEmpty()) {
            Method found = declared(component, method);
            Object[] arguments = Arrays.stream(found.getParameterTypes())
                    .map(type -> type == ServiceReference.class ? offer.reference : offer.service)
                    .toArray();
            invoked(() -> found.invoke(component, arguments));
        } else if (!need.field().isEmpty()) {
            List<Object> all = services(need.type());
            invoked(() -> {
                Field field = component.getClass().getDeclaredField(need.field());
                open(field).set(component, need.many() ? all : offer.service);
                return component;
            });
        }
    }

    private void call(Object component, String method, Map<String, Object> values) throws IOException {
        if (!method.isEmpty()) {
            Method found = declared(component, method);
            Object[] arguments = Arrays.stream(found.getParameterTypes())
                    .map(type -> given(type, values))
                    .toArray();
            invoked(() -> found.invoke(component, arguments));
        }
    }

    private static Method declared(Object component, String name) throws IOException {
        return Arrays.stream(component.getClass().getDeclaredMethods())
                .filter(method -> method.getName().equals(name))
                .min(Comparator.comparingInt(Method::getParameterCount)) // ignore unrelated overloads
                .map(ComponentWiring::open)
                .orElseThrow(() -> new IOException("no method " + name + " in " + component));
    }

    private static <T extends AccessibleObject> T open(T member) {
        member.setAccessible(true); // these members are not public
        return member;
    }

    private interface Reflection {
        @Nullable
        Object run() throws ReflectiveOperationException;
    }

    private static Object invoked(Reflection step) throws IOException {
        try {
            Object made = step.run();
            return made == null ? Optional.empty() : made;
        } catch (InvocationTargetException e) {
            throw new IOException("a component failed", e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IOException("a component does not match its descriptor", e);
        }
    }
}
