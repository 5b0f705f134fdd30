package org.bowline.itests.scale;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.Objects;

/** Implements a component's configuration annotation, falling back to the annotation's default values. */
final class ConfigProxy {
    private ConfigProxy() {}

    @SuppressWarnings("ReferenceEquality") // a proxy equals only itself
    static Object as(Class<?> type, Map<String, Object> settings) {
        InvocationHandler response = (proxy, method, arguments) -> switch (method.getName()) {
            case "annotationType" -> type;
            case "toString" -> type.getSimpleName() + settings;
            case "hashCode" -> System.identityHashCode(proxy);
            case "equals" -> proxy == Objects.requireNonNull(arguments)[0];
            default -> value(method, settings);
        };
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, response);
    }

    /** An underscore in a method name maps to a dot in the setting name. */
    private static Object value(Method method, Map<String, Object> settings) {
        Object set = settings.get(method.getName().replace('_', '.'));
        Object value = set == null ? method.getDefaultValue() : set;
        if (value instanceof Number number) {
            return method.getReturnType() == int.class ? (Object) number.intValue() : (Object) number.longValue();
        }
        if (value == null && method.getReturnType() == int.class) {
            return 0; // as in Declarative Services
        }
        return Objects.requireNonNull(value, () -> "setting " + method.getName());
    }
}
