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
 * Feeds random input to a message parser: valid messages, valid messages with altered values, and malformed ones. The
 * parser must return a result or throw an {@link IOException}. The test fails on any other exception, on memory use out
 * of proportion to the input, on excessive CPU time, and on text that cannot be encoded.
 *
 * <p>Each run uses the same 1000 messages. {@code -Dfuzz.seed=5} selects different ones and
 * {@code -Dfuzz.rounds=10000000} increases their number. A failure prints the values needed to reproduce it.
 */
public final class Fuzz {
    private static final long SEED = Long.getLong("fuzz.seed", 1);
    private static final long ROUNDS = Long.getLong("fuzz.rounds", 1000);

    private static final long BASE_MEMORY = 768 << 10; // bytes allowed for any input
    private static final long MEMORY_PER_BYTE = 300; // a JSON tree needs the most
    private static final long MAX_CPU_TIME = TimeUnit.SECONDS.toNanos(2); // nanoseconds
    private static final int MAX_PRINTED_BYTES = 300; // how much of a message is printed on failure

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /** Matches a JSON value, or the token that opens one. */
    private static final Pattern TOKEN = Pattern.compile("\"[^\"\\\\]*+(?:\\\\.[^\"\\\\]*+)*+\"|[-+.\\w]++|[\\[{]");

    private static final List<String> UNUSUAL_VALUES = List.of(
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
            "\"\\ud83d\"", // an unpaired surrogate
            "\"\\udc00\\ud800\"",
            "\"\\u0000\\n\\u001b[2J\"",
            "\"\\u202e\\u200b\\ufeff\"", // a right-to-left override and invisible characters
            "\"../../etc/passwd\"",
            "\"+1000000000-12-31T23:59:59.999999999Z\"");

    private static final int[] LENGTHS = {
        0, -1, 1, 2, 255, 65_535, 65_536, (1 << 20) - 1, 1 << 20, 8 << 20, 1 << 30, 1 << 31
    };

    private final Random random;

    private Fuzz(long seed) {
        random = new Random(seed * 0x9e3779b97f4a7c15L); // otherwise consecutive seeds give similar first values
    }

    /** Parses one message, as the agent does. */
    public interface Reader {
        /**
         * Returns the parsed message, or null if there is no result. The fuzzer then checks the text in the message.
         *
         * @throws IOException if the message is rejected
         */
        @Nullable
        Object read(byte[] message) throws IOException;
    }

    /**
     * Fuzzes a reader.
     *
     * @param valid sample messages that the reader accepts
     */
    public static void feed(Reader reader, byte[]... valid) {
        for (byte[] message : valid) {
            try {
                reader.read(message);
            } catch (IOException e) {
                throw new AssertionError("the reader rejected a valid message: " + describe(message), e);
            }
        }
        for (long round = 0; round < ROUNDS; round++) {
            long seed = SEED + round;
            byte[] message = message(seed, valid);
            try {
                read(reader, message);
            } catch (RuntimeException | Error e) {
                throw new AssertionError("-Dfuzz.seed=" + seed + " -Dfuzz.rounds=1 fails on " + describe(message), e);
            }
        }
    }

    /**
     * Passes deliberately expensive inputs to the reader, at a rate of one input per 100 rounds.
     *
     * @param inputs generates an input from a seed
     * @param budget the number of bytes that the reader may allocate for one input, including garbage
     */
    public static void amplify(Reader reader, LongFunction<byte[]> inputs, long budget) {
        for (long seed = SEED; seed < SEED + Math.max(1, ROUNDS / 100); seed++) {
            try {
                requireWithin(budget, reader, inputs.apply(seed));
            } catch (RuntimeException | Error e) {
                throw new AssertionError("the reader failed with -Dfuzz.seed=" + seed + " -Dfuzz.rounds=1", e);
            }
        }
    }

    /** Returns one of the messages, possibly mutated. The same seed gives the same result. */
    public static byte[] message(long seed, byte[]... valid) {
        return new Fuzz(seed).message(valid);
    }

    /** Prefixes a message with its four-byte length, as most protocols do. */
    public static byte[] framed(byte... message) {
        return ByteBuffer.allocate(Integer.BYTES + message.length)
                .putInt(message.length)
                .put(message)
                .array();
    }

    private static void read(Reader reader, byte[] message) {
        requireWithin(BASE_MEMORY + MEMORY_PER_BYTE * message.length, reader, message);
    }

    private static void requireWithin(long max, Reader reader, byte[] message) {
        if (allocatedBytes(reader, message) > max) {
            long again = allocatedBytes(reader, message); // the first run may have included class loading
            if (again > max) {
                throw new AssertionError("the reader allocated " + again + " bytes of memory");
            }
        }
    }

    /** Returns the number of bytes allocated, including garbage. */
    private static long allocatedBytes(Reader reader, byte[] message) {
        long thread = Thread.currentThread().threadId();
        long memory = THREADS.getThreadAllocatedBytes(thread);
        long time = THREADS.getCurrentThreadCpuTime();
        String said = "";
        try {
            said = String.valueOf(reader.read(message));
        } catch (IOException e) {
            said = "refused";
        }
        long took = THREADS.getThreadAllocatedBytes(thread) - memory;
        if (THREADS.getCurrentThreadCpuTime() - time > MAX_CPU_TIME) {
            throw new AssertionError("the reader used too much CPU time");
        }
        if (!StandardCharsets.UTF_8.newEncoder().canEncode(said)) {
            throw new AssertionError("the reader accepted an unpaired surrogate, which JSON cannot encode");
        }
        return took;
    }

    private byte[] message(byte[][] valid) {
        byte[] message = valid[random.nextInt(valid.length)];
        for (int changes = random.nextInt(4); changes > 0; changes--) {
            message = random.nextInt(3) > 0 ? withOtherValueInFrame(message) : withOtherBytes(message);
        }
        return message;
    }

    /**
     * Changes a value. In a sequence of {@linkplain #framed frames}, this also corrects the length of the changed
     * frame, because the reader would otherwise reject it before parsing it.
     */
    private byte[] withOtherValueInFrame(byte[] message) {
        List<byte[]> frames = frames(message);
        if (frames.isEmpty()) {
            return withOtherValue(message);
        }
        int changed = random.nextInt(frames.size());
        frames.set(changed, withOtherValue(frames.get(changed)));
        return frames.stream().map(Fuzz::framed).reduce(new byte[0], Fuzz::concat);
    }

    /** Returns the payloads if the message consists only of frames, and otherwise an empty list. */
    private static List<byte[]> frames(byte[] message) {
        List<byte[]> frames = new ArrayList<>();
        ByteBuffer rest = ByteBuffer.wrap(message);
        while (rest.hasRemaining()) {
            int length = rest.remaining() < Integer.BYTES ? -1 : rest.getInt();
            if (length < 0 || length > rest.remaining()) {
                return List.of();
            }
            byte[] payload = new byte[length];
            rest.get(payload);
            frames.add(payload);
        }
        return frames;
    }

    /** Replaces one value, or duplicates a field or list element. */
    private byte[] withOtherValue(byte[] message) {
        String text = new String(message, StandardCharsets.ISO_8859_1); // maps each byte to one character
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
            default -> UNUSUAL_VALUES.get(random.nextInt(UNUSUAL_VALUES.size()));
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
                return concat(message, Arrays.copyOfRange(message, at, to));
            }
            case 2 -> {
                int length = LENGTHS[random.nextInt(LENGTHS.length)];
                int place = random.nextBoolean() ? 0 : at; // most length fields are at the start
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

    private static byte[] concat(byte[] one, byte[] other) {
        ByteArrayOutputStream both = new ByteArrayOutputStream();
        both.writeBytes(one);
        both.writeBytes(other);
        return both.toByteArray();
    }

    private static String describe(byte[] message) {
        byte[] few = Arrays.copyOf(message, Math.min(MAX_PRINTED_BYTES, message.length));
        return message.length
                + " bytes: "
                + new String(few, StandardCharsets.ISO_8859_1).replaceAll("[^ -~]", ".")
                + " = "
                + HexFormat.of().formatHex(few);
    }
}
