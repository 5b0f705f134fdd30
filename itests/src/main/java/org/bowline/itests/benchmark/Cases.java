package org.bowline.itests.benchmark;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.bowline.itests.ExternalProgram;

/** Runs benchmark cases on one group. Each run verifies the content on every host and then removes it. */
final class Cases {
    private static final double MB = 1e6; // bytes

    private final MeasuredGroup group;
    private final Path folder;
    private final Path random;
    private final PlainTools plain;

    /** @param folder the directory for generated files */
    Cases(MeasuredGroup group, Path folder) {
        this.group = group;
        this.folder = folder;
        random = folder.resolve("payload");
        plain = new PlainTools(folder);
    }

    /** Warms up the JIT compiler on the transfer code, if the options request it. */
    void warmUp(Options options) throws IOException {
        if (options.bytes("warm-up") > 0) {
            distribute(Payload.random(random, options.bytes("warm-up")), 0);
            group.clear();
        }
    }

    Figures run(Options options) throws IOException {
        if (options.name().equals("files")) {
            return files(options);
        }
        if (options.name().equals("pulls")) {
            return new Pulls(group, folder).run(options.bytes("size"));
        }
        if (options.name().equals("chunks")) {
            return new LargeStore(group, folder).start((int) options.number("count"));
        }
        if (options.name().equals("catalog")) {
            return new LargeStore(group, folder).list((int) options.number("count"));
        }
        Optional<Path> file = options.file("file");
        Payload payload = file.isPresent() ? Payload.of(file.get()) : Payload.random(random, options.bytes("size"));
        group.shape(options);
        Figures figures = switch (options.name()) {
            case "fanout", "cpu" -> fanout(options, payload);
            case "slow" -> slow(options, payload);
            case "kill" -> kill(options, payload);
            case "join" -> join(options, payload);
            case "update" -> update(options, payload);
            case "resume" -> resume(payload);
            case "presence" -> presence(payload);
            default -> throw new IllegalArgumentException("unknown case " + options.name());
        };
        group.unshape(); // lets a lagging host catch up faster
        group.check(payload);
        group.clear();
        return figures.remark("digests right");
    }

    private Figures distribute(Payload payload, double mbits) throws IOException {
        try (Transfer transfer = new Transfer(group, group.nodes(), payload)) {
            return transfer.finish(mbits);
        }
    }

    private Figures fanout(Options options, Payload payload) throws IOException {
        double mbits = options.number("rate");
        Figures figures = distribute(payload, mbits);
        PlainTools.Copy copy = plain.chain(group.nodes(), payload);
        figures.put("socat seconds", copy.seconds());
        if (mbits > 0) {
            figures.put("socat x", copy.seconds() / payload.secondsAt(mbits));
        }
        double hash = plain.sha256(group.leader(), payload);
        figures.put("socat CPU s, all", copy.cpuSeconds()).put("one SHA-256, CPU s", hash);
        if (options.name().equals("cpu")) {
            double cpu = figures.get("leader CPU s") + figures.get("follower CPU s");
            figures.put("CPU/reference", cpu / (1.5 * copy.cpuSeconds() + 3 * hash))
                    .put("seconds/socat", figures.get("seconds") / copy.seconds());
        }
        return figures;
    }

    private Figures files(Options options) throws IOException {
        SmallFiles files = SmallFiles.random(folder, (int) options.number("count"));
        group.shape(options);
        Figures figures;
        try (Transfer transfer = new Transfer(group, files)) {
            figures = transfer.finish(options.number("rate"));
            figures.put("shown Synced", transfer.awaitSynced());
        }
        group.unshape();
        Path copy = folder.resolve("download");
        for (Node node : group.nodes()) {
            node.download(files.files(), copy);
            files.check(copy);
            ExternalProgram.run("rm", "-r", copy.toString());
        }
        figures.put("rsync --fsync seconds", plain.rsync(files, group.nodes().size()));
        group.leader().agent().rest().delete("/content?folder=" + SmallFiles.NAME);
        group.clear();
        return figures.remark("digests right");
    }

    private Figures slow(Options options, Payload payload) throws IOException {
        Node slow = group.followers().get(options.which());
        MeasuredGroup.shape(slow, options, options.number("rate") / 10);
        try (Transfer transfer = new Transfer(group, without(slow), payload)) {
            return finish(transfer, options, slow, payload);
        }
    }

    private Figures kill(Options options, Payload payload) throws IOException {
        Node killed = group.followers().get(options.which());
        Figures figures;
        try (Transfer transfer = new Transfer(group, without(killed), payload)) {
            transfer.awaitHalf(List.of(killed));
            killed.agent().kill();
            figures = finish(transfer, options, killed, payload);
        }
        killed.agent().start().awaitReady();
        return figures;
    }

    /**
     * The late-joining host is kept running throughout, because starting a JVM would take CPU time away from the other
     * hosts.
     */
    private Figures join(Options options, Payload payload) throws IOException {
        Node late = group.followers().get(options.which());
        List<Node> others = without(late);
        late.link().connect(false);
        group.awaitUnreachable(late);
        try (Transfer transfer = new Transfer(group, others, payload)) {
            transfer.awaitHalf(others.subList(1, others.size()));
            late.link().connect(true);
            return finish(transfer, options, late, payload);
        }
    }

    /** Also reports how far the affected follower had progressed when the other hosts finished. */
    private static Figures finish(Transfer transfer, Options options, Node one, Payload payload) throws IOException {
        return transfer.finish(options.number("rate"))
                .put("that one received/size", (double) transfer.received(one) / payload.size());
    }

    private List<Node> without(Node one) {
        return group.nodes().stream().filter(node -> !node.equals(one)).toList();
    }

    private Figures update(Options options, Payload next) throws IOException {
        Payload old = Payload.of(options.file("old").orElseThrow());
        distribute(old, 0);
        group.check(old);
        Figures figures;
        try (Transfer transfer = new Transfer(group, group.nodes(), next)) {
            figures = transfer.finish(options.number("rate"))
                    .put("received MB", transfer.received(group.followers().get(0)) / MB);
        }
        return figures.put("rsync -z MB", plain.rsync(old, next) / MB).put("size MB", next.size() / MB);
    }

    private Figures presence(Payload payload) throws IOException {
        Figures figures = new Figures();
        ControlTraffic traffic = ControlTraffic.atRest(group.followers(), figures);
        try (Transfer transfer = new Transfer(group, group.nodes(), payload)) {
            double seconds = transfer.awaitHeld(group.nodes());
            traffic.putSinceRest(figures);
            return figures.put("seconds", seconds).remark(transfer.status());
        }
    }

    private Figures resume(Payload payload) throws IOException {
        Node receiver = group.followers().get(0);
        try (Transfer transfer = new Transfer(group, without(receiver), payload)) {
            transfer.awaitHalf(List.of(receiver));
            receiver.agent().kill();
            double first = transfer.received(receiver);
            receiver.agent().start();
            double seconds = transfer.awaitHeld(group.nodes());
            double all = transfer.received(receiver);
            receiver.agent().awaitReady();
            return new Figures()
                    .put("seconds", seconds)
                    .put("before the kill/size", first / payload.size())
                    .put("received/size", all / payload.size())
                    .remark(transfer.status());
        }
    }
}
