package org.bowline.assembly;

import java.io.IOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;

/**
 * A Bowline shell command, as described by its annotations.
 *
 * @param name the command name, including its scope
 */
record ShippedCommand(String name, String description, Set<String> options) {
    private static final String ANNOTATIONS = "org.apache.karaf.shell.api.action.";

    /** Returns all commands in the given jars, sorted by name. */
    static List<ShippedCommand> of(List<ShippedJar> jars) throws IOException, ReflectiveOperationException {
        List<URL> urls = new ArrayList<>();
        for (ShippedJar jar : jars) {
            urls.add(jar.file().toUri().toURL());
        }
        List<ShippedCommand> commands = new ArrayList<>();
        try (URLClassLoader loader =
                new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            for (ShippedJar jar : jars) {
                for (String name : jar.isOwn() ? classes(jar) : List.<String>of()) {
                    Class<?> type = loader.loadClass(name);
                    for (Annotation command : annotations(type, "Command")) {
                        String qualifiedName = value(command, "scope") + ":" + value(command, "name");
                        commands.add(new ShippedCommand(
                                qualifiedName, (String) value(command, "description"), options(type)));
                    }
                }
            }
        }
        if (commands.isEmpty()) {
            throw new IllegalStateException("No module has a shell command");
        }
        commands.sort(Comparator.comparing(ShippedCommand::name));
        return commands;
    }

    /** Returns the class names in a jar, or an empty list if the jar has no commands. */
    private static List<String> classes(ShippedJar shipped) throws IOException {
        try (JarFile jar = new JarFile(shipped.file().toFile())) {
            if (jar.getManifest().getMainAttributes().getValue("Karaf-Commands") == null) {
                return List.of();
            }
            return Collections.list(jar.entries()).stream()
                    .map(JarEntry::getName)
                    .filter(name -> name.endsWith(".class"))
                    .map(name -> name.substring(0, name.lastIndexOf('.')).replace('/', '.'))
                    .toList();
        }
    }

    private static Set<String> options(Class<?> command) throws ReflectiveOperationException {
        Set<String> options = new TreeSet<>(Set.of("--help"));
        for (Class<?> type = command; type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                for (Annotation option : annotations(field, "Option")) {
                    options.add((String) value(option, "name"));
                    options.addAll(List.of((String[]) value(option, "aliases")));
                }
            }
        }
        return options;
    }

    private static List<Annotation> annotations(AnnotatedElement element, String name) {
        return List.of(element.getDeclaredAnnotations()).stream()
                .filter(each -> each.annotationType().getName().equals(ANNOTATIONS + name))
                .toList();
    }

    private static Object value(Annotation annotation, String name) throws ReflectiveOperationException {
        return annotation.annotationType().getMethod(name).invoke(annotation);
    }
}
