package org.bowline.api.identity;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Parses IPv4 and IPv6 addresses without ever resolving a host name. A DNS lookup would let anyone who controls DNS
 * redirect connections, and at a site without a name server it would block until it timed out.
 * {@link InetAddress#getByName} cannot be used on its own, because it performs a lookup for any text that it cannot
 * parse.
 */
public final class IpLiteral {
    private static final String OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern V4 = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");
    private static final Pattern V6 = Pattern.compile("[0-9A-Fa-f]*:[0-9A-Fa-f:.]*");

    private IpLiteral() {}

    /** Parses an IP address. Returns empty for a host name, an address with a zone, or any other text. */
    public static Optional<InetAddress> parse(String text) {
        if (!V4.matcher(text).matches() && !V6.matcher(text).matches()) {
            return Optional.empty();
        }
        try {
            return Optional.of(InetAddress.getByName(text));
        } catch (UnknownHostException e) {
            return Optional.empty(); // contains colons, but is not a valid IPv6 address
        }
    }

    /**
     * Formats an address so that {@link #parse} accepts it. The zone is omitted because it is only meaningful locally.
     */
    public static String of(InetAddress address) {
        String text = address.getHostAddress();
        int zone = text.indexOf('%');
        return zone < 0 ? text : text.substring(0, zone);
    }

    /** Returns whether the address is a unicast address, as opposed to a wildcard, multicast or broadcast address. */
    public static boolean isUnicast(InetAddress address) {
        return !address.isAnyLocalAddress()
                && !address.isMulticastAddress()
                && !address.getHostAddress().equals("255.255.255.255");
    }
}
