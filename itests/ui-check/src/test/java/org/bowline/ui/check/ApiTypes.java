package org.bowline.ui.check;

import static org.assertj.core.api.Assertions.assertThat;

import cz.habarta.typescript.generator.EnumMapping;
import cz.habarta.typescript.generator.Input;
import cz.habarta.typescript.generator.JsonLibrary;
import cz.habarta.typescript.generator.OptionalPropertiesDeclaration;
import cz.habarta.typescript.generator.Settings;
import cz.habarta.typescript.generator.TypeScriptFileType;
import cz.habarta.typescript.generator.TypeScriptGenerator;
import cz.habarta.typescript.generator.TypeScriptOutputKind;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Generates the TypeScript types that the UI imports from {@code rest}. Each type is derived from the Java record with
 * the same name, which is looked up first in the importing module and then in the {@link #SHARED} modules.
 */
final class ApiTypes {
    private static final List<String> SHARED = List.of("bowline-api", "bowline-spi", "bowline-rest");
    private static final Pattern IMPORTED = Pattern.compile("(?:import|export) type \\{([^}]*)} from 'rest'");

    private final ClassLoader loader;

    /** The binary class names in each module that has been searched. */
    private final Map<Path, List<String>> classes = new HashMap<>();

    private ApiTypes(ClassLoader loader) {
        this.loader = loader;
    }

    static String generate() throws IOException, ClassNotFoundException {
        List<URL> folders = new ArrayList<>();
        for (Path module : UiSources.modules()) {
            folders.add(module.resolve("target/classes").toUri().toURL());
        }
        try (URLClassLoader loader = new URLClassLoader(folders.toArray(URL[]::new), ApiTypes.class.getClassLoader())) {
            ApiTypes types = new ApiTypes(loader);
            return types.declare(types.importedRecords());
        }
    }

    private Set<Type> importedRecords() throws IOException, ClassNotFoundException {
        Set<Type> records = new LinkedHashSet<>();
        for (Path module : UiSources.modules()) {
            for (Path file : UiSources.of(module)) {
                for (String clause :
                        String.join(",", UiSources.find(IMPORTED, file)).split(",")) {
                    if (!clause.isBlank()) {
                        records.add(record(clause.strip().replaceFirst(" as .*", ""), module));
                    }
                }
            }
        }
        return records;
    }

    private Class<?> record(String name, Path importer) throws IOException, ClassNotFoundException {
        List<Class<?>> found = records(name, importer);
        for (String shared : SHARED) {
            found = found.isEmpty() ? records(name, UiSources.BUNDLES.resolve(shared)) : found;
        }
        assertThat(found).as("records for the type %s in %s", name, importer).hasSize(1);
        return found.get(0);
    }

    private List<Class<?>> records(String name, Path module) throws IOException, ClassNotFoundException {
        if (!classes.containsKey(module)) {
            Path folder = module.resolve("target/classes");
            List<String> names = UiSources.files(folder.resolve("org/bowline"), ".*\\.class").stream()
                    .map(file -> folder.relativize(file)
                            .toString()
                            .replace(".class", "")
                            .replace(File.separator, "."))
                    .toList();
            classes.put(module, names);
        }
        List<Class<?>> found = new ArrayList<>();
        for (String binaryName : classes.get(module)) {
            if (typeName(binaryName).equals(name)) {
                found.add(loader.loadClass(binaryName));
            }
        }
        found.removeIf(type -> !type.isRecord());
        // ClusterView.Node and Cluster.Node have the same type name, and REST returns the view.
        List<Class<?>> views =
                found.stream().filter(type -> type.getName().contains("View$")).toList();
        return views.isEmpty() ? found : views;
    }

    /** {@code LinkView.Step} becomes {@code LinkStep}. In {@code bowline-rest}, the outer class name is omitted. */
    private static String typeName(String binaryName) {
        String[] nested = binaryName.substring(binaryName.lastIndexOf('.') + 1).split("\\$");
        String own = nested[nested.length - 1];
        boolean unqualified = nested.length == 1 || binaryName.startsWith("org.bowline.rest.");
        return unqualified ? own : nested[nested.length - 2].replaceFirst("View$", "") + own;
    }

    private String declare(Set<Type> responses) {
        Map<String, String> names = new LinkedHashMap<>();
        responses.forEach(response -> name(response, names));
        Settings settings = new Settings();
        settings.classLoader = loader;
        settings.outputKind = TypeScriptOutputKind.module;
        settings.outputFileType = TypeScriptFileType.declarationFile;
        settings.jsonLibrary = JsonLibrary.jackson3;
        settings.mapEnum = EnumMapping.asInlineUnion;
        settings.optionalPropertiesDeclaration = OptionalPropertiesDeclaration.nullableType;
        settings.nullableAnnotations = List.of(Nullable.class);
        settings.customTypeNaming = names;
        settings.customTypeMappings = Map.of(
                "tools.jackson.databind.JsonNode", "unknown",
                "java.time.Duration", "never", // the generator misses @JsonIgnore on fields of these two types
                "org.bowline.api.RefusalType", "never",
                "java.time.Instant", "string",
                "org.bowline.api.content.Digest", "string",
                "org.bowline.api.identity.HostId", "string");
        return new TypeScriptGenerator(settings).generateTypeScript(Input.from(responses.toArray(Type[]::new)));
    }

    /** Collects the type names of a record and of the records nested in its fields. */
    private static void name(Type type, Map<String, String> names) {
        if (type instanceof ParameterizedType generic) {
            List.of(generic.getActualTypeArguments()).forEach(argument -> name(argument, names));
        } else if (type instanceof Class<?> known
                && known.getName().startsWith("org.bowline.")
                && !names.containsKey(known.getName())) {
            names.put(known.getName(), typeName(known.getName()));
            for (RecordComponent component : known.isRecord() ? known.getRecordComponents() : new RecordComponent[0]) {
                name(component.getGenericType(), names);
            }
        }
    }
}
