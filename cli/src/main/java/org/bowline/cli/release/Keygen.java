package org.bowline.cli.release;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.bowline.base.release.Names;
import org.bowline.cli.CliException;

/** {@code bowline keygen}. */
final class Keygen implements OfflineCommand {
    @Override
    public String help() {
        return """
        Usage: bowline keygen PUBLISHER
        Makes a publisher's key pair (Ed25519): PUBLISHER.key, which signs releases and stays
        offline, and PUBLISHER.pem, which the operator of each host installs there.
        Files that are there are never written over.
        """;
    }

    @Override
    public void run(CommandLine line, PrintStream out) throws IOException {
        Path named = null;
        while (line.more()) {
            if (named != null) {
                throw line.wrong("one publisher at a time");
            }
            named = line.path(line.next());
        }
        Path publisher = line.needed(named, "PUBLISHER");
        String name = String.valueOf(publisher.getFileName());
        try {
            Names.name("the publisher", name);
        } catch (IllegalArgumentException e) {
            throw line.wrong(e.getMessage());
        }
        SigningKey key = SigningKey.generate();
        Path secret = publisher.resolveSibling(name + ".key");
        Path open = publisher.resolveSibling(name + ".pem");
        if (Files.exists(open)) { // before the private key is written
            throw there(open);
        }
        create(secret, key.pem(), "rw-------");
        create(open, key.publisher().pem(), "rw-r--r--");
        out.println("Key " + key.publisher().id());
        out.println(secret + " signs releases: keep it offline, it opens every host.");
        out.println(open + " verifies them: the operator of each host installs it there, as");
        out.println("<base>/etc/publishers/" + name + ".pem");
    }

    private static void create(Path file, String text, String mode) throws IOException {
        try {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode)));
            Files.writeString(file, text);
        } catch (FileAlreadyExistsException e) {
            throw there(file);
        } catch (NoSuchFileException e) {
            throw CliException.notFound("There is no folder for " + file, "Name a folder that is there");
        }
    }

    private static CliException there(Path file) {
        return CliException.unfit(file + " is there already", "Choose another name, or move it away");
    }
}
