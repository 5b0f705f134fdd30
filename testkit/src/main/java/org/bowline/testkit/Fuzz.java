package org.bowline.testkit;

import com.sun.management.ThreadMXBean;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Feeds a reader of what other hosts send with random messages: valid ones, the same with other values, and ones that
 * no honest host sends. A reader answers what it understood or throws an {@link IOException}. Anything else fails the
 * test, and so do memory that does not follow the bytes that came, long work, and text that cannot be passed on.
 *
 * <p>Each reader gets the same 1000 messages in each run. {@code -Dfuzz.seed=5} takes others,
 * {@code -Dfuzz.rounds=10000000} takes more; a failure names the two that bring its message alone.
 */
public final class Fuzz {
    private static final long SEED = Long.getLong("fuzz.seed", 1);
    private static final long ROUNDS = Long.getLong("fuzz.rounds", 1000);

    private static final long MOST_MEMORY = 768 << 10; // bytes, whatever came
    private static final long MEMORY_PER_BYTE = 300; // a tree of JSON takes the most
    private static final long LONGEST = TimeUnit.SECONDS.toNanos(2); // of the processor
    private static final int SHOWN = 300; // bytes of a message in a failure

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /** What stands in JSON between the punctuation, and what opens a value. */
    private static final Pattern TOKEN = Pattern.compile("\"[^\"\\\\]*+(?:\\\\.[^\"\\\\]*+)*+\"|[-+.\\w]++|[\\[{]");

    private static final List<String> ODD = List.of(
            "null",
            "true",
            "0",
            "-1",
            "2147483647",
            "-9223372036854775808",
            "9223372036854775808",
            "1e999",
            "1e-2000000000",
            "[]",
            "{}",
            "[null]",
            "{\"\":null}",
            "\"\"",
            "\" \"",
            "\"\\ud83d\"", // half a character
            "\"\\udc00\\ud800\"",
            "\"\\u0000\\n\\u001b[2J\"",
            "\"\\u202e\\u200b\\ufeff\"", // turns the line around, and cannot be seen
            "\"../../etc/passwd\"",
            "\"+1000000000-12-31T23:59:59.999999999Z\"");

    private static final int[] LENGTHS = {
        0, -1, 1, 2, 255, 65_535, 65_536, (1 << 20) - 1, 1 << 20, 8 << 20, 1 << 30, 1 << 31
    };

    private final Random random;

    private Fuzz(long seed) {
        random = new Random(seed * 0x9e3779b97f4a7c15L); // neighbours would begin alike
    }

    /** Reads one message, as the product does. */
    public interface Reader {
        /**
         * Answers what the message says, for its text; null if there is nothing to tell.
         *
         * @throws IOException if it is refused
         */
        @Nullable
        Object read(byte[] message) throws IOException;
    }

    /**
     * Feeds that reader.
     *
     * @param valid some messages that it takes
     */
    public static void feed(Reader reader, byte[]... valid) {
        for (byte[] message : valid) {
            try {
                reader.read(message);
            } catch (IOException e) {
                throw new AssertionError("refuses what is valid: " + shown(message), e);
            }
        }
        for (long round = 0; round < ROUNDS; round++) {
            long seed = SEED + round;
            byte[] message = message(seed, valid);
            try {
                read(reader, message);
            } catch (RuntimeException | Error e) {
                throw new AssertionError("-Dfuzz.seed=" + seed + " -Dfuzz.rounds=1 brings " + shown(message), e);
            }
        }
    }

    /**
     * Feeds that reader with inputs that are built to be expensive, one for each 100 rounds.
     *
     * @param inputs makes an input from a seed
     * @param budget bytes that the reader may allocate for one input, including garbage
     */
    public static void amplify(Reader reader, LongFunction<byte[]> inputs, long budget) {
        for (long seed = SEED; seed < SEED + Math.max(1, ROUNDS / 100); seed++) {
            try {
                requireWithin(budget, reader, inputs.apply(seed));
            } catch (RuntimeException | Error e) {
                throw new AssertionError("fails with -Dfuzz.seed=" + seed + " -Dfuzz.rounds=1", e);
            }
        }
    }

    /** One of those messages as it is, or changed: the same for the same seed. */
    public static byte[] message(long seed, byte[]... valid) {
        return new Fuzz(seed).message(valid);
    }

    /** A message behind its length in four bytes, as most protocols have it. */
    public static byte[] framed(byte... message) {
        return ByteBuffer.allocate(Integer.BYTES + message.length)
                .putInt(message.length)
                .put(message)
                .array();
    }

    private static void read(Reader reader, byte[] message) {
        requireWithin(MOST_MEMORY + MEMORY_PER_BYTE * message.length, reader, message);
    }

    private static void requireWithin(long most, Reader reader, byte[] message) {
        if (costs(reader, message) > most) {
            long again = costs(reader, message); // the first time, classes may have been loaded
            if (again > most) {
                throw new AssertionError("takes " + again + " bytes of memory");
            }
        }
    }

    /** Bytes of memory that it took, freed or not. */
    private static long costs(Reader reader, byte[] message) {
        long thread = Thread.currentThread().getId();
        long memory = THREADS.getThreadAllocatedBytes(thread);
        long time = THREADS.getCurrentThreadCpuTime();
        String said = "";
        try {
            said = String.valueOf(reader.read(message));
        } catch (IOException e) {
            said = "refused";
        }
        long took = THREADS.getThreadAllocatedBytes(thread) - memory;
        if (THREADS.getCurrentThreadCpuTime() - time > LONGEST) {
            throw new AssertionError("takes seconds");
        }
        if (!StandardCharsets.UTF_8.newEncoder().canEncode(said)) {
            throw new AssertionError("lets half a character in: no JSON can carry it");
        }
        return took;
    }

    private byte[] message(byte[][] valid) {
        byte[] message = valid[random.nextInt(valid.length)];
        for (int changes = random.nextInt(4); changes > 0; changes--) {
            message = random.nextInt(3) > 0 ? withOtherValue(message) : withOtherBytes(message);
        }
        return message;
    }

    /** Another value in place of one, or a part twice: a field, or an element of a list. */
    private byte[] withOtherValue(byte[] message) {
        String text = new String(message, StandardCharsets.ISO_8859_1); // each byte as it is
        List<int[]> tokens = new ArrayList<>();
        for (Matcher found = TOKEN.matcher(text); found.find(); ) {
            tokens.add(new int[] {found.start(), found.end()});
        }
        if (tokens.isEmpty()) {
            return withOtherBytes(message);
        }
        int[] one = tokens.get(random.nextInt(tokens.size()));
        int[] other = tokens.get(random.nextInt(tokens.size()));
        String before = text.substring(0, one[0]);
        String between = one[0] < other[0] ? text.substring(one[0], other[0]) : value(text, other);
        boolean twice = one[0] < other[0] && random.nextBoolean();
        String changed = twice
                ? before + between.repeat(1 + random.nextInt(3)) + text.substring(one[0])
                : before + value(text, other) + text.substring(one[1]);
        return changed.getBytes(StandardCharsets.ISO_8859_1);
    }

    private String value(String text, int[] other) {
        int many = 1 << random.nextInt(15);
        return switch (random.nextInt(8)) {
            case 0 -> text.substring(other[0], other[1]);
            case 1 -> '"' + "x".repeat(many) + '"';
            case 2 -> many % 3 == 1 ? "9".repeat(many) : "[" + "{},".repeat(many) + "{}]";
            case 3 -> "[".repeat(many) + "]".repeat(many);
            case 4 -> "{\"a\":".repeat(many) + "1" + "}".repeat(many);
            default -> ODD.get(random.nextInt(ODD.size()));
        };
    }

    private byte[] withOtherBytes(byte[] message) {
        byte[] changed = message.clone();
        int at = random.nextInt(message.length + 1);
        int to = at + random.nextInt(message.length - at + 1);
        switch (random.nextInt(5)) {
            case 0 -> {
                return Arrays.copyOf(message, at);
            }
            case 1 -> {
                return joined(message, Arrays.copyOfRange(message, at, to));
            }
            case 2 -> {
                int length = LENGTHS[random.nextInt(LENGTHS.length)];
                int place = random.nextBoolean() ? 0 : at; // where most lengths stand
                if (place + Integer.BYTES <= changed.length) {
                    ByteBuffer.wrap(changed).putInt(place, length);
                }
            }
            case 3 -> {
                for (int i = at; i < to; i++) {
                    changed[i] = (byte) random.nextInt();
                }
            }
            default -> {
                if (at < changed.length) {
                    changed[at] ^= (byte) (1 << random.nextInt(Byte.SIZE));
                }
            }
        }
        return changed;
    }

    private static byte[] joined(byte[] one, byte[] other) {
        ByteArrayOutputStream both = new ByteArrayOutputStream();
        both.writeBytes(one);
        both.writeBytes(other);
        return both.toByteArray();
    }

    private static String shown(byte[] message) {
        byte[] few = Arrays.copyOf(message, Math.min(SHOWN, message.length));
        return message.length
                + " bytes: "
                + new String(few, StandardCharsets.ISO_8859_1).replaceAll("[^ -~]", ".")
                + " = "
                + HexFormat.of().formatHex(few);
    }
}
