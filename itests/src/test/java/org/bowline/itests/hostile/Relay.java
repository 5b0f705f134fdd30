package org.bowline.itests.hostile;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A relay between a joining host and its leader. It forwards TLS records (RFC 8446, section 5.1) strictly one at a
 * time. It has no key, so it sees only what an eavesdropper would.
 */
public final class Relay implements AutoCloseable {
    private static final int HEAD = 5; // bytes: type, version, length

    private final ServerSocket port;
    private final int leader;
    private final Attack attack;
    private final Set<Closeable> open = ConcurrentHashMap.newKeySet();
    private final List<TlsRecord> seen = new CopyOnWriteArrayList<>();
    private final AtomicInteger connections = new AtomicInteger();
    private final Object wire = new Object();

    /** The direction of a record. */
    public enum Direction {
        TO_LEADER,
        TO_FOLLOWER
    }

    /**
     * The position of a record in the traffic.
     *
     * @param connection the zero-based connection index
     * @param index the zero-based index of the record in that direction on that connection
     */
    public record Position(int connection, Direction way, int index) {}

    /** A record as received. */
    public record TlsRecord(Position spot, byte[] bytes) {
        /**
         * Returns a copy with one bit flipped. The header is left intact, because a wrong length would make the
         * receiver wait.
         */
        public byte[] flipped() {
            byte[] flipped = bytes.clone();
            flipped[HEAD + (bytes.length - HEAD) / 2] ^= 1;
            return flipped;
        }

        @Override
        public String toString() {
            return spot + " of " + bytes.length + " bytes";
        }
    }

    /** Intercepts records. */
    public interface Attack {
        /** Returns the bytes to forward instead of the record. */
        byte[] before(TlsRecord sight) throws IOException;

        /** Called after the record has been forwarded. */
        default void after(TlsRecord sight) throws IOException {}
    }

    private Relay(ServerSocket port, int leader, Attack attack) {
        this.port = port;
        this.leader = leader;
        this.attack = attack;
    }

    /**
     * Opens a relay on a free loopback port.
     *
     * @param leader the port to forward to
     */
    static Relay to(int leader, Attack attack) throws IOException {
        InetAddress loopback = InetAddress.getByName("127.0.0.1");
        Relay relay = new Relay(new ServerSocket(0, 50, loopback), leader, attack);
        thread("relay-accept", relay::accept);
        return relay;
    }

    int port() {
        return port.getLocalPort();
    }

    /** All records so far, in arrival order. */
    public List<TlsRecord> seen() {
        return List.copyOf(seen);
    }

    /** Whether a record has been seen at the position. */
    public boolean saw(Position spot) {
        return seen.stream().anyMatch(sight -> sight.spot().equals(spot));
    }

    /** All bytes received in one direction on one connection. */
    byte[] captured(int connection, Direction way) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        seen.stream()
                .filter(sight -> sight.spot().connection() == connection)
                .filter(sight -> sight.spot().way() == way)
                .forEach(sight -> all.writeBytes(sight.bytes()));
        return all.toByteArray();
    }

    /** The position of the n-th record from the end, in one direction on one connection. */
    public Position last(int connection, Direction way, int but) {
        int count =
                (int) seen.stream().filter(s -> isOn(s.spot(), connection, way)).count();
        return new Position(connection, way, count - 1 - but);
    }

    private static boolean isOn(Position spot, int connection, Direction way) {
        return spot.connection() == connection && spot.way() == way;
    }

    private void accept() throws IOException {
        while (true) {
            Socket follower = port.accept();
            open.add(follower);
            try {
                Socket there = new Socket("127.0.0.1", leader);
                open.add(there);
                Passage passage = new Passage(connections.getAndIncrement(), follower, there);
                thread("relay-in", () -> passage.pump(follower, there, Direction.TO_LEADER));
                thread("relay-out", () -> passage.pump(there, follower, Direction.TO_FOLLOWER));
            } catch (IOException e) {
                follower.close(); // the leader is down, so the relay refuses too
            }
        }
    }

    @Override
    public void close() throws IOException {
        port.close();
        for (Closeable socket : open) {
            socket.close();
        }
    }

    /** One relayed connection with its two sockets. */
    private final class Passage {
        private final int number;
        private final Socket follower;
        private final Socket there;
        private final Map<Direction, Integer> counts = new EnumMap<>(Direction.class); // guarded by wire

        Passage(int number, Socket follower, Socket there) {
            this.number = number;
            this.follower = follower;
            this.there = there;
        }

        void pump(Socket from, Socket to, Direction way) throws IOException {
            try {
                DataInputStream in = new DataInputStream(from.getInputStream());
                while (true) {
                    pass(record(in), to.getOutputStream(), way);
                }
            } finally { // closing one side closes the other
                follower.close();
                there.close();
            }
        }

        private void pass(byte[] bytes, OutputStream out, Direction way) throws IOException {
            synchronized (wire) {
                int index = counts.merge(way, 1, Integer::sum) - 1;
                TlsRecord sight = new TlsRecord(new Position(number, way, index), bytes);
                seen.add(sight);
                out.write(attack.before(sight));
                out.flush();
                attack.after(sight);
            }
        }

        private static byte[] record(DataInputStream in) throws IOException {
            byte[] head = in.readNBytes(HEAD);
            if (head.length < HEAD) {
                throw new EOFException("the connection was closed");
            }
            int length = (head[3] & 0xff) << 8 | head[4] & 0xff;
            byte[] body = in.readNBytes(length);
            return ByteBuffer.allocate(HEAD + body.length).put(head).put(body).array();
        }
    }

    private interface Work {
        void run() throws IOException;
    }

    private static void thread(String name, Work work) {
        Thread thread = new Thread(
                () -> {
                    try {
                        work.run();
                    } catch (IOException e) {
                        return; // a socket was closed, so there is nothing left to forward
                    }
                },
                name);
        thread.setDaemon(true);
        thread.start();
    }
}
