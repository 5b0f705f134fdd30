package org.bowline.group.feed;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.bowline.api.group.Member;
import org.bowline.group.state.GroupState;
import org.bowline.group.state.ImmutableSortedMap;
import org.bowline.group.state.ReplicatedState;
import org.bowline.testkit.Fuzz;
import org.bowline.testkit.ScriptedChannel;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.Test;

/** Fuzzes the input that a member can send over {@code feed/1}. */
class FeedFuzzTest {
    private static final String HELLO =
            "\1{\"v\":1,\"group\":\"aaaaaaaaaaaaaaaa\",\"generation\":1,\"link\":2,\"revision\":5}";
    private static final OutputStream GONE = new OutputStream() {
        @Override
        public void write(int b) throws IOException {
            throw new IOException("gone");
        }
    };

    private final TestIdentity follower = new TestIdentity();

    private FeedServer.Source source() {
        Member member = new Member(follower.id(), follower.key(), TestHost.linkableFacts("follower"), 2);
        ImmutableSortedMap<Member> members =
                ImmutableSortedMap.<Member>empty().put(follower.id().value(), member);
        GroupState state = new GroupState(5, "", ImmutableSortedMap.empty(), members, ImmutableSortedMap.empty());
        return new FeedServer.Source("aaaaaaaaaaaaaaaa", 1, new ReplicatedState(state, () -> {}), () -> true, Set::of);
    }

    @Test
    void anyHello() {
        FeedServer server = new FeedServer(this::source);
        Fuzz.Reader reader = frames -> {
            try {
                ByteArrayInputStream in = new ByteArrayInputStream(frames);
                server.handle(new ScriptedChannel(follower.id(), in, GONE));
            } catch (IOException e) {
                return null; // expected: the hello is refused, or the first write fails
            }
            return null;
        };
        byte[] hello = HELLO.getBytes(StandardCharsets.UTF_8);

        Fuzz.feed(json -> reader.read(Fuzz.framed(json)), hello);
        Fuzz.feed(reader, Fuzz.framed(hello));
    }
}
