package org.bowline.ui.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.caoccao.javet.interop.V8Host;
import com.caoccao.javet.interop.V8Runtime;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.ObjectMapper;

/** Runs the code that derives the inputs of an application's form. */
class ValuesFormTest {
    private static final Path SOURCE = UiSources.BUNDLES.resolve("bowline-applications/src/main/ui/schema.ts");
    private static final Path COMPILER =
            UiSources.BUNDLES.resolve("target/ui-tools/node_modules/typescript/lib/typescript.js");
    private static final String LOAD = """
            var exports = {};
            eval(ts.transpile(source, { target: 'es2022', module: 'commonjs' }));
            """;
    private static final String DESCRIBE = """
            exports.inputsOf(JSON.parse(form)).map((one) => `${one.pointer} ${one.kind} ${one.initial}`.trim()).join(';')
            """;

    private static V8Runtime runtime;

    @BeforeAll
    static void compile() throws Exception {
        assumeTrue(Files.exists(SOURCE), "The applications module has been removed");
        assumeTrue(V8Host.getV8Instance().isLibraryLoaded(), "Javet has no library for this platform");
        runtime = V8Host.getV8Instance().createV8Runtime();
        runtime.getExecutor(Files.readString(COMPILER)).executeVoid();
        runtime.getGlobalObject().set("source", Files.readString(SOURCE));
        runtime.getExecutor(LOAD).executeVoid();
    }

    @AfterAll
    static void close() throws Exception {
        if (runtime != null) {
            runtime.close();
        }
    }

    /** Returns the pointer, the kind and the initial text of each input. The JSON has single quotes. */
    private static List<String> inputs(String schema, String defaults, String values, String... secrets)
            throws Exception {
        Map<String, ?> form = Map.of(
                "schema", schema.replace('\'', '"'),
                "defaults", defaults.replace('\'', '"'),
                "values", values.replace('\'', '"'),
                "secrets", secrets,
                "generated", List.of());
        runtime.getGlobalObject().set("form", new ObjectMapper().writeValueAsString(form));
        return List.of(runtime.getExecutor(DESCRIBE).executeString().split(";"));
    }

    @Test
    void changedValuesAreShownEvenIfTheChartDoesNotDeclareThem() throws Exception {
        String schema = "{'properties': {'db': {'properties': {'size': {'type': 'string'}}}}}";
        String values = "{'db': {'user': 'shop'}, 'extra': {'debug': true}}";
        List<String> expected = List.of("/db/size text 1Gi", "/db/user text shop", "/extra/debug boolean true");

        assertThat(inputs(schema, "{'db': {'size': '1Gi'}}", values)).isEqualTo(expected);
        assertThat(inputs("", "{'db': {'size': '1Gi'}}", values)).isEqualTo(expected);
    }

    @Test
    void defaultsThatAPartialSchemaOmitsGetAnInput() throws Exception {
        String schema = "{'properties': {'db': {'properties': {'size': {'type': 'string'}}}}}";
        String defaults = "{'db': {'size': '1Gi', 'port': 5432}, 'image': {'tag': 'a', 'debug': false}}";

        assertThat(inputs(schema, defaults, "{'image': {'tag': 'b'}}"))
                .containsExactly(
                        "/db/size text 1Gi", "/db/port number 5432", "/image/tag text b", "/image/debug boolean false");
    }

    @Test
    void aSecretWithANullDefaultIsAPasswordUnlessItIsAList() throws Exception {
        String defaults = "{'password': null, 'secrets': null}";

        assertThat(inputs("", defaults, "{'secrets': []}", "/password", "/secrets"))
                .containsExactly("/password secret", "/secrets json []");
    }
}
