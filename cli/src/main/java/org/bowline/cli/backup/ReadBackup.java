package org.bowline.cli.backup;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.cli.CliException;
import org.bowline.cli.CommandLine;
import org.bowline.cli.OfflineCommand;
import org.bowline.volumes.BackupVolumes;
import org.bowline.volumes.tree.MalformedTreeException;
import org.jspecify.annotations.Nullable;

/** {@code bowline backup}: verifies a backup, and lists and extracts the files of its volumes. */
public final class ReadBackup implements OfflineCommand {
    private static final int MAX_KEY_FILE = 8192; // bytes
    private static final String HELP = """
            Usage: bowline backup verify FILE --key KEY
                   bowline backup list FILE --key KEY [NAMESPACE/CLAIM [PATH]]
                   bowline backup extract FILE --key KEY NAMESPACE/CLAIM PATH -o OUTPUT

            Reads a backup without an agent or a cluster. To create or restore one, see "bowline help backup".

              verify    Check the whole file, including every chunk of every volume
              list      List the volumes, or all files below a path in one volume
              extract   Copy one file out of a volume

              --key KEY             The file with the private key; omit it if the backup is not encrypted
              -o, --output OUTPUT   The file to create, which only you can read

            Examples:
              bowline backup verify site.age --key backup.key
              bowline backup extract site.age --key backup.key shop/data etc/shop.conf -o shop.conf
            """;

    private final List<String> operands = new ArrayList<>();
    private String keys = "";
    private @Nullable Path output;

    @Override
    public String help() {
        return HELP;
    }

    @Override
    public void run(CommandLine line, PrintStream out) throws IOException {
        parse(line);
        Path file = line.input(operand(1));
        Path temporary = output == null
                ? Path.of(System.getProperty("java.io.tmpdir"))
                : output.toAbsolutePath().resolveSibling("");
        try (BackupVolumes volumes = new BackupVolumes(temporary)) {
            BackupContents backup = new BackupContents(file, keys, volumes);
            switch (operand(0)) {
                case "verify" -> backup.verify(out);
                case "list" -> backup.list(operand(2), operand(3), out);
                default -> {
                    backup.extract(operand(2), operand(3), line.required(output, "--output"));
                    out.println("Wrote " + output + ".");
                }
            }
        } catch (RefusedException e) {
            String fix = "Run \"bowline backup list\" to see the volumes and their files";
            if (e.refusal() == Refusal.NOT_FOUND) {
                throw CliException.notFound(e.detail(), fix);
            }
            throw CliException.preconditionFailed(
                    e.detail(),
                    e.refusal() == Refusal.REQUEST_INVALID ? fix : e.reason().fix());
        } catch (MalformedTreeException e) {
            throw BackupContents.damaged(String.valueOf(e.getMessage()));
        }
    }

    private void parse(CommandLine line) throws IOException {
        while (line.more()) {
            String argument = line.next();
            switch (argument) {
                case "--key" -> keys = readKeys(line, line.value(argument));
                case "-o", "--output" -> output = line.output(line.value(argument));
                default -> {
                    if (argument.startsWith("-")) {
                        throw line.usageError("unknown option " + argument);
                    }
                    operands.add(argument);
                }
            }
        }
        if (operands.equals(List.of("list"))) {
            throw CliException.usage(
                    "backup list needs a backup file, and lists its volumes",
                    "To see the last scheduled backup, run \"bowline backup status\"");
        }
        boolean valid = switch (operand(0)) {
            case "verify" -> operands.size() == 2 && output == null;
            case "list" -> operands.size() >= 2 && operands.size() <= 4 && output == null;
            case "extract" -> operands.size() == 4;
            default -> throw line.usageError("expected create, restore, status, key, etcd, verify, list or extract");
        };
        if (!valid) {
            throw line.usageError("wrong arguments for backup " + operand(0));
        }
    }

    private String operand(int index) {
        return index < operands.size() ? operands.get(index) : "";
    }

    private static String readKeys(CommandLine line, String file) throws IOException {
        if (file.startsWith("AGE-")) {
            throw line.usageError("--key must name a file, not the key itself");
        }
        try (InputStream in = Files.newInputStream(line.input(file))) {
            return new String(in.readNBytes(MAX_KEY_FILE), StandardCharsets.US_ASCII);
        }
    }
}
