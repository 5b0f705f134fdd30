package org.bowline.cli;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bowline.base.shell.ShellFrame;

/**
 * A full-duplex {@code POST /api/v1/shell} request (RFC 9112). The JDK's HTTP clients cannot be used, because they do
 * not read the response until the request is complete. One thread may write while another reads.
 */
final class HttpChannel implements ByteChannel {
    private static final int MAX_LINE_LENGTH = 8192;
    private static final byte[] CRLF = {'\r', '\n'};

    private final Socket socket;
    private final InputStream in;
    private final OutputStream out;
    private boolean chunked;
    private int leftInChunk;

    private HttpChannel(Socket socket) throws IOException {
        this.socket = socket;
        this.in = new BufferedInputStream(socket.getInputStream());
        this.out = new BufferedOutputStream(socket.getOutputStream(), 128 << 10);
    }

    /**
     * Sends the request headers and waits for the response headers. The channel takes ownership of the socket.
     *
     * @throws CliException if the agent refuses the request; the message contains its reason
     */
    static HttpChannel open(Socket socket, URI url, String token) throws IOException {
        HttpChannel channel = new HttpChannel(socket);
        try {
            channel.request(url, token);
            return channel;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    private void request(URI url, String token) throws IOException {
        String head = "POST /api/v1/shell HTTP/1.1\r\nHost: " + url.getAuthority() + "\r\nAuthorization: Bearer "
                + token + "\r\nContent-Type: application/octet-stream\r\n"
                + "Transfer-Encoding: chunked\r\nConnection: close\r\n\r\n";
        out.write(head.getBytes(StandardCharsets.US_ASCII));
        write(ByteBuffer.wrap(new byte[] {ShellFrame.KEEP_ALIVE, 0, 0, 0, 0})); // the server may wait for body data
        String status = line();
        int length = 0;
        for (String header = line(); !header.isEmpty(); header = line()) {
            String lower = header.toLowerCase(Locale.ROOT);
            chunked |= lower.matches("transfer-encoding: *chunked");
            length = lower.matches("content-length: *[0-9]{1,4}")
                    ? Integer.parseInt(lower.replaceAll("\\D", ""))
                    : length;
        }
        if (!status.startsWith("HTTP/1.1 200")) {
            throw refusal(url, status, new String(in.readNBytes(length), StandardCharsets.UTF_8));
        }
    }

    /** @param problem the response body; an agent sends RFC 9457 problem details */
    private static CliException refusal(URI url, String status, String problem) {
        String title = field(problem, "title");
        String reason =
                title.isEmpty() ? status : title + ": " + field(problem, "detail") + "\n" + field(problem, "fix");
        boolean denied = status.matches("HTTP/1.1 4(01|03|21).*");
        return new CliException(
                denied ? ExitCode.NOT_ALLOWED : ExitCode.NO_AGENT, url + " refused the request: " + reason);
    }

    private static String field(String json, String name) {
        Matcher field =
                Pattern.compile('"' + name + "\" *: *\"(.*?)(?<!\\\\)\"").matcher(json);
        return field.find() ? field.group(1).replace("\\\"", "\"") : "";
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0 || line.length() > MAX_LINE_LENGTH) {
                throw new EOFException("the response is truncated");
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
        if (chunked && leftInChunk == 0) {
            String size = line();
            size = size.isEmpty() ? line() : size; // an empty line terminates the previous chunk
            leftInChunk = size.matches("[0-9a-fA-F]{1,7}") ? Integer.parseInt(size, 16) : 0;
            if (leftInChunk == 0) {
                return -1;
            }
        }
        int limit = chunked ? Math.min(leftInChunk, into.remaining()) : into.remaining();
        int count = in.read(into.array(), into.arrayOffset() + into.position(), limit);
        if (count > 0) {
            into.position(into.position() + count);
            leftInChunk -= chunked ? count : 0;
        }
        return count;
    }

    @Override
    public int write(ByteBuffer from) throws IOException {
        int count = from.remaining();
        out.write(Integer.toHexString(count).getBytes(StandardCharsets.US_ASCII));
        out.write(CRLF);
        out.write(from.array(), from.arrayOffset() + from.position(), count);
        out.write(CRLF);
        out.flush();
        from.position(from.limit());
        return count;
    }

    @Override
    public boolean isOpen() {
        return !socket.isClosed();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
