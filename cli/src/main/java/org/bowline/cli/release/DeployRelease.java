package org.bowline.cli.release;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bowline.base.hash.Sha256;
import org.bowline.cli.CliException;
import org.bowline.cli.CommandLine;
import org.bowline.cli.OfflineCommand;
import org.jspecify.annotations.Nullable;

/**
 * {@code bowline deploy}: builds and signs a release locally, then runs {@code content:add} and {@code update:apply}.
 */
final class DeployRelease implements OfflineCommand {
    private static final String NOT_DEPLOYED = "Nothing was deployed";
    private static final String RETRY = "Fix the problem reported above, and deploy again";

    private final AgentCommands agent;
    private final BuildRelease contents = new BuildRelease();
    private final List<String> applyOptions = new ArrayList<>();
    private @Nullable Path keyFile;
    private String wait = "600"; // seconds

    DeployRelease(AgentCommands agent) {
        this.agent = agent;
    }

    @Override
    public String help() {
        return """
            Usage: bowline [--base DIR | --host HOST] deploy --key FILE [OPTION...] JAR...
            Builds and signs a release locally, uploads it to the group's leader, rolls it out, and waits
            for the result. The private key never leaves this machine.

              --key FILE             The private key from bowline keygen
              --name NAME            The release name (default: the first feature's name)
              --version V            The release version (default: the first feature's version)
              --sequence N           The sequence number (default: this version's number in update:list,
                                     or the next free number)
              --wait SECONDS         How long to wait for the rollout (default: 600; use 0 to skip waiting)
              -y, --yes              Skip the confirmation prompt

            Also takes --accept, --first and --max-failures (see update:apply), and all options of
            bowline release except -o. Exit codes: 0 installed on all hosts, 5 refused or rolled back, 8 still
            in progress, 9 stopped or not installed on all hosts. See bowline --help for the others.

            Example:
              bowline --host edge-1 deploy --key acme.key hello.jar
            """;
    }

    @Override
    public void run(CommandLine line, PrintStream out) throws IOException {
        while (line.more()) {
            parse(line.next(), line);
        }
        SigningKey key = SigningKey.read(line.required(keyFile, "--key FILE"));
        Optional<FeatureRepository.Part> first = contents.firstFeature(line);
        String name = contents.name != null
                ? contents.name
                : line.required(first.map(FeatureRepository.Part::name).orElse(null), "JAR or --name");
        String version = contents.version != null
                ? contents.version
                : line.required(first.map(FeatureRepository.Part::version).orElse(null), "JAR or --version");
        long sequence = contents.sequence != null ? contents.sequence : sequence(name, version);
        ReleaseDraft draft = contents.fill(new ReleaseDraft(name, version, sequence), line);

        String digest = add(draft, key, name + "-" + version + ".release", out);
        List<String> apply = new ArrayList<>(List.of("update:apply", digest, "--wait", wait));
        apply.addAll(applyOptions);
        runOnAgent(
                apply,
                out,
                name + " " + version + " was uploaded, but is not installed on all hosts",
                "Check update:status");
    }

    private void parse(String argument, CommandLine line) throws CliException {
        switch (argument) {
            case "--key" -> keyFile = line.input(line.value(argument));
            case "--wait" -> wait = line.value(argument);
            case "-y", "--yes" -> applyOptions.add(argument);
            case "--accept", "--first", "--max-failures" ->
                applyOptions.addAll(List.of(argument, line.value(argument)));
            case "-o", "--output" ->
                throw line.usageError("deploy does not write a file; use bowline release for that");
            default -> contents.parse(argument, line);
        }
    }

    /**
     * Chooses the sequence number. A known version keeps its number, so a retry produces the same release, and an old
     * jar is refused as outdated. Releases without a trusted signature are ignored; otherwise, anyone with permission
     * to upload could exhaust the sequence numbers.
     */
    private long sequence(String name, String version) throws IOException {
        ByteArrayOutputStream rows = new ByteArrayOutputStream();
        runOnAgent(
                List.of("update:list", "--no-format", "-c", "name,version,sequence,signed-by"),
                rows,
                NOT_DEPLOYED,
                RETRY);
        long highest = 0;
        for (String row : rows.toString(StandardCharsets.UTF_8).split("\n")) {
            String[] cells = row.split("\t"); // drops the last cell if it is empty
            if (cells.length == 4 && cells[0].equals(name)) {
                long sequence = Long.parseLong(cells[2]);
                if (cells[1].equals(version)) {
                    return sequence;
                }
                highest = Math.max(highest, sequence);
            }
        }
        return highest + 1;
    }

    /**
     * Uploads the release and returns its digest, which is unique even if another release has the same name and
     * version.
     */
    private String add(ReleaseDraft draft, SigningKey key, String name, PrintStream out) throws IOException {
        Path file = Files.createTempFile("bowline-", ".release");
        try {
            draft.write(file, key);
            String digest = "sha256:" + Sha256.hex(file);
            runOnAgent(
                    List.of("content:add", file.toString(), "--name", name, "--digest", digest),
                    out,
                    NOT_DEPLOYED,
                    RETRY);
            return digest;
        } finally {
            Files.deleteIfExists(file);
        }
    }

    private void runOnAgent(List<String> command, OutputStream out, String failure, String fix) throws CliException {
        int code = agent.run(command, out);
        if (code != 0) {
            throw new CliException(code, failure, fix);
        }
    }
}
