package org.bowline.cli.release;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bowline.cli.CliException;
import org.bowline.cli.CommandLine;
import org.bowline.cli.OfflineCommand;
import org.jspecify.annotations.Nullable;

/** {@code bowline release}: builds an unsigned release. */
final class BuildRelease implements OfflineCommand {
    private final List<Part> parts = new ArrayList<>();

    @Nullable
    String name;

    @Nullable
    String version;

    @Nullable
    Long sequence;

    private @Nullable Path file;
    private @Nullable Path installation;
    private @Nullable String replaces;
    private boolean allowDowngrade;
    private boolean irreversible;

    /** A feature as specified on the command line. An unspecified name or version is empty. */
    private static final class Part {
        private final String name;
        private String version = "";
        private final List<Path> jars = new ArrayList<>();

        Part(String name) {
            this.name = name;
        }
    }

    @Override
    public String help() {
        return """
            Usage: bowline release --name NAME --version V --sequence N [OPTION...] -o FILE JAR...
            Builds an unsigned release from OSGi bundles. Sign it with bowline sign and upload it to a
            leader, or use bowline deploy to do all three. The same input always produces the same file.

              --name NAME            The name shared by a series of releases: bowline for Bowline itself.
                                     Give each plug-in its own name, because hosts track the sequence by
                                     name, regardless of the publisher.
              --version V            The version of this release
              --sequence N           A number that increases with each release of this name. Hosts
                                     refuse a release with a lower number than the installed one.
              --older                Allow installing this release over a newer one
              --irreversible         Declare that the previous version cannot read this version's data
              -o, --output FILE      The file to write

            By default, each jar becomes one feature with the jar's version and symbolic name. Bowline's
            own modules are an exception: org.bowline.content becomes bowline-content.
              --feature NAME         Combine the following jars, such as a module and its libraries, into
                                     one feature
              --feature-version V    The version of that feature (default: the version of its first jar)
              --replaces FEATURE     Replace FEATURE with the release's only feature
              --agent-dir DIR        Include a whole agent from a freshly unpacked installation directory.
                                     The agents then restart one at a time.

            Example:
              bowline release --name hello --version 1.0.0 --sequence 1 -o hello.release hello.jar
            """;
    }

    @Override
    public void run(CommandLine line, PrintStream out) throws IOException {
        while (line.more()) {
            parse(line.next(), line);
        }
        ReleaseDraft draft = new ReleaseDraft(
                line.required(name, "--name"),
                line.required(version, "--version"),
                line.required(sequence, "--sequence"));
        Path target = line.required(file, "-o FILE");
        fill(draft, line).write(target);
        out.println("Wrote " + target + " (" + Files.size(target) + " bytes). Sign it with bowline sign.");
    }

    /** Adds the contents and flags from the command line to the draft. */
    ReleaseDraft fill(ReleaseDraft draft, CommandLine line) throws IOException {
        if (replaces != null && parts.size() != 1) {
            throw line.usageError("--replaces needs exactly one feature, but the release has " + parts.size());
        }
        for (Part part : parts) {
            draft.feature(part.name, part.version, replaces == null ? "" : replaces, part.jars);
        }
        if (installation != null) {
            draft.addAgent(installation);
        }
        if (allowDowngrade) {
            draft.allowDowngrade();
        }
        if (irreversible) {
            draft.irreversible();
        }
        return draft;
    }

    /** Returns the first feature on the command line, or empty if no jar was specified. */
    Optional<FeatureRepository.Part> firstFeature(CommandLine line) throws IOException {
        if (parts.isEmpty() || parts.get(0).jars.isEmpty()) {
            return Optional.empty();
        }
        Part first = parts.get(0);
        try {
            return Optional.of(FeatureRepository.Part.of(
                    first.name, first.version, "", List.of(BundleJar.read(first.jars.get(0)))));
        } catch (IllegalArgumentException e) {
            throw line.usageError(String.valueOf(e.getMessage()));
        }
    }

    /** Parses one argument and its value. */
    void parse(String argument, CommandLine line) throws CliException {
        switch (argument) {
            case "--name" -> name = line.value(argument);
            case "--version" -> version = line.value(argument);
            case "--sequence" -> sequence = number(line.value(argument), line);
            case "--older" -> allowDowngrade = true;
            case "--irreversible" -> irreversible = true;
            case "-o", "--output" -> file = line.output(line.value(argument));
            case "--feature" -> parts.add(new Part(line.value(argument)));
            case "--feature-version" -> named(line).version = line.value(argument);
            case "--replaces" -> replaces = line.value(argument);
            case "--agent-dir" -> installation = line.path(line.value(argument));
            default -> jar(line.input(argument));
        }
    }

    private void jar(Path jar) {
        if (parts.isEmpty() || parts.get(parts.size() - 1).name.isEmpty()) {
            parts.add(new Part(""));
        }
        parts.get(parts.size() - 1).jars.add(jar);
    }

    private Part named(CommandLine line) throws CliException {
        if (parts.isEmpty() || parts.get(parts.size() - 1).name.isEmpty()) {
            throw line.usageError("--feature-version must follow --feature");
        }
        return parts.get(parts.size() - 1);
    }

    private static long number(String text, CommandLine line) throws CliException {
        if (!text.matches("[1-9][0-9]{0,17}")) {
            throw line.usageError("--sequence " + text + " is not a positive integer");
        }
        return Long.parseLong(text);
    }
}
