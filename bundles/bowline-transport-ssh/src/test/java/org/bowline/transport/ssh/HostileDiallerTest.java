package org.bowline.transport.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.List;
import java.util.Map;
import org.apache.sshd.client.SshClient;
import org.apache.sshd.client.channel.ClientChannel;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.SshConstants;
import org.apache.sshd.common.channel.exception.SshChannelOpenException;
import org.apache.sshd.common.keyprovider.KeyIdentityProvider;
import org.apache.sshd.common.util.buffer.Buffer;
import org.apache.sshd.common.util.net.SshdSocketAddress;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.Identity;
import org.bowline.testkit.TestIdentity;
import org.bowline.testkit.transport.HostileDiallerContract;
import org.bowline.testkit.transport.TransportHost;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostileDiallerTest extends HostileDiallerContract {
    HostileDiallerTest() {
        super(new SshFactory());
    }

    @Override
    protected byte[] partialHandshake() {
        return "SSH-2.0-Slow".getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    protected boolean isGreeting(byte[] received) {
        return new String(received, StandardCharsets.ISO_8859_1).startsWith("SSH-2.0-" + SshProfile.SOFTWARE);
    }

    @Test
    void garbageAfterTheGreetingIsRefused() throws Exception {
        assertGarbageIsRefusedAfter("SSH-2.0-Odd\r\n".getBytes(StandardCharsets.US_ASCII));
    }

    @Test
    void aClientWithNoCommonAlgorithmIsRefused() throws Exception {
        for (String family : List.of("diffie-hellman-group14-sha256", "ecdh-sha2-nistp521")) {
            SshClient client = stockClient();
            client.setKeyExchangeFactories(client.getKeyExchangeFactories().stream()
                    .filter(kex -> kex.getName().equals(family))
                    .toList());
            assertThatThrownBy(() -> authenticated(client, honest.id().value(), honest.identity))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("key exchange");
        }
    }

    @Test
    void otherCiphersAreRefused() throws Exception {
        SshClient client = stockClient();
        client.setCipherFactories(client.getCipherFactories().stream()
                .filter(cipher -> !cipher.getName().contains("gcm"))
                .toList());

        assertThatThrownBy(() -> authenticated(client, honest.id().value(), honest.identity))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("negotiate");
    }

    @Test
    void aKeyThatIsNotTheNamedHostsIsRefused() throws Exception {
        assertThatThrownBy(() -> authenticated(stockClient(), honest.id().value(), new TestIdentity()))
                .isInstanceOf(IOException.class);
    }

    @Test
    void aUserNameThatIsNotAHostIdIsRefused() throws Exception {
        assertThatThrownBy(() -> authenticated(stockClient(), "root", honest.identity))
                .isInstanceOf(IOException.class);
    }

    @Test
    void aKeyOfAnotherKindIsRefused() throws Exception {
        KeyPair rsa = KeyPairGenerator.getInstance("RSA").generateKeyPair();
        ClientSession session =
                connected(stockClient(), HostId.of(rsa.getPublic()).value());
        session.addPublicKeyIdentity(rsa);

        assertThatThrownBy(() -> session.auth().verify(TransportHost.LIMIT)).isInstanceOf(IOException.class);
    }

    @Test
    void passwordAuthenticationIsNotOffered() throws Exception {
        ClientSession session = connected(stockClient(), honest.id().value());
        session.addPasswordIdentity("secret");

        assertThatThrownBy(() -> session.auth().verify(TransportHost.LIMIT)).isInstanceOf(IOException.class);
    }

    @Test
    void aMemberGetsNoShellNoCommandAndNoSubsystem() throws Exception {
        for (String kind : List.of("shell", "exec", "sftp")) {
            ClientSession session = authenticated(stockClient(), honest.id().value(), honest.identity);
            ClientChannel channel = switch (kind) {
                case "shell" -> session.createShellChannel();
                case "exec" -> session.createExecChannel("id");
                default -> session.createSubsystemChannel("sftp");
            };
            assertThatThrownBy(() -> channel.open().verify(TransportHost.LIMIT))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("Unsupported channel type");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "localhost, 1",
        "127.0.0.1, 22",
        "feed.bowline, 0",
        "feed.bowline, 70000",
        "FEED.bowline, 1",
        "feed.bowline.example, 1",
        "feed, 1",
        "/etc/passwd, 1"
    })
    void aMemberGetsNoOtherTarget(String host, int port) throws Exception {
        ClientSession session = authenticated(stockClient(), honest.id().value(), honest.identity);
        ClientChannel channel = session.createDirectTcpipChannel(
                new SshdSocketAddress("127.0.0.1", 0), new SshdSocketAddress(host, port));

        assertThatThrownBy(() -> channel.open().verify(TransportHost.LIMIT))
                .hasRootCauseInstanceOf(SshChannelOpenException.class);
    }

    @Test
    void aMemberGetsNoRemoteForward() throws Exception {
        ClientSession session = authenticated(stockClient(), honest.id().value(), honest.identity);

        assertThatThrownBy(() -> session.startRemotePortForwarding(
                        new SshdSocketAddress("127.0.0.1", 0), new SshdSocketAddress("127.0.0.1", 22)))
                .isInstanceOf(IOException.class);
    }

    @ParameterizedTest
    @ValueSource(
            ints = {
                SshConstants.SSH_MSG_GLOBAL_REQUEST,
                SshConstants.SSH_MSG_CHANNEL_REQUEST,
                SshConstants.SSH_MSG_REQUEST_SUCCESS,
                192 // ping@openssh.com
            })
    void aMessageThatOurHostsNeverSendEndsTheConnection(int message) throws Exception {
        ClientSession session = authenticated(stockClient(), honest.id().value(), honest.identity);
        Buffer buffer = session.createBuffer((byte) message);
        buffer.putString("keepalive@openssh.com");
        buffer.putBoolean(true);

        session.writePacket(buffer);

        await().until(session::isClosed);
    }

    @Test
    void oneConnectionHasOneChannel() throws Exception {
        ClientSession session = authenticated(stockClient(), honest.id().value(), honest.identity);
        SshdSocketAddress feed = new SshdSocketAddress("feed.bowline", 1);
        SshdSocketAddress here = new SshdSocketAddress("127.0.0.1", 0);
        session.createDirectTcpipChannel(here, feed).open().verify(TransportHost.LIMIT);
        assertThat(target.accepted().peer()).isEqualTo(honest.id());

        session.createDirectTcpipChannel(here, feed).open();

        await().until(session::isClosed);
    }

    @Test
    void anAuthenticatedClientWithoutAChannelIsDisconnected() throws Exception {
        try (TransportHost hasty = new TransportHost(new SshFactory(), Map.of("handshake_timeout_ms", 2000))) {
            SshClient client = stockClient();
            ClientSession idle = await().ignoreExceptions() // authentication itself may exceed the timeout
                    .until(() -> authenticated(client, hasty), session -> true);

            await().until(idle::isClosed);
        }
    }

    /** Returns a MINA client with its default configuration. */
    private SshClient stockClient() {
        SshClient client = SshClient.setUpDefaultClient();
        client.setServerKeyVerifier((session, address, key) -> true);
        client.setKeyIdentityProvider(KeyIdentityProvider.EMPTY_KEYS_PROVIDER);
        client.start();
        opened.add(() -> client.close(true));
        return client;
    }

    private ClientSession connected(SshClient client, String name) throws IOException {
        return connected(client, name, target);
    }

    private static ClientSession connected(SshClient client, String name, TransportHost host) throws IOException {
        return client.connect(name, "127.0.0.1", host.transport.port())
                .verify(TransportHost.LIMIT)
                .getSession();
    }

    private ClientSession authenticated(SshClient client, String name, Identity identity) throws IOException {
        return authenticated(connected(client, name), identity);
    }

    private ClientSession authenticated(SshClient client, TransportHost host) throws IOException {
        return authenticated(connected(client, honest.id().value(), host), honest.identity);
    }

    private static ClientSession authenticated(ClientSession session, Identity identity) throws IOException {
        session.addPublicKeyIdentity(pair(identity));
        session.auth().verify(TransportHost.LIMIT);
        return session;
    }

    private static KeyPair pair(Identity identity) {
        return new KeyPair(identity.certificate().getPublicKey(), identity.privateKey());
    }
}
