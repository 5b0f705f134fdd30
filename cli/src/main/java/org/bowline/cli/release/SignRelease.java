package org.bowline.cli.release;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Optional;
import org.bowline.cli.CliException;
import org.bowline.cli.CommandLine;
import org.bowline.cli.OfflineCommand;
import org.bowline.cli.pack.PackageFile;
import org.jspecify.annotations.Nullable;

/** {@code bowline sign}: adds a publisher's signature to any kind of code. */
final class SignRelease implements OfflineCommand {
    @Override
    public String help() {
        return """
            Usage: bowline sign --key FILE [-o FILE] FILE
            Adds a publisher's signature to a release, an application or site package, a Kubernetes bundle or a provider.
            An earlier signature by the same key is replaced, and signatures by other keys are kept.

              --key FILE           The private key from bowline keygen (Ed25519, unencrypted PKCS#8 PEM)
              -o, --output FILE    The file to write (default: overwrite the input)

            Example:
              bowline sign --key acme.key shop-1.0.0.tar
            """;
    }

    @Override
    public void run(CommandLine line, PrintStream out) throws IOException {
        @Nullable Path keyFile = null;
        @Nullable Path target = null;
        @Nullable Path named = null;
        while (line.more()) {
            String argument = line.next();
            switch (argument) {
                case "--key" -> keyFile = line.input(line.value(argument));
                case "-o", "--output" -> target = line.output(line.value(argument));
                default -> {
                    if (named != null) {
                        throw line.usageError("specify only one file");
                    }
                    named = line.input(argument);
                }
            }
        }
        SigningKey key = SigningKey.read(line.required(keyFile, "--key FILE"));
        Path release = line.required(named, "FILE");
        Path written = target == null ? release : target;
        Optional<ArchiveFile> archive = ArchiveFile.open(release);
        try {
            if (archive.isPresent()) {
                archive.get().sign(key, written);
            } else if (PackageFile.isPackage(release)) {
                new PackageFile(release).sign(key::sign, written);
            } else {
                ReleaseFile.open(release).sign(key, written);
            }
        } catch (IllegalArgumentException e) {
            throw CliException.preconditionFailed(
                    release + " would have " + e.getMessage(), "Rebuild the file, and sign it again");
        }
        out.println(written + " is signed by " + key.publisher().id());
    }
}
