package org.bowline.transport.ssh;

import org.apache.sshd.common.SshConstants;
import org.apache.sshd.common.SshException;
import org.apache.sshd.common.kex.extension.KexExtensions;
import org.apache.sshd.common.util.buffer.Buffer;

/**
 * Allows only the few message types that Bowline hosts exchange; any other message closes the connection. Most SSH
 * messages trigger a reply, and replies would pile up in memory if the peer never read them. Not thread-safe.
 */
final class SshMessageFilter {
    /** A normal handshake needs at most 6 messages, not counting the key exchange. */
    private static final int MAX_BEFORE_CHANNEL = 16;

    /** The limit applies per connection. Keys are normally exchanged once per gigabyte. */
    private static final int MAX_KEY_EXCHANGES_PER_MINUTE = 60;

    private final long begun = System.nanoTime();
    private int beforeChannels;
    private int opened;
    private int keyExchanges;

    /**
     * Checks an incoming message.
     *
     * @param packet the message, starting with its message number (RFC 4250, 4.1)
     * @throws SshException if the message is not allowed or is sent too often
     */
    void check(Buffer packet) throws SshException {
        int message = packet.array()[packet.rpos()] & 0xff;
        boolean allowed;
        if (message == SshConstants.SSH_MSG_KEXINIT) {
            allowed = ++keyExchanges <= MAX_KEY_EXCHANGES_PER_MINUTE * (minutes() + 1);
        } else if (message < SshConstants.SSH_MSG_KEX_FIRST || message > SshConstants.SSH_MSG_KEX_LAST) {
            allowed = isKnown(message);
        } else {
            allowed = true; // the key exchange checks its own messages
        }
        if (!allowed) {
            throw new SshException(SshConstants.SSH2_DISCONNECT_PROTOCOL_ERROR, "unexpected message " + message);
        }
    }

    private boolean isKnown(int message) {
        return switch (message) {
            case SshConstants.SSH_MSG_IGNORE, // MINA sends one about every 1024 packets
                    SshConstants.SSH_MSG_DISCONNECT,
                    SshConstants.SSH_MSG_NEWKEYS,
                    SshConstants.SSH_MSG_CHANNEL_OPEN_CONFIRMATION,
                    SshConstants.SSH_MSG_CHANNEL_OPEN_FAILURE,
                    SshConstants.SSH_MSG_CHANNEL_WINDOW_ADJUST,
                    SshConstants.SSH_MSG_CHANNEL_DATA,
                    SshConstants.SSH_MSG_CHANNEL_EOF,
                    SshConstants.SSH_MSG_CHANNEL_CLOSE -> true;
            case SshConstants.SSH_MSG_CHANNEL_OPEN -> ++opened == 1;
            case SshConstants.SSH_MSG_UNIMPLEMENTED,
                    SshConstants.SSH_MSG_DEBUG,
                    SshConstants.SSH_MSG_SERVICE_REQUEST,
                    SshConstants.SSH_MSG_SERVICE_ACCEPT,
                    KexExtensions.SSH_MSG_EXT_INFO,
                    SshConstants.SSH_MSG_USERAUTH_REQUEST,
                    SshConstants.SSH_MSG_USERAUTH_FAILURE,
                    SshConstants.SSH_MSG_USERAUTH_SUCCESS,
                    SshConstants.SSH_MSG_USERAUTH_BANNER,
                    SshConstants.SSH_MSG_USERAUTH_PK_OK -> ++beforeChannels <= MAX_BEFORE_CHANNEL;
            default -> false;
        };
    }

    private int minutes() {
        return (int) ((System.nanoTime() - begun) / 60_000_000_000L);
    }
}
