package org.bowline.cli;

import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateEncodingException;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.bowline.base.connection.AcceptAnyCertificate;
import org.bowline.base.hash.Sha256;
import org.bowline.base.shell.ShellFrame;
import org.bowline.base.thread.NamedThreads;

/** Runs a command on a remote agent, over its REST port. The agent's certificate is pinned on first use. */
final class RemoteClient implements AgentClient {
    private static final int TIMEOUT =
            20_000; // milliseconds, for connecting and for each read until the command starts
    private static final int KEEP_ALIVE = 10_000; // milliseconds; the agent closes a connection after 60 s of silence
    private static final String LOGIN_HELP = """
            Usage: bowline login NAME [ADDRESS]
            Prompts for an API token and saves it for use with --host NAME.

            Example:
              bowline login edge-1 192.0.2.11
            """;

    private final String name;

    /** @param name a name that {@code bowline login} has saved, or an address */
    RemoteClient(String name) {
        this.name = name;
    }

    @Override
    public int run(List<String> command, OutputStream out, Resumption resumption) throws IOException {
        if (command.isEmpty()) {
            throw new CliException(
                    ExitCode.USAGE,
                    "--host needs a command; it cannot open an interactive session\nTry: bowline --host " + name
                            + " help");
        }
        KnownHost host = KnownHost.named(name);
        String given = Objects.requireNonNullElse(System.getenv("BOWLINE_TOKEN"), "");
        try (HttpChannel channel = open(host, host.token().isEmpty() ? given : host.token(), false)) {
            AgentConnection wire = new AgentConnection(channel);
            NamedThreads.start("bowline-keep-alive", () -> keepAlive(wire));
            return Main.runCommand(wire, Terminal.ofProcess(), command, out, resumption);
        }
    }

    /** Prompts for an API token, and saves it if the host accepts it. Returns the exit code. */
    static int login(List<String> words) {
        if (words.contains("--help")) {
            System.out.print(LOGIN_HELP);
            return 0;
        }
        if (words.isEmpty() || words.size() > 2 || words.get(0).startsWith("-")) {
            System.err.print(LOGIN_HELP);
            return ExitCode.USAGE;
        }
        try {
            KnownHost saved = KnownHost.named(words.get(0));
            KnownHost host = words.size() == 2 ? saved.at(words.get(1)) : saved;
            open(host, askForToken(), true).close();
            System.out.println(
                    "Token saved in " + host.file() + ". Try: bowline --host " + words.get(0) + " host:list");
            return 0;
        } catch (IOException e) {
            return new RemoteClient(words.get(0)).report(e);
        }
    }

    private static String askForToken() throws IOException {
        Console console = System.console();
        if (console != null) {
            char[] typed = console.readPassword("API token: ");
            return typed == null ? "" : new String(typed).strip();
        }
        String line = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine();
        return line == null ? "" : line.strip();
    }

    @Override
    public int report(IOException cause) {
        if (cause instanceof CliException known) {
            return known.report(System.err);
        }
        if (cause instanceof FileSystemException) {
            System.err.println("bowline: cannot read or write the saved login for " + name + ": " + cause);
            return ExitCode.INTERNAL;
        }
        System.err.println("bowline: cannot connect to " + name + ": " + cause);
        System.err.println("Check that the address is correct and that the agent is running.");
        return ExitCode.NO_AGENT;
    }

    private static HttpChannel open(KnownHost host, String token, boolean saveToken) throws IOException {
        if (!token.matches("[!-\\[\\]-~]+")) {
            throw new CliException(
                    ExitCode.NOT_ALLOWED,
                    "no API token for " + host.url().getHost()
                            + "\nCreate one on that host: bowline api-token:create NAME --role ROLE"
                            + "\nThen run bowline login on this machine, or set BOWLINE_TOKEN.");
        }
        SSLSocket socket = connect(host.url(), anyCertificate(), false);
        String actual = fingerprint(socket);
        if (!host.pin().isEmpty() && !host.pin().equals(actual)) {
            socket.close();
            socket = connectByAuthority(host, actual);
            actual = fingerprint(socket);
        }
        if (host.pin().isEmpty()) { // print this before sending the token, whatever the response
            System.err.println("bowline: first connection to " + host.url() + "; its SHA-256 fingerprint is " + actual);
        }
        HttpChannel channel = HttpChannel.open(socket, host.url(), token);
        socket.setSoTimeout(0); // a command may produce no output for a long time
        if (saveToken || !host.pin().equals(actual)) {
            new KnownHost(host.file(), host.url(), actual, saveToken ? token : host.token()).save();
        }
        return channel;
    }

    /**
     * Accepts a changed certificate if a certificate authority trusted by this machine issued it for the host's name.
     */
    private static SSLSocket connectByAuthority(KnownHost host, String actual) throws IOException {
        try {
            return connect(host.url(), (SSLSocketFactory) SSLSocketFactory.getDefault(), true);
        } catch (SSLException e) {
            throw new CliException(
                    ExitCode.NOT_ALLOWED,
                    "the certificate of " + host.url() + " has changed, so the token was not sent (" + e.getMessage()
                            + ")"
                            + "\nThe new SHA-256 fingerprint is " + actual
                            + "\nIf site:certificate on that host shows the same value, set it as the pin in "
                            + host.file());
        }
    }

    private static SSLSocket connect(URI url, SSLSocketFactory factory, boolean checkName) throws IOException {
        Socket plain = new Socket();
        try {
            plain.connect(new InetSocketAddress(url.getHost(), url.getPort()), TIMEOUT);
            plain.setSoTimeout(TIMEOUT);
            plain.setTcpNoDelay(true);
            SSLSocket socket = (SSLSocket) factory.createSocket(plain, url.getHost(), url.getPort(), true);
            if (checkName) {
                SSLParameters parameters = socket.getSSLParameters();
                parameters.setEndpointIdentificationAlgorithm("HTTPS");
                socket.setSSLParameters(parameters);
            }
            socket.startHandshake();
            return socket;
        } catch (IOException e) {
            plain.close();
            throw e;
        }
    }

    /**
     * Returns a socket factory that accepts any certificate. The caller must compare the certificate with the pin
     * before sending anything.
     */
    private static SSLSocketFactory anyCertificate() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {new AcceptAnyCertificate()}, null);
            return context.getSocketFactory();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("TLS is not available on this Java platform", e);
        }
    }

    private static String fingerprint(SSLSocket socket) throws IOException {
        try {
            return Sha256.hex(socket.getSession().getPeerCertificates()[0].getEncoded());
        } catch (CertificateEncodingException e) {
            throw new IOException("cannot read the host's certificate", e);
        }
    }

    private static void keepAlive(AgentConnection wire) {
        try {
            while (true) {
                Thread.sleep(KEEP_ALIVE);
                wire.send(ShellFrame.KEEP_ALIVE, new byte[0], 0);
            }
        } catch (IOException | InterruptedException e) {
            // The reader thread reports the error.
            Thread.currentThread().interrupt();
        }
    }
}
