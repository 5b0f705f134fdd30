package org.bowline.ui.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.caoccao.javet.interop.V8Host;
import com.caoccao.javet.interop.V8Runtime;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.ObjectMapper;

class TypeScriptTest {
    private static final Path TYPES = Path.of("target/rest.d.ts").toAbsolutePath();
    private static final Path PREACT = UiSources.BUNDLES.resolve("target/ui-tools/node_modules/preact");
    private static final Path UPLOT = UiSources.BUNDLES.resolve("target/ui-tools/node_modules/uplot");
    private static final Path TYPESCRIPT = UiSources.BUNDLES.resolve("target/ui-tools/node_modules/typescript/lib");

    @Test
    void theUiOfAllModulesTypeChecksAgainstTheRestRecords() throws Exception {
        Files.writeString(TYPES, ApiTypes.generate());
        V8Host v8 = V8Host.getV8Instance();
        assumeTrue(v8.isLibraryLoaded(), "Javet has no library for this platform, so types are not checked");

        try (V8Runtime runtime = v8.createV8Runtime()) {
            runtime.getExecutor(Files.readString(TYPESCRIPT.resolve("typescript.js")))
                    .executeVoid();
            runtime.getGlobalObject().set("files", new ObjectMapper().writeValueAsString(files()));

            assertThat(runtime.getExecutor(script()).executeString()).matches("[0-9]{3} files\n");
        }
    }

    /** Returns the content of every file that the compiler may need, keyed by its path in the project. */
    private static Map<String, String> files() throws IOException {
        Map<String, String> files = new TreeMap<>();
        List<Path> sources = new ArrayList<>(List.of(TYPES, UiSources.BUNDLES.resolve("tsconfig.json")));
        sources.addAll(UiSources.files(PREACT, ".*(\\.ts|/package\\.json)"));
        sources.addAll(UiSources.files(UPLOT, ".*(\\.ts|/package\\.json)"));
        for (Path module : UiSources.modules()) {
            sources.addAll(UiSources.of(module));
        }
        for (Path file : sources) {
            files.put("/" + UiSources.ROOT.relativize(file), Files.readString(file));
        }
        for (Path file : UiSources.files(TYPESCRIPT, ".*\\.ts")) {
            files.put("/lib/" + file.getFileName(), Files.readString(file));
        }
        return files;
    }

    private static String script() throws IOException {
        try (InputStream in = TypeScriptTest.class.getResourceAsStream("/typescript-check.js")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
