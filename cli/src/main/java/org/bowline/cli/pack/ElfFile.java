package org.bowline.cli.pack;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bowline.cli.CliException;

/**
 * The headers of a 64-bit little-endian Linux program. See elf(5).
 *
 * @param architecture {@code amd64}, {@code arm64}, or a phrase that describes any other file
 * @param dynamic whether the program needs the dynamic loader
 */
record ElfFile(String architecture, boolean dynamic) {
    private static final int HEADER = 64; // bytes
    private static final int HEAD = 64 << 10; // bytes read; linkers put the program headers right after the header
    private static final int MAGIC = 0x464c457f; // "\177ELF"
    private static final short CLASS_64_LITTLE_ENDIAN = 0x0102;
    private static final int PT_INTERP = 3;

    /**
     * Reads the headers of a program.
     *
     * @param name names the program in the error message
     * @throws CliException if the file is not a program for the architecture
     */
    static ElfFile require(String name, Path file, String architecture) throws IOException {
        ElfFile elf = read(file);
        if (!elf.architecture.equals(architecture)) {
            throw CliException.preconditionFailed(
                    "%s is not a Linux program for %s (found: %s)".formatted(name, architecture, elf.architecture),
                    "Use the programs for linux/" + architecture + ", or choose their architecture with --arch");
        }
        return elf;
    }

    private static ElfFile read(Path file) throws IOException {
        ByteBuffer head;
        try (InputStream in = Files.newInputStream(file)) {
            head = ByteBuffer.wrap(in.readNBytes(HEAD)).order(ByteOrder.LITTLE_ENDIAN);
        }
        if (head.limit() < HEADER || head.getInt(0) != MAGIC || head.getShort(4) != CLASS_64_LITTLE_ENDIAN) {
            return new ElfFile("no 64-bit ELF header", false);
        }
        long table = head.getLong(32); // e_phoff
        int entrySize = Short.toUnsignedInt(head.getShort(54)); // e_phentsize
        int entries = Short.toUnsignedInt(head.getShort(56)); // e_phnum
        boolean dynamic = false;
        for (long at = table; entries-- > 0 && at >= 0 && at <= head.limit() - Integer.BYTES; at += entrySize) {
            dynamic |= head.getInt((int) at) == PT_INTERP;
        }
        int machine = Short.toUnsignedInt(head.getShort(18)); // e_machine
        String architecture = switch (machine) {
            case 62 -> "amd64";
            case 183 -> "arm64";
            default -> "ELF machine " + machine;
        };
        return new ElfFile(architecture, dynamic);
    }
}
