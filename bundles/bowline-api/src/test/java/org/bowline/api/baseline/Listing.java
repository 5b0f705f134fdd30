package org.bowline.api.baseline;

import aQute.bnd.differ.DiffPluginImpl;
import aQute.bnd.osgi.Analyzer;
import aQute.bnd.osgi.Clazz;
import aQute.bnd.osgi.Descriptors.TypeRef;
import aQute.bnd.osgi.Jar;
import aQute.bnd.service.diff.Delta;
import aQute.bnd.service.diff.Tree;
import aQute.bnd.service.diff.Type;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A text representation of a bundle's exported packages as bnd sees them. Each element is on its own line, indented
 * under its parent. A line contains the element's type, the version increments required to add and to remove the
 * element, and its name.
 */
final class Listing {
    private static final List<String> HEADERS = List.of("Bundle-SymbolicName", "Bundle-Version");

    private Listing() {}

    /**
     * Returns the listing of a bundle.
     *
     * @param classes the directory with the compiled classes and the manifest that bnd generated
     */
    static List<String> of(Path classes) throws IOException {
        List<String> lines = new ArrayList<>();
        try (Analyzer analyzer = new WithoutJdk(new Jar("bundle", classes.toFile()))) {
            write(apiOnly(new DiffPluginImpl().tree(analyzer).serialize()), "", lines);
            return lines;
        } catch (Exception e) { // bnd declares throws Exception
            throw new IOException("bnd cannot read " + classes, e);
        }
    }

    /** Ignores members inherited from the JDK, which are not part of the API and vary between JDK versions. */
    private static final class WithoutJdk extends Analyzer {
        WithoutJdk(Jar jar) throws Exception {
            super(jar);
        }

        @Override
        public @Nullable Clazz findClass(TypeRef type) throws Exception {
            return type.isJava() ? null : super.findClass(type);
        }
    }

    /**
     * Keeps only the API and the bundle's name and version. Resources and other headers are not part of the contract.
     */
    private static Tree.Data apiOnly(Tree.Data bundle) {
        for (Tree.Data part : bundle.children) {
            if (part.type == Type.MANIFEST) {
                part.children = Stream.of(part.children)
                        .filter(line -> HEADERS.stream().anyMatch(line.name::startsWith))
                        .toArray(Tree.Data[]::new);
            }
        }
        bundle.children = Stream.of(bundle.children)
                .filter(part -> part.type != Type.RESOURCES)
                .toArray(Tree.Data[]::new);
        return bundle;
    }

    private static void write(Tree.Data element, String indent, List<String> lines) {
        String type = element.type.name().toLowerCase(Locale.ROOT);
        String step = lowerCase(element.add) + "/" + lowerCase(element.rem);
        String name = element.name.replace("\\", "\\\\").replace("\n", "\\n");
        lines.add(indent + type + " " + step + " " + name);
        for (Tree.Data part : element.children) {
            write(part, indent + " ", lines);
        }
    }

    private static String lowerCase(Delta delta) {
        return delta.name().toLowerCase(Locale.ROOT);
    }

    /** Parses a listing into a tree that bnd can compare. */
    static Tree read(List<String> lines) throws IOException {
        Tree.Data root = new Tree.Data();
        root.children = new Tree.Data[0];
        Deque<Tree.Data> ancestors = new ArrayDeque<>(List.of(root));
        for (String line : lines) {
            String text = line.stripLeading();
            while (ancestors.size() > line.length() - text.length() + 1) {
                ancestors.pop();
            }
            Tree.Data element = element(text);
            Tree.Data parent = ancestors.getFirst();
            parent.children = Stream.concat(Stream.of(parent.children), Stream.of(element))
                    .toArray(Tree.Data[]::new);
            ancestors.push(element);
        }
        try {
            return new DiffPluginImpl().deserialize(root.children[0]);
        } catch (Exception e) { // bnd declares throws Exception
            throw new IOException("bnd cannot read the listing", e);
        }
    }

    private static Tree.Data element(String text) {
        String[] words = text.split(" ", 3);
        String[] step = words[1].split("/");
        Tree.Data element = new Tree.Data();
        element.type = Type.valueOf(words[0].toUpperCase(Locale.ROOT));
        element.add = Delta.valueOf(step[0].toUpperCase(Locale.ROOT));
        element.rem = Delta.valueOf(step[1].toUpperCase(Locale.ROOT));
        element.name = words[2].translateEscapes();
        element.children = new Tree.Data[0];
        return element;
    }
}
