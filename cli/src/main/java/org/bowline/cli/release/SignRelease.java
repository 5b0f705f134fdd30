package org.bowline.cli.release;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import org.bowline.cli.CliException;
import org.bowline.cli.CommandLine;
import org.bowline.cli.OfflineCommand;
import org.bowline.cli.pack.PackageFile;
import org.jspecify.annotations.Nullable;

/** {@code bowline sign}: adds a publisher's signature to a release or an application package. */
final class SignRelease implements OfflineCommand {
    @Override
    public String help() {
        return """
            Usage: bowline sign --key FILE [-o FILE] RELEASE|PACKAGE
            Verifies the digests of a release or an application package, and adds a publisher's signature.
            An earlier signature by the same key is replaced, and signatures by other keys are kept.

              --key FILE           The private key from bowline keygen (Ed25519, unencrypted PKCS#8 PEM)
              -o, --output FILE    The file to write (default: overwrite the input)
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
        Path release = line.required(named, "RELEASE or PACKAGE");
        Path written = target == null ? release : target;
        try {
            if (PackageFile.isPackage(release)) {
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
