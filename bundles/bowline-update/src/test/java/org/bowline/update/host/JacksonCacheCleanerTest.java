package org.bowline.update.host;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.type.TypeFactory;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.WeakReference;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class JacksonCacheCleanerTest {
    /** A JSON type that is loaded by a separate class loader. */
    public static final class Word {
        public String text = "";
    }

    /** Defines the class instead of delegating to its parent, as an OSGi bundle's class loader would. */
    private static final class ModuleLoader extends ClassLoader {
        Class<?> word() throws IOException {
            String path = Word.class.getName().replace('.', '/') + ".class";
            try (InputStream in = Word.class.getClassLoader().getResourceAsStream(path)) {
                byte[] bytes = in.readAllBytes();
                return defineClass(Word.class.getName(), bytes, 0, bytes.length);
            }
        }
    }

    @Test
    void theTypeCacheDoesNotRetainAReplacedModule() throws Exception {
        JacksonCacheCleaner types = new JacksonCacheCleaner();
        types.clearIfChanged(Map.of("bowline-content", "0.1.0"));
        WeakReference<ClassLoader> loader = readInAModule();
        System.gc();
        assertThat(loader.get())
                .as("Jackson's shared cache retains the class loader")
                .isNotNull();

        types.clearIfChanged(Map.of("bowline-content", "0.1.1"));

        Awaitility.await().until(() -> {
            System.gc();
            return loader.get() == null;
        });
    }

    private static WeakReference<ClassLoader> readInAModule() throws IOException {
        Class<?> word = new ModuleLoader().word();
        assertThat(word).isNotEqualTo(Word.class);
        TypeFactory.defaultInstance().constructType(word);
        assertThat(new JsonMapper().readValue("{\"text\":\"x\"}", word)).isInstanceOf(word);
        return new WeakReference<>(word.getClassLoader());
    }
}
