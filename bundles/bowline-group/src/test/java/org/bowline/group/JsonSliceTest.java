package org.bowline.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.WeakReference;
import org.awaitility.Awaitility;
import org.bowline.base.json.Json;
import org.bowline.group.state.GroupState;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.ObjectMapper;

class JsonSliceTest {
    /** A value type that belongs to a module. */
    public static final class Fact {
        public String text = "";
    }

    /** Defines its own copy of the class, as an OSGi bundle's class loader would. */
    private static final class ModuleLoader extends ClassLoader {
        Class<?> fact() throws IOException {
            String path = Fact.class.getName().replace('.', '/') + ".class";
            try (InputStream in = Fact.class.getClassLoader().getResourceAsStream(path)) {
                byte[] bytes = in.readAllBytes();
                return defineClass(Fact.class.getName(), bytes, 0, bytes.length);
            }
        }
    }

    private final SliceCache slices = new SliceCache(() -> GroupState.EMPTY);
    private final ObjectMapper shared = Json.MAPPER;

    @Test
    void aSliceDoesNotRetainTheClassLoaderOfAReplacedModule() throws Exception {
        WeakReference<ClassLoader> loader = sliceOfAModule();

        Awaitility.await().until(() -> {
            System.gc();
            return loader.get() == null;
        });
        assertThat(shared.readValue("{\"text\":\"x\"}", Fact.class).text).isEqualTo("x");
    }

    private WeakReference<ClassLoader> sliceOfAModule() throws IOException {
        Class<?> fact = new ModuleLoader().fact();
        Object slice = slices.get("links", fact);
        assertThat(slice).isNotNull();
        return new WeakReference<>(fact.getClassLoader());
    }

    @Test
    void callersShareTheSliceWithTheSameNameAndType() {
        Object slice = slices.get("links", Fact.class);

        assertThat(slices.get("links", Fact.class)).isSameAs(slice);
        assertThat(slices.get("other", Fact.class)).isNotSameAs(slice);
        assertThat(slices.get("links", String.class)).isNotSameAs(slice);
    }
}
