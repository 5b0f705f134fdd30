package org.bowline.base.rpc;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import org.bowline.api.MemoryBudget;
import org.bowline.api.Reason;
import org.bowline.api.RefusedException;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Peers;
import org.bowline.api.transport.Channel;
import org.bowline.api.transport.DeadlineInput;
import org.bowline.base.channel.Frames;
import org.bowline.base.json.Json;
import org.bowline.base.json.MalformedJsonException;

/**
 * The request protocol between agents. A channel carries one request, any number of streamed items, and then one result
 * or failure. Arguments and results are JSON, and never null. Requests are not retried. Thread-safe.
 *
 * @param protocol the name of the module's {@link org.bowline.api.peers.ProtocolHandler}
 * @param timeout how long to wait for the result or the next item, after connecting
 * @param maxResponse the maximum size of the result and of each item, in bytes
 */
public record Rpc(Peers peers, String protocol, Duration timeout, int maxResponse) {
    private static final Duration SERVER_TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_REQUEST = 256 << 10; // bytes
    private static final int BUFFER = 16 << 10; // bytes

    /** A request, which is untrusted on the server. Its frame contains the operation, a space and the argument. */
    public static final class Request {
        private static final int MAX_OPERATION = 64; // characters

        private final String operation;
        private final byte[] argument;

        private Request(String operation, byte[] argument) {
            this.operation = operation;
            this.argument = argument;
        }

        /** Creates a request, which can also be passed directly to this host's own handler. */
        public static Request of(Enum<?> operation, Object argument) {
            return new Request(operation.name(), Json.bytes(argument));
        }

        private static Request decode(byte[] frame) throws IOException {
            String start = new String(frame, 0, Math.min(frame.length, MAX_OPERATION), StandardCharsets.US_ASCII);
            int space = start.indexOf(' ');
            if (space < 1) {
                throw new IOException("the request does not name an operation");
            }
            return new Request(start.substring(0, space), Arrays.copyOfRange(frame, space + 1, frame.length));
        }

        private byte[] encode() {
            byte[] start = (operation + " ").getBytes(StandardCharsets.US_ASCII);
            return ByteBuffer.allocate(start.length + argument.length)
                    .put(start)
                    .put(argument)
                    .array();
        }

        /**
         * Returns the operation.
         *
         * @throws IOException if this release does not know the operation
         */
        public <E extends Enum<E>> E operation(Class<E> type) throws IOException {
            try {
                return Enum.valueOf(type, operation);
            } catch (IllegalArgumentException e) {
                throw new IOException("the host does not support the operation " + operation, e);
            }
        }

        /**
         * Parses the argument. Authorise the client first.
         *
         * @throws IOException if the argument is not of the given type
         */
        public <T> T argument(Class<T> type) throws IOException {
            return parse(argument, type);
        }
    }

    /** Authorises and executes requests, on the channel's thread. */
    public interface Handler {
        /**
         * Returns the result.
         *
         * @throws RefusedException reaches the client with its code and fix
         * @throws IOException reaches the client with its message, as does an {@link IllegalArgumentException}
         */
        Object handle(HostId client, Request request) throws IOException;
    }

    /** Like {@link Handler}, but can send items before the result. Sending blocks while the client is not reading. */
    public interface StreamingHandler {
        Object handle(HostId client, Request request, ItemSink items) throws IOException;
    }

    /** Accepts the items of a streamed response, in order. An exception aborts the response. */
    public interface ItemSink {
        void accept(byte[] item) throws IOException;
    }

    /** Creates a client that waits 30 s for a result of at most 1 MiB. */
    public Rpc(Peers peers, String protocol) {
        this(peers, protocol, Duration.ofSeconds(30), 1 << 20);
    }

    /**
     * Sends a request of at most 256 KiB, and waits for the result.
     *
     * @throws RefusedException if the host's handler refused the request
     * @throws IOException if the host is unreachable or its handler failed; the request may have been executed
     */
    public <T> T call(HostId host, Enum<?> operation, Object argument, Class<T> type) throws IOException {
        try (Channel channel = connect(host)) {
            return call(channel, Request.of(operation, argument), type);
        }
    }

    /**
     * Opens a channel for one request, so that the request can be timed without the handshake. The caller closes it.
     */
    public Channel connect(HostId host) throws IOException {
        return peers.open(host, protocol);
    }

    /** Like {@link #call(HostId, Enum, Object, Class)}, but uses a channel from {@link #connect}. */
    public <T> T call(Channel channel, Request request, Class<T> type) throws IOException {
        ItemSink none = item -> {
            throw new IOException("the host sent items that were not requested");
        };
        return parse(exchange(channel, request, timeout, none), type);
    }

    /**
     * Like {@link #call(HostId, Enum, Object, Class)}, but passes each item to the sink as it arrives, on this thread.
     * The items are complete only if this method returns.
     *
     * @param total the time allowed for the whole response
     */
    public <T> T stream(HostId host, Request request, Duration total, ItemSink items, Class<T> type)
            throws IOException {
        try (Channel channel = connect(host)) {
            return parse(exchange(channel, request, total, items), type);
        }
    }

    private byte[] exchange(Channel channel, Request request, Duration total, ItemSink items) throws IOException {
        long deadline = System.nanoTime() + total.toNanos();
        Frames.send(channel, request.encode());
        while (true) {
            Duration wait = Duration.ofNanos(Math.min(timeout.toNanos(), Math.max(0, deadline - System.nanoTime())));
            byte[] frame = Frames.receive(channel, 1 + maxResponse, wait);
            byte[] payload = Arrays.copyOfRange(frame, 1, frame.length);
            switch (frame[0]) {
                case ResponseFrames.ITEM -> items.accept(payload);
                case ResponseFrames.RESULT -> {
                    return payload;
                }
                case ResponseFrames.FAILURE -> throw ResponseFrames.exception(parse(payload, Reason.class));
                default -> throw new IOException("the host sent an unknown type of response");
            }
        }
    }

    /** Serves one channel, and blocks until the client has read the response. The caller closes the channel. */
    public static void serve(Channel channel, Handler handler) throws IOException {
        serveStream(channel, (client, request, items) -> handler.handle(client, request));
    }

    /** Like {@link #serve}, for a client that calls {@link #stream}. */
    public static void serveStream(Channel channel, StreamingHandler handler) throws IOException {
        Request request = Request.decode(Frames.receive(channel, MAX_REQUEST, SERVER_TIMEOUT));
        OutputStream out = new BufferedOutputStream(channel.output(), BUFFER);
        ItemSink items = item -> out.write(Frames.of(ResponseFrames.ITEM, item));
        byte[] last;
        try {
            last = ResponseFrames.result(handler.handle(channel.peer(), request, items));
        } catch (IOException | IllegalArgumentException e) {
            last = ResponseFrames.failure(e);
        }
        // A client that sends many requests and reads slowly must not exhaust the heap.
        channel.reportBufferedBytes(request.argument.length + last.length);
        out.write(last);
        out.flush();
        new DeadlineInput(channel, SERVER_TIMEOUT).read(); // closing first could truncate the response
    }

    private static <T> T parse(byte[] json, Class<T> type) throws IOException {
        try (MemoryBudget budget = MemoryBudget.open("The peer's message")) {
            return Json.read(json, type, budget);
        } catch (MalformedJsonException e) { // its message would quote untrusted input
            throw new IOException("the peer's message cannot be parsed", e);
        } catch (RefusedException e) { // a client would mistake it for the handler's refusal
            throw new IOException(e.detail(), e);
        }
    }
}
