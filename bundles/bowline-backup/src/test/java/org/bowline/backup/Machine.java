package org.bowline.backup;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.bowline.api.group.Member;
import org.bowline.api.identity.BackupPart;
import org.bowline.api.identity.BackupPart.Kind;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Channel;
import org.bowline.testkit.LoopbackNetwork;
import org.bowline.testkit.LoopbackPeers;
import org.bowline.testkit.MemoryAudit;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.MemoryTrust;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;

/** An unlinked host that runs the backup module. */
final class Machine implements Closeable {
    /** A part that excludes subdirectories, unless it is a content part. */
    record Part(String directory, Kind kind) implements BackupPart {
        @Override
        public boolean includes(String path) {
            return kind == Kind.CONTENT ? !path.startsWith("tmp/") : !path.contains("/") && !path.equals("renew");
        }

        @Override
        public boolean isNamedByDigest(String path) {
            return path.startsWith("chunks/");
        }

        @Override
        public void prepareRestore(Path files, HostId host) throws IOException {
            if (directory.equals("identity") && !Files.exists(files.resolve("host.key"))) {
                throw new IOException("host.key is missing");
            }
        }
    }

    static final Part IDENTITY = new Part("identity", Kind.HOST);
    static final Part STORE = new Part("store", Kind.CONTENT);

    final Path base;
    final TestIdentity identity = new TestIdentity();
    final MemoryAudit audit = new MemoryAudit(identity.id());
    final AtomicInteger restarts = new AtomicInteger();
    final LoopbackPeers peers;
    final Callable<Backups> module;
    final TestHost host;
    final MemoryGroup group;
    Backups backups;

    Machine(String name, Path folder, LoopbackNetwork network, MemoryGroup.World world) throws Exception {
        base = folder.resolve(name);
        Endpoint at = network.reserve();
        host = TestHost.linkable(name, Files.createDirectories(base.resolve("data")), at);
        MemoryTrust trust = new MemoryTrust(identity.trusted(at));
        peers = new LoopbackPeers(network.join(at, identity, trust), trust);
        peers.host(new ProtocolHandler() {
            @Override
            public String protocol() {
                return "pair/1";
            }

            @Override
            public void handle(Channel channel) throws IOException {
                channel.input().read();
            }
        });
        group = new MemoryGroup(world, new Member(identity.id(), identity.key(), host.facts(), 0));
        module = () -> new Backups(host, group, peers, audit, Optional.of(restarts::incrementAndGet));
        start(IDENTITY, new Part("ui", Kind.HOST), STORE);
    }

    void start(BackupPart... parts) throws Exception {
        backups = module.call();
        Stream.of(parts).forEach(backups.parts::add);
    }

    SiteRestoreLog restores() throws IOException {
        return new SiteRestoreLog(host, identity);
    }

    void write(String path, String text) throws IOException {
        Files.createDirectories(base.resolve(path).getParent());
        Files.writeString(base.resolve(path), text);
    }

    @Override
    public void close() throws IOException {
        peers.close();
    }
}
