package org.bowline.peers;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.IpLiteral;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.Test;

class LanAnnouncementTest {
    private static final List<InetAddress> ADDRESSES = List.of(ip("198.51.100.7"), ip("2001:db8::7"));

    private static final int ID_AT = 2 + "{\"host\":\"".length();
    private final TestIdentity member = new TestIdentity();
    private final byte[] datagram = LanAnnouncement.signed(member, ADDRESSES);
    private int lookups;

    @Test
    void carriesAMembersAddresses() {
        assertThat(read(datagram)).contains(new LanAnnouncement(member.id(), ADDRESSES));
        assertThat(datagram).hasSizeLessThanOrEqualTo(LanAnnouncement.MAX_BYTES);
    }

    @Test
    void aStrangersAnnouncementIsRejected() {
        byte[] foreign = LanAnnouncement.signed(new TestIdentity(), ADDRESSES);
        byte[] impersonating = foreign.clone();
        System.arraycopy(datagram, ID_AT, impersonating, ID_AT, HostId.LENGTH);

        assertThat(read(foreign)).isEmpty();
        assertThat(read(impersonating)).isEmpty();
    }

    @Test
    void includesOnlyTheFirstAddresses() {
        byte[] many = LanAnnouncement.signed(member, Collections.nCopies(40, ip("2001:db8::7")));

        assertThat(many).hasSizeLessThanOrEqualTo(LanAnnouncement.MAX_BYTES);
        assertThat(read(many).orElseThrow().addresses()).hasSize(LanAnnouncement.MAX_ADDRESSES);
    }

    @Test
    void rejectsAddressesThatCannotBelongToAnotherHost() {
        for (String wrong : List.of("127.0.0.1", "0.0.0.0", "224.0.0.1", "169.254.1.1", "fe80::1", "::1")) {
            assertThat(read(LanAnnouncement.signed(member, List.of(ip(wrong)))))
                    .as(wrong)
                    .isEmpty();
        }
        assertThat(read(LanAnnouncement.signed(member, List.of()))).isEmpty();
    }

    @Test
    void rejectsModifiedTruncatedAndOversizedDatagrams() {
        for (int at = 0; at < datagram.length; at++) {
            byte[] changed = datagram.clone();
            changed[at] ^= 1;
            assertThat(read(changed)).as("byte %s", at).isEmpty();
            assertThat(read(Arrays.copyOf(datagram, at))).as("%s bytes", at).isEmpty();
        }
        lookups = 0;
        assertThat(read(Arrays.copyOf(datagram, LanAnnouncement.MAX_BYTES + 1))).isEmpty();
        assertThat(lookups).isZero();
    }

    @Test
    void rejectsRandomInputWithoutThrowing() {
        long seed = Long.getLong("fuzz.seed", new Random().nextLong());
        Random random = new Random(seed);
        for (int i = 0; i < 20_000; i++) {
            byte[] any = new byte[random.nextInt(LanAnnouncement.MAX_BYTES + 2)];
            random.nextBytes(any);
            int kept = random.nextInt(datagram.length);
            if (i % 2 == 0 && kept < any.length) { // start with a valid prefix
                System.arraycopy(datagram, 0, any, 0, kept);
            }
            assertThat(read(any)).as("fuzz.seed=%s, datagram %s", seed, i).isEmpty();
        }
    }

    private Optional<LanAnnouncement> read(byte[] bytes) {
        return LanAnnouncement.read(ByteBuffer.wrap(bytes), host -> {
            lookups++;
            return Optional.of(member.trusted()).filter(it -> it.id().equals(host));
        });
    }

    private static InetAddress ip(String literal) {
        return IpLiteral.parse(literal).orElseThrow();
    }
}
