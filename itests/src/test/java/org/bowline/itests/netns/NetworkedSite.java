package org.bowline.itests.netns;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.bowline.itests.Agent;
import org.bowline.itests.AgentFiles;
import org.bowline.itests.Site;
import org.bowline.itests.TestAgents;

/** Packaged agents, each with its own address in a {@link VirtualNetwork}. */
final class NetworkedSite implements AutoCloseable {
    private final VirtualNetwork virtualNetwork = new VirtualNetwork();
    private final Site site;
    private final Map<Agent, VirtualNetwork.Host> places = new LinkedHashMap<>();

    /** @param name the name of the directory for the agents' files */
    NetworkedSite(String name) throws IOException {
        site = TestAgents.site(name);
    }

    /** Starts an agent at the address with the given host number. Does not wait for the agent to become ready. */
    Agent start(String name, int number) throws IOException {
        VirtualNetwork.Host host = virtualNetwork.host(number);
        AgentFiles files =
                new AgentFiles(name, host.ip(), 5080, 5082, "", AgentFiles.secret(), "").with("bind: 0.0.0.0");
        Agent agent = site.add(files).inside(host.command());
        places.put(agent, host);
        return agent.start();
    }

    void awaitReady() throws IOException {
        for (Agent agent : agents()) {
            agent.awaitReady();
        }
    }

    List<Agent> agents() {
        return site.agents();
    }

    VirtualNetwork.Host host(Agent agent) {
        return Objects.requireNonNull(places.get(agent), agent.name());
    }

    List<VirtualNetwork.Host> hosts(Agent... agents) {
        return Stream.of(agents).map(this::host).toList();
    }

    void heal() throws IOException {
        virtualNetwork.heal();
    }

    /** Stops all agents, then removes the network. */
    @Override
    public void close() throws IOException {
        for (Agent agent : agents()) {
            if (agent.alive()) {
                agent.kill();
            }
        }
        virtualNetwork.close();
    }
}
