package org.bowline.driver.kubernetes.check;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.driver.kubernetes.check.CheckTargets.Endpoint;
import org.bowline.driver.kubernetes.check.CheckTargets.PublishedPort;
import org.bowline.driver.kubernetes.check.CheckTargets.PublishedService;
import org.bowline.driver.kubernetes.check.Finding.Owner;
import org.bowline.driver.kubernetes.model.CheckReport;
import org.bowline.driver.kubernetes.model.CheckReport.Check;
import org.bowline.driver.kubernetes.model.CheckReport.State;
import org.bowline.driver.kubernetes.model.ClusterHosts;
import org.bowline.driver.kubernetes.model.NodeSpec;

/**
 * Runs each check once, and finds the cause of a failure by trying the direct path. Single use.
 *
 * @param targets empty if no control-plane node has provided them recently
 * @param suspect matches the Services, by {@code namespace/name}, that get several connections instead of one
 */
record CheckRound(ClusterHosts hosts, Optional<CheckTargets> targets, Probes probes, Predicate<String> suspect) {
    /** kube-proxy sends each connection to a random endpoint. These find one bad endpoint in three with 96 %. */
    private static final int THOROUGH = 8;

    private static final String API_NAME = "kubernetes.default.svc.cluster.local";
    private static final int DNS_PORT = 53;
    private static final int MAX_NEIGHBOURS = 4; // in a large cluster, each node is still checked by several others

    /** Returns the findings in the order of the checks. Without a working DNS, the other paths are not tried. */
    Map<Check, Finding> run() throws IOException {
        Map<Check, Finding> findings = new EnumMap<>(Check.class);
        Finding dns = checkDns();
        findings.put(Check.DNS, dns);
        if (!dns.hasFailed()) {
            findings.put(Check.POD_NETWORK, targets.isEmpty() ? Finding.UNKNOWN : checkPods(targets.get()));
            findings.put(Check.API_SERVICE, checkApi());
            findings.put(Check.VIRTUAL_IP, checkVirtualIp());
            findings.put(Check.PUBLISHED_PORTS, targets.isEmpty() ? Finding.UNKNOWN : checkServices(targets.get()));
        }
        return findings;
    }

    /** The query leaves the pod and returns to it, so it also checks the path between pods on one node. */
    private Finding checkDns() throws IOException {
        String logs = "If it does not recover, run: bowline kubectl describe pods --namespace kube-system";
        if (!probes.findPod()) {
            return Finding.failed(Owner.NODE, "CoreDNS is not running on " + host(), logs);
        }
        Optional<String> expected = Optional.of(spec().config().apiAddress());
        if (probes.resolve(API_NAME, at(spec().config().dnsAddress(), DNS_PORT)).equals(expected)) {
            return Finding.PASSED;
        }
        boolean ready = targets.map(
                        known -> known.dnsPods().containsKey(spec().self().name()))
                .orElse(true);
        return ready && probes.resolve(API_NAME, at("127.0.0.1", DNS_PORT)).equals(expected)
                ? serviceFailure("Pods on " + host() + " cannot reach the DNS Service")
                : Finding.failed(Owner.NODE, "CoreDNS is not ready on " + host(), logs);
    }

    private Finding checkPods(CheckTargets known) throws IOException {
        List<Peer> others = neighbours().stream()
                .filter(node -> known.dnsPods().containsKey(node.name()))
                .toList();
        if (others.isEmpty()) {
            return Finding.SKIPPED;
        }
        List<InetSocketAddress> pods = others.stream()
                .map(node -> at(Objects.requireNonNull(known.dnsPods().get(node.name())), DNS_PORT))
                .toList();
        List<Boolean> reached = probes.connect(pods, false);
        int failed = reached.indexOf(false);
        if (failed < 0) {
            return Finding.PASSED;
        }
        String problem = "Pods on " + host() + " cannot reach pods on " + hosts.hostName(others.get(failed));
        return networkFailure(problem, !reached.contains(true));
    }

    /** Returns the next nodes whose own pods work. A broken node reports its problem itself. */
    private List<Peer> neighbours() {
        Comparator<Peer> ring = Comparator.comparing(
                        (Peer node) -> node.number() < spec().self().number())
                .thenComparingInt(Peer::number);
        return spec().nodes().stream()
                .filter(node -> !node.equals(spec().self()) && !spec().isLeaving(node))
                .sorted(ring)
                .filter(node -> hosts.reports().checksOf(node).state(Check.DNS) == State.PASSED)
                .limit(MAX_NEIGHBOURS)
                .toList();
    }

    /** Tries each server first, because the Service would lead to a blocked one only by chance. */
    private Finding checkApi() throws IOException {
        List<Peer> servers = hosts.reports().running(spec(), "kube-apiserver");
        List<InetSocketAddress> direct = servers.stream()
                .map(node -> at(node.address(), NodeSpec.API_PORT))
                .toList();
        List<Boolean> reached = probes.connect(direct, false);
        int failed = reached.indexOf(false);
        String problem = "Pods on " + host() + " cannot reach ";
        if (failed >= 0) {
            boolean ownFault = !reached.contains(true) || servers.get(failed).equals(spec().self());
            return networkFailure(problem + "the API server on " + hosts.hostName(servers.get(failed)), ownFault);
        }
        InetSocketAddress service = at(spec().config().apiAddress(), 443);
        // The Service keeps the address of an API server that is down for a while, and that node reports why.
        boolean passed = servers.size() < spec().controlPlane().size()
                ? probes.connect(Collections.nCopies(THOROUGH, service), false).contains(true)
                : allConnect("default/kubernetes", List.of(service), false);
        return passed ? Finding.PASSED : serviceFailure(problem + "the Kubernetes API through its Service");
    }

    private Finding checkVirtualIp() throws IOException {
        if (!hosts.reports().virtualIpHolders(spec()).contains(spec().self())) {
            return Finding.SKIPPED;
        }
        for (String address : spec().config().addressPool()) {
            if (!probes.isConnected(address)) {
                return Finding.failed(
                        Owner.OTHER,
                        "%s has no working interface in the network of %s, which is in the address pool"
                                .formatted(host(), address),
                        "Connect " + host()
                                + " to that network, or change the address pool in the cluster's settings.");
            }
        }
        String address = spec().config().virtualIp().orElseThrow();
        return probes.otherOwner(address)
                .map(mac -> Finding.failed(
                        Owner.OTHER,
                        "Another machine, with the MAC address %s, uses the virtual IP %s".formatted(mac, address),
                        "Give that machine another address, or change the virtual IP in the cluster's settings."))
                .orElse(Finding.PASSED);
    }

    private Finding checkServices(CheckTargets known) throws IOException {
        List<Finding> failures = new ArrayList<>();
        for (PublishedService service : known.services()) {
            Finding finding = checkService(service);
            if (finding.failsNode()) {
                return finding;
            }
            if (finding.hasFailed()) {
                failures.add(finding);
            }
            if (failures.size() > CheckReport.MAX_SERVICES) { // each can take several timeouts
                break;
            }
        }
        if (failures.isEmpty()) {
            return known.services().isEmpty() ? Finding.SKIPPED : Finding.PASSED;
        }
        return Finding.ofServices(failures);
    }

    /** Checks the first port on which the pods listen, because charts often publish a port that is not in use. */
    private Finding checkService(PublishedService service) throws IOException {
        if (service.ports().isEmpty()) {
            return Finding.failed(
                            Owner.OTHER,
                            "The Service " + service.name() + " names a target port that none of its pods has",
                            "Check the names of the ports in the application's values.")
                    .of(service.name());
        }
        List<Endpoint> silent = new ArrayList<>();
        for (PublishedPort port : service.ports()) {
            boolean local = allConnect(service.name(), localEntrances(service, port), false);
            Optional<InetSocketAddress> remote = remoteEntrance(service, port);
            if (local && allConnect(service.name(), remote.stream().toList(), true)) {
                return Finding.PASSED;
            }
            List<InetSocketAddress> pods = port.endpoints().stream()
                    .map(endpoint -> at(endpoint.address(), endpoint.port()))
                    .toList();
            int failed = probes.connect(pods, false).indexOf(false);
            if (failed < 0) {
                Finding finding = local ? unreachable(service, remote.orElseThrow()) : notForwarded(service, port);
                return finding.of(service.name());
            }
            silent.add(port.endpoints().get(failed));
        }
        Endpoint first = silent.get(0);
        return Finding.failed(
                        Owner.OTHER,
                        "The Service %s leads to the pod %s, which is Ready but accepts no connections on port %d"
                                .formatted(service.name(), first.pod(), first.port()),
                        "Check the pod's log, and the port in the application's values.")
                .of(service.name());
    }

    private Finding notForwarded(PublishedService service, PublishedPort port) throws IOException {
        if (port.endpoints().size() < CheckTargets.MAX_ENDPOINTS) {
            return serviceFailure(host() + " does not forward connections to the Service " + service.name());
        }
        return Finding.failed( // a pod that has not been tried may be the cause
                Owner.OTHER,
                "Some connections to the Service " + service.name() + " fail",
                "Check its pods, and the log of kube-proxy on " + host() + ".");
    }

    private static Finding unreachable(PublishedService service, InetSocketAddress target) {
        return Finding.failed(
                Owner.OTHER,
                "The Service %s cannot be reached from the network at %s:%d"
                        .formatted(service.name(), target.getHostString(), target.getPort()),
                "Check the firewall of the host that has this address, and that no other machine uses it.");
    }

    /** Returns the addresses of a port that this node's kube-proxy serves. */
    private List<InetSocketAddress> localEntrances(PublishedService service, PublishedPort port) {
        List<InetSocketAddress> entrances = new ArrayList<>();
        Optional<String> virtualIp = spec().config().virtualIp();
        if (port.port() != 0 && !service.address().isEmpty()) {
            entrances.add(at(service.address(), port.port()));
        } else if (port.port() != 0
                && !spec().isLeaving(spec().self())
                && (virtualIp.isPresent() || !service.local())) {
            entrances.add(at(virtualIp.orElse(spec().self().address()), port.port()));
        }
        if (port.nodePort() != 0) {
            entrances.add(at(spec().self().address(), port.nodePort()));
        }
        return entrances;
    }

    /**
     * Returns an address at which another node serves the port to users. A Service for local traffic has none: a node
     * without a pod drops the packets that it would forward, and a node with one could get its own packets back.
     */
    private Optional<InetSocketAddress> remoteEntrance(PublishedService service, PublishedPort port) {
        if (service.local()) {
            return Optional.empty();
        }
        List<Peer> holders = hosts.reports().virtualIpHolders(spec());
        boolean atVirtualIp = port.port() != 0 && service.address().isEmpty();
        if (atVirtualIp && !holders.isEmpty() && !holders.contains(spec().self())) {
            return spec().config().virtualIp().map(address -> at(address, port.port()));
        }
        return port.nodePort() == 0
                ? Optional.empty()
                : neighbours().stream().findFirst().map(node -> at(node.address(), port.nodePort()));
    }

    private boolean allConnect(String service, List<InetSocketAddress> addresses, boolean viaLan) throws IOException {
        int attempts = suspect.test(service) ? THOROUGH : 1;
        for (InetSocketAddress address : addresses) {
            if (probes.connect(Collections.nCopies(attempts, address), viaLan).contains(false)) {
                return false;
            }
        }
        return true;
    }

    /** Explains a Service that fails although its endpoints respond. */
    private Finding serviceFailure(String problem) throws IOException {
        Firewall firewall = probes.firewall();
        String suspicion = firewall.suspicion();
        String fix = suspicion.isEmpty()
                ? "Bowline restarts kube-proxy. If that does not help, read its log: cluster:logs --component kube-proxy "
                        + host()
                : "Allow all traffic from and to " + spec().config().pods() + " in the firewall of " + host() + ".";
        return Finding.failed(Owner.PROXY, problem + suspicion, fix);
    }

    /** @param ownFault false if other nodes can be reached, because one broken node must not fail its neighbours */
    private Finding networkFailure(String problem, boolean ownFault) throws IOException {
        return Finding.failed(
                ownFault ? Owner.NODE : Owner.OTHER,
                problem + probes.firewall().suspicion(),
                "Allow all traffic from and to " + spec().config().pods()
                        + " in the hosts' firewalls, and in the switch or hypervisor between them.");
    }

    private NodeSpec spec() {
        return hosts.spec();
    }

    private String host() {
        return hosts.hostName(spec().self());
    }

    private static InetSocketAddress at(String address, int port) {
        return new InetSocketAddress(address, port);
    }
}
