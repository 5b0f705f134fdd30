package org.bowline.testkit;

import java.lang.annotation.Annotation;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.Objects;

/** Creates a component's configuration from the given values, with defaults for the rest. */
public final class TestConfig {
    private TestConfig() {}

    /**
     * @param type the component's {@code @interface Config}
     * @param values the configuration values, keyed by method name
     */
    public static <A extends Annotation> A of(Class<A> type, Map<String, ?> values) {
        Object config = Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, args) -> {
            String name = method.getName();
            Object value = values.containsKey(name) ? values.get(name) : method.getDefaultValue();
            return Objects.requireNonNull(value, name + " has no default");
        });
        return type.cast(config);
    }
}
