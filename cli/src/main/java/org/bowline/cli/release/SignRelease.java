package org.bowline.cli.release;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import org.bowline.cli.CliException;
import org.bowline.cli.CommandLine;
import org.bowline.cli.OfflineCommand;
import org.jspecify.annotations.Nullable;

/** {@code bowline sign}: adds a publisher's signature to a release. */
final class SignRelease implements OfflineCommand {
    @Override
    public String help() {
        return """
            Usage: bowline sign --key FILE [-o FILE] RELEASE
            Verifies the digests of a release and adds a publisher's signature. An earlier signature by
            the same key is replaced, and signatures by other keys are kept.

              --key FILE           The private key from bowline keygen (Ed25519, unencrypted PKCS#8 PEM)
              -o, --output FILE    The file to write (default: overwrite RELEASE)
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
                        throw line.usageError("specify only one release");
                    }
                    named = line.input(argument);
                }
            }
        }
        SigningKey key = SigningKey.read(line.required(keyFile, "--key FILE"));
        Path release = line.required(named, "RELEASE");
        Path written = target == null ? release : target;
        try {
            ReleaseFile.open(release).sign(key, written);
        } catch (IllegalArgumentException e) {
            throw CliException.preconditionFailed(
                    release + " would have " + e.getMessage(), "Rebuild the release, and sign it again");
        }
        out.println(written + " is signed by " + key.publisher().id());
    }
}
