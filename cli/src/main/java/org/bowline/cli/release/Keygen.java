package org.bowline.cli.release;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.bowline.base.release.Names;
import org.bowline.base.trust.CodeKind;
import org.bowline.cli.CliException;
import org.bowline.cli.CommandLine;
import org.bowline.cli.OfflineCommand;

/** {@code bowline keygen}: generates a publisher's key pair. */
final class Keygen implements OfflineCommand {
    @Override
    public String help() {
        return """
            Usage: bowline keygen PUBLISHER
            Generates a publisher's Ed25519 key pair. PUBLISHER.key signs code and should be kept
            offline. Install PUBLISHER.pem on each host, so that the host can verify the signatures.
            Existing files are never overwritten.

            Example:
              bowline keygen acme
            """;
    }

    @Override
    public void run(CommandLine line, PrintStream out) throws IOException {
        Path named = null;
        while (line.more()) {
            if (named != null) {
                throw line.usageError("specify only one publisher");
            }
            named = line.path(line.next());
        }
        Path publisher = line.required(named, "PUBLISHER");
        String name = String.valueOf(publisher.getFileName());
        try {
            Names.name("the publisher", name);
        } catch (IllegalArgumentException e) {
            throw line.usageError(String.valueOf(e.getMessage()));
        }
        SigningKey key = SigningKey.generate();
        Path privateKey = publisher.resolveSibling(name + ".key");
        Path publicKey = publisher.resolveSibling(name + ".pem");
        if (Files.exists(publicKey)) { // check this before writing the private key
            throw alreadyExists(publicKey);
        }
        create(privateKey, key.pem(), "rw-------");
        create(publicKey, key.publisher().pem(), "rw-r--r--");
        out.println("Key " + key.publisher().id());
        out.println(privateKey + " is the private key. Keep it offline: it can install code on every host.");
        out.println(publicKey + " is the public key. Install it on each host, only for what it should sign:");
        for (CodeKind kind : CodeKind.values()) {
            out.printf("  %-20s<base>/%s%n", kind.plural(), kind.keyFile(name));
        }
    }

    private static void create(Path file, String text, String mode) throws IOException {
        try {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode)));
            Files.writeString(file, text);
        } catch (FileAlreadyExistsException e) {
            throw alreadyExists(file);
        } catch (NoSuchFileException e) {
            throw CliException.notFound("The directory of " + file + " does not exist", "Create it first");
        }
    }

    private static CliException alreadyExists(Path file) {
        return CliException.preconditionFailed(file + " already exists", "Choose a different name, or move the file");
    }
}
