package org.bowline.cli.pack;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.bowline.base.json.StrictJson;
import org.bowline.cli.CliException;
import org.bowline.cli.pack.ImageLayout.Descriptor;
import tools.jackson.databind.node.ObjectNode;

/** Builds a minimal image from one program and the libraries that it needs. The program is the entrypoint. */
record ProgramImage(Workspace workspace, ImageLayout layout, String architecture) {
    private static final String USER = "65532:65532"; // "nonroot" in distroless images
    private static final Pattern LIBRARY = Pattern.compile("(?m)(?:^\\s*|=> )(/.*) \\(0x");

    /**
     * Adds the image of a program to the layout.
     *
     * @param name the name of the program in the image's root directory
     * @param arguments the arguments that are part of the entrypoint
     * @return the image's name. Its tag is derived from the content, so that different builds never share a name
     */
    String add(String name, Path program, List<String> arguments) throws IOException {
        Map<String, Path> files = new TreeMap<>(Map.of(name, program));
        if (ElfFile.require(program.toString(), program, architecture).dynamic()) {
            libraries(program).forEach(file -> files.put(file.toString().substring(1), file));
        }
        Descriptor layer = layout.addBlob("application/vnd.oci.image.layer.v1.tar", layer(files));
        List<String> entrypoint = new ArrayList<>(List.of("/" + name));
        entrypoint.addAll(arguments);

        ObjectNode config = StrictJson.MAPPER.createObjectNode();
        config.put("architecture", architecture).put("os", "linux");
        config.putObject("config").put("User", USER).putPOJO("Entrypoint", entrypoint);
        config.putObject("rootfs").put("type", "layers").putPOJO("diff_ids", List.of(layer.digest()));
        ObjectNode manifest = StrictJson.MAPPER.createObjectNode();
        manifest.put("schemaVersion", 2).put("mediaType", ImageLayout.MANIFEST);
        manifest.putPOJO("config", addJson("application/vnd.oci.image.config.v1+json", config));
        manifest.putPOJO("layers", List.of(layer));

        Descriptor descriptor = addJson(ImageLayout.MANIFEST, manifest);
        String image =
                "bowline.local/%s:%.12s".formatted(name, descriptor.digest().replace("sha256:", ""));
        layout.addImage(image, descriptor);
        return image;
    }

    private Descriptor addJson(String mediaType, ObjectNode json) throws IOException {
        return layout.addBlob(mediaType, StrictJson.MAPPER.writeValueAsBytes(json));
    }

    /** Returns the absolute paths of the dynamic loader and of the shared libraries. */
    private List<Path> libraries(Path program) throws IOException {
        String fix = "Use a statically linked build of " + program.getFileName();
        if (!LocalPrograms.canRun(architecture)) {
            throw CliException.preconditionFailed(
                    program + " is dynamically linked, and this machine has no libraries for linux/" + architecture,
                    fix);
        }
        String listing = LocalPrograms.output(workspace, "ldd", program.toString());
        if (listing.contains("not found")) {
            throw CliException.preconditionFailed(
                    program + " needs libraries that are not installed:\n" + listing, fix);
        }
        List<Path> files = new ArrayList<>();
        LIBRARY.matcher(listing)
                .results()
                .forEach(match -> files.add(Path.of(match.group(1)).normalize()));
        // ldd omits the loader of a program that needs no libraries.
        files.add(Path.of(architecture.equals("amd64") ? "/lib64/ld-linux-x86-64.so.2" : "/lib/ld-linux-aarch64.so.1"));
        return files;
    }

    /** Lists each directory explicitly, because its permissions would otherwise depend on the container runtime. */
    private Path layer(Map<String, Path> files) throws IOException {
        Path layer = workspace.newFile();
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(layer))) {
            TarWriter tar = new TarWriter(out);
            Set<String> directories = new HashSet<>();
            for (Map.Entry<String, Path> file : files.entrySet()) {
                String path = file.getKey();
                for (int slash = path.indexOf('/'); slash > 0; slash = path.indexOf('/', slash + 1)) {
                    if (directories.add(path.substring(0, slash))) {
                        tar.addDirectory(path.substring(0, slash));
                    }
                }
                tar.addProgram(path, file.getValue());
            }
            tar.finish();
        }
        return layer;
    }
}
