package org.bowline.api.identity;

/**
 * The address at which a host accepts connections for one transport.
 *
 * @param transport the transport name, such as {@code tls}
 * @param ip an IP address; host names are not allowed and are never resolved
 * @param port the port, from 1 to 65535
 */
public record Endpoint(String transport, String ip, int port) {
    public Endpoint {
        if (transport.isBlank()) {
            throw new IllegalArgumentException("the endpoint's transport must not be blank");
        }
        if (IpLiteral.parse(ip).isEmpty()) {
            throw new IllegalArgumentException("invalid endpoint address " + ip + ", expected an IP address");
        }
        if (port < 1 || port > 65535) {
            throw new IllegalArgumentException("invalid port " + port + ", expected 1 to 65535");
        }
    }

    @Override
    public String toString() {
        return transport + "://" + (ip.indexOf(':') >= 0 ? "[" + ip + "]" : ip) + ":" + port;
    }
}
