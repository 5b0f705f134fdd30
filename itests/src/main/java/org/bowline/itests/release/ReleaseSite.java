package org.bowline.itests.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.bowline.itests.Agent;
import org.bowline.itests.AgentFiles;
import org.bowline.itests.RandomFile;
import org.bowline.itests.Site;
import tools.jackson.databind.JsonNode;

/**
 * Packaged agents that trust one release publisher. The first agent leads the group, and the others link to it. Not
 * thread-safe.
 */
public final class ReleaseSite extends Site {
    private final Releases releases;
    private final Path files;
    private final List<Agent> group = new ArrayList<>();

    /**
     * @param home the installation directory
     * @param folder the parent of the agents' base directories
     * @param files the directory for releases and generated content
     */
    public ReleaseSite(Path home, Path folder, Path files) {
        super(home, folder);
        this.files = files;
        this.releases = new Releases(home, files.resolve("releases"));
    }

    /** Returns a builder for releases signed by the trusted publisher. */
    public Releases releases() {
        return releases;
    }

    /** Adds an agent that trusts the publisher. */
    @Override
    public Agent add(AgentFiles agent) throws IOException {
        Agent added = super.add(agent);
        releases.trust(added.base());
        if (group.isEmpty()) {
            group.add(added);
        }
        return added;
    }

    public Agent leader() {
        return group.get(0);
    }

    /** The linked agents, with the leader first. */
    public List<Agent> group() {
        return List.copyOf(group);
    }

    /** Links a ready host to the leader. */
    @Override
    public void link(Agent follower) throws IOException {
        super.link(follower);
        group.add(follower);
    }

    /** Makes a follower unlink itself, and waits until both hosts show the change. */
    public void unlink(Agent follower) throws IOException {
        unlink(follower, follower);
    }

    /** Unlinks a follower, from either side, and waits until both hosts show the change. */
    void unlink(Agent follower, Agent by) throws IOException {
        by.rest()
                .delete(
                        by == follower
                                ? "/link"
                                : "/hosts/"
                                        + row(by, follower.name()).path("id").asString());
        group.remove(follower);
        awaitHosts(leader(), group.size(), row -> true, "host removed", TIMEOUT);
        awaitHosts(follower, 1, row -> true, "alone", TIMEOUT);
    }

    /** Uploads a 1 MiB file to the leader, and waits until the given host has it in its catalog and store. */
    public void uploadReaches(Agent host, String name) throws IOException {
        leader().rest().upload(random(name, 1 << 20), name);
        awaitHeld(host, name);
    }

    /** Uploads a 1 MiB file, and waits until all hosts in the group have it and show each other as Synced. */
    public void uploadReachesAll(String name) throws IOException {
        leader().rest().upload(random(name, 1 << 20), name);
        for (Agent agent : group) {
            awaitHeld(agent, name);
            awaitSynced(agent);
        }
    }

    private static void awaitHeld(Agent agent, String name) throws IOException {
        await(name + " on " + agent.name(), TIMEOUT, () -> {
            JsonNode items = agent.rest().get("/content").path("items");
            return items.findValuesAsString("name").contains(name) && synced(row(agent, agent.name()));
        });
    }

    /** Waits until the agent shows every host in the group as Synced. */
    public void awaitSynced(Agent agent) throws IOException {
        awaitHosts(agent, group.size(), Site::synced, "Synced hosts", TIMEOUT);
    }

    /**
     * Checks which version of an OSGi bundle runs on the hosts of the group.
     *
     * @param version the version that all hosts must run; empty if no host should be running the OSGi bundle
     * @return the mismatches; empty if there are none
     */
    public String versionMismatch(String bundle, String version) throws IOException {
        StringBuilder wrong = new StringBuilder();
        for (Agent agent : group) {
            List<String> found = Rollouts.versions(agent, bundle);
            if (!found.equals(version.isEmpty() ? List.of() : List.of(version))) {
                wrong.append(bundle + " is " + found + " on " + agent.name() + "; ");
            }
        }
        return wrong.toString();
    }

    /** Waits until an agent runs exactly this version of an OSGi bundle. */
    public static void awaitVersion(Agent agent, String bundle, String version, Duration limit) throws IOException {
        await(
                bundle + " " + version + " on " + agent.name(),
                limit,
                () -> Rollouts.versions(agent, bundle).equals(List.of(version)));
    }

    /** Writes a file of the given size that shares no chunks with other files. */
    public Path random(String name, int size) throws IOException {
        Path file = Files.createDirectories(files).resolve(name);
        return RandomFile.write(file, size, new Random(name.hashCode()));
    }
}
