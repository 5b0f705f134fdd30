package org.bowline.shell.server;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.OptionalInt;
import org.bowline.base.shell.ShellFrame;

/** A shell client that is controlled by a test. */
final class TestClient implements AutoCloseable {
    private final SocketChannel socket;
    private final StringBuffer out = new StringBuffer();
    private final StringBuffer error = new StringBuffer();
    private final byte[] input;
    private volatile OptionalInt code = OptionalInt.empty();
    private volatile boolean ended;
    volatile int reads;
    volatile String resumesWith = "";

    private TestClient(Path path, String hello, String input) throws IOException {
        socket = SocketChannel.open(UnixDomainSocketAddress.of(path));
        this.input = input.getBytes(StandardCharsets.UTF_8);
        try {
            send(ShellFrame.HELLO, hello.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            error.append("refused: "); // the server's reason is read below
        }
        Thread reader = new Thread(this::read, "test-client");
        reader.setDaemon(true);
        reader.start();
    }

    static TestClient terminal(Path path) throws IOException {
        return new TestClient(path, """
                {"term": "xterm", "columns": 100, "rows": 30, "input": true, "output": true,
                 "cwd": "/tmp", "env": {}, "command": []}
                """, "");
    }

    static TestClient command(Path path, String input, String words) throws IOException {
        return new TestClient(path, """
                {"term": "xterm", "input": false, "output": false, "cwd": "/tmp", "command": [%s]}
                """.formatted(words), input);
    }

    void type(String text) throws IOException {
        send(ShellFrame.DATA, text.getBytes(StandardCharsets.UTF_8));
    }

    void resize(int columns, int rows) throws IOException {
        send(
                ShellFrame.WINDOW,
                ByteBuffer.allocate(4)
                        .putShort((short) columns)
                        .putShort((short) rows)
                        .array());
    }

    /** Returns the text on the screen, without control sequences. */
    String screen() {
        return out.toString().replaceAll("\u001B\\[[0-9;?]*[A-Za-z]|\u001B[=>]", "");
    }

    String error() {
        return error.toString();
    }

    void awaitScreen(String text) {
        await("screen with " + text + ", has " + screen()).until(() -> screen().contains(text));
    }

    /** Waits until the prompt has appeared the given number of times. */
    void awaitPrompt(int count) {
        await("prompt " + count + " in " + screen()).until(() -> screen().split("bowline@", -1).length > count);
    }

    int awaitExit() {
        await("exit").until(() -> code.isPresent());
        return code.getAsInt();
    }

    boolean ended() {
        return ended;
    }

    private void send(char type, byte[] bytes) throws IOException {
        new ShellFrame(type, bytes).write(socket);
    }

    private void read() {
        try {
            for (var next = ShellFrame.read(socket); next.isPresent(); next = ShellFrame.read(socket)) {
                take(next.get());
            }
        } catch (IOException e) {
            error.append(e);
        }
        ended = true;
    }

    private void take(ShellFrame frame) throws IOException {
        String text = new String(frame.bytes(), StandardCharsets.UTF_8);
        switch (frame.type()) {
            case ShellFrame.OUT -> out.append(text);
            case ShellFrame.ERROR -> error.append(text);
            case ShellFrame.EXIT ->
                code = OptionalInt.of(ByteBuffer.wrap(frame.bytes()).getInt());
            case ShellFrame.READ -> send(ShellFrame.DATA, reads++ == 0 ? input : new byte[0]);
            case ShellFrame.RESUME -> resumesWith = text.replace('\0', ' ');
            default -> throw new IOException("unexpected " + frame.type());
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
