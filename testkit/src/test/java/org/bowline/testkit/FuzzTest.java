package org.bowline.testkit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.bowline.base.json.Json;
import org.junit.jupiter.api.Test;

class FuzzTest {
    private static final byte[] FRAME = {0, 0, 0, 2, 'o', 'k'};
    private static final byte[] JSON = "{\"name\":\"anna\",\"age\":7}".getBytes(StandardCharsets.UTF_8);

    record Person(String name, int age) {}

    private static Object person(byte[] message) throws IOException {
        Person person = Json.read(message, Person.class);
        if (person.name() == null) {
            throw new IOException("nobody");
        }
        return person;
    }

    @Test
    void detectsAnUncheckedLengthField() {
        assertThatThrownBy(() -> Fuzz.feed(
                        message -> {
                            DataInputStream in = in(message);
                            byte[] payload = new byte[in.readInt() & 0xff_ffff];
                            in.readFully(payload);
                            return null;
                        },
                        FRAME))
                .hasMessageStartingWith("-Dfuzz.seed=")
                .hasStackTraceContaining("bytes of memory");
    }

    private static DataInputStream in(byte[] message) {
        return new DataInputStream(new ByteArrayInputStream(message));
    }

    @Test
    void detectsMissingFieldsAndUnencodableText() {
        assertThatThrownBy(() -> Fuzz.feed(
                        message -> {
                            Person one = (Person) person(message);
                            return one.name().charAt(0);
                        },
                        JSON))
                .hasMessageContaining("-Dfuzz.rounds=1 fails on");
        assertThatThrownBy(() -> Fuzz.feed(FuzzTest::person, JSON))
                .hasMessageContaining("-Dfuzz.rounds=1 fails on")
                .hasRootCauseMessage("the reader accepted an unpaired surrogate, which JSON cannot encode");
    }
}
