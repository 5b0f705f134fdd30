package org.bowline.driver.kubernetes.check;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.time.Duration;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.naming.Context;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.DirContext;
import javax.naming.directory.InitialDirContext;
import org.bowline.base.thread.Backoff;
import org.bowline.driver.kubernetes.client.HostPrograms;
import org.bowline.driver.kubernetes.network.Lan;
import org.bowline.driver.kubernetes.network.PodNetwork;
import org.bowline.driver.kubernetes.network.TcpProbe;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Probes the real network from this node's CoreDNS pod. Not thread-safe. */
final class PodProbes implements Probes {
    private static final Logger LOG = LoggerFactory.getLogger(PodProbes.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(2); // allows for one lost packet
    private static final Duration ARP_PROBE = Duration.ofSeconds(4); // the kernel sends three requests in that time
    private static final String BROADCAST = "ff:ff:ff:ff:ff:ff";

    private final Backoff arpProbes = new Backoff(System::nanoTime, ARP_PROBE, ARP_PROBE);
    private Optional<LocalContainer> pod = Optional.empty();
    private Optional<String> otherOwner = Optional.empty();

    @Override
    public boolean findPod() throws IOException {
        if (pod.filter(LocalContainer::isRunning).isEmpty()) {
            pod = LocalContainer.find("coredns");
        }
        return pod.isPresent();
    }

    @Override
    public Optional<String> resolve(String name, InetSocketAddress server) throws IOException {
        return pod.orElseThrow().call(() -> query(name, server));
    }

    @SuppressWarnings({"JdkObsolete", "BanJNDI"}) // JNDI needs a Hashtable, and its DNS provider returns only text
    private static Optional<String> query(String name, InetSocketAddress server) throws NamingException {
        Thread.currentThread().setContextClassLoader(ClassLoader.getPlatformClassLoader());
        DirContext dns = new InitialDirContext(new Hashtable<>(Map.of(
                Context.INITIAL_CONTEXT_FACTORY,
                "com.sun.jndi.dns.DnsContextFactory",
                Context.PROVIDER_URL,
                "dns://" + server.getHostString() + ":" + server.getPort(),
                "com.sun.jndi.dns.timeout.retries",
                "2"))); // after one second, and after two more
        try {
            Attribute addresses = dns.getAttributes(name, new String[] {"A"}).get("A");
            return addresses == null
                    ? Optional.empty()
                    : Optional.of(addresses.get().toString());
        } catch (NamingException e) {
            LOG.debug("{} does not resolve {}: {}", server, name, e.toString());
            return Optional.empty();
        } finally {
            dns.close();
        }
    }

    @Override
    public List<Boolean> connect(List<InetSocketAddress> targets, boolean viaLan) throws IOException {
        int dscp = viaLan ? PodNetwork.VIA_LAN_DSCP : 0;
        return pod.orElseThrow().call(() -> TcpProbe.connect(targets, TIMEOUT, dscp)).stream()
                .map(result -> result == TcpProbe.Result.CONNECTED)
                .toList();
    }

    @Override
    public Firewall firewall() throws IOException {
        return Firewall.ofHost();
    }

    @Override
    public boolean isConnected(String address) throws IOException {
        String device = Lan.devicesFor(List.of(address)).get(address);
        NetworkInterface card = device == null ? null : NetworkInterface.getByName(device);
        return card != null && card.isUp(); // which includes the carrier
    }

    /**
     * Returns the result of the previous ARP probe, and starts the next. The kernel never asks for one of its own
     * addresses, but it does verify a neighbour entry in the state "probe", and records who answers.
     */
    @Override
    public Optional<String> otherOwner(String address) throws IOException {
        Optional<Lan> lan = Lan.of(address);
        if (lan.isEmpty()) {
            otherOwner = Optional.empty();
        } else if (arpProbes.isDue()) {
            otherOwner = Lan.neighbour(address).filter(mac -> !mac.equals(BROADCAST));
            HostPrograms.run(
                    "ip",
                    "neighbour",
                    "replace",
                    address,
                    "dev",
                    lan.get().device(),
                    "lladdr",
                    BROADCAST,
                    "nud",
                    "probe");
            arpProbes.pauseFor(ARP_PROBE);
        }
        return otherOwner;
    }
}
