package org.bowline.shell.command;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.bowline.base.file.AtomicFiles;

/** The file that a command's {@code -o} names, which must not exist yet. */
public final class NewFile {
    private NewFile() {}

    /** Writes the content of the file. */
    public interface Content {
        /** The stream is closed afterwards. */
        void writeTo(OutputStream out) throws IOException;
    }

    /** Writes the file and says so; deletes it if that fails. Waits for the disk. */
    public static void write(CommandOutput out, Path file, Content content) throws IOException, UsageException {
        OutputStream bytes = create(file);
        try (bytes) {
            content.writeTo(bytes);
        } catch (IOException e) {
            Files.delete(file);
            throw e;
        }
        AtomicFiles.force(file);
        out.line("Wrote %s, %s.", file, ByteSizeText.text(Files.size(file)));
    }

    private static OutputStream create(Path file) throws IOException, UsageException {
        try {
            return Files.newOutputStream(file, StandardOpenOption.CREATE_NEW);
        } catch (FileAlreadyExistsException e) {
            throw new UsageException(file + " exists. Name a new file.");
        } catch (FileSystemException e) {
            throw new UsageException("The agent cannot write " + file + ". Leave out -o, and redirect the output.");
        }
    }
}
