package org.bowline.base.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReleaseJsonTest {
    /** Uses the same field types as a release manifest. */
    record Sample(List<Long> a, boolean b, String c) {}

    private static Sample read(String json) throws ReleaseFormatException {
        return ReleaseJson.read(json.getBytes(StandardCharsets.UTF_8), Sample.class);
    }

    @Test
    void parsesTheTypesUsedInReleases() throws Exception {
        assertThat(read(" {\"a\" : [1, 2],\n\"b\":true,\"other\":{},\"c\":\"x\\\"\\\\\\/\\n\\u00e9é\"} "))
                .isEqualTo(new Sample(List.of(1L, 2L), true, "x\"\\/\n\u00e9é"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{",
                "null",
                "[]",
                "{\"a\":[],\"b\":true}",
                "{\"a\":[],\"b\":true,\"c\":null}",
                "{\"a\":[],\"b\":true,\"c\":\"\",}",
                "{\"a\":[] \"b\":true,\"c\":\"\"}",
                "{\"a\":[],\"b\":true,\"c\":\"\",\"c\":\"\"}",
                "{\"a\":[1,],\"b\":true,\"c\":\"\"}",
                "{\"a\":[,1],\"b\":true,\"c\":\"\"}",
                "{\"a\":[01],\"b\":true,\"c\":\"\"}",
                "{\"a\":[1.5],\"b\":true,\"c\":\"\"}",
                "{\"a\":[123456789012345678901],\"b\":true,\"c\":\"\"}",
                "{\"a\":[\"1\"],\"b\":true,\"c\":\"\"}",
                "{\"a\":[],\"b\":tru,\"c\":\"\"}",
                "{\"a\":[],\"b\":1,\"c\":\"\"}",
                "{\"a\":[],\"b\":true,\"c\":\"x",
                "{\"a\":[],\"b\":true,\"c\":\"\\x\"}",
                "{\"a\":[],\"b\":true,\"c\":\"\\u12g4\"}",
                "{\"a\":[],\"b\":true,\"c\":\"a\nb\"}",
                "{\"a\":[],\"b\":true,\"c\":\"\"} {}",
                "{\"a\":[],\"b\":true,\"c\":\"\"}x",
                "{\"a\":[],\"b\":true,\"c\":\"\",\"d\":[[[[[[[[[[[[[[[[[[]]]]]]]]]]]]]]]]]]}"
            })
    void rejectsMalformedOrAmbiguousJson(String json) {
        assertThatThrownBy(() -> read(json)).isInstanceOf(ReleaseFormatException.class);
    }

    @Test
    void rejectsInvalidUtf8() {
        assertThatThrownBy(() -> ReleaseJson.read(new byte[] {'"', (byte) 0xff, '"'}, String.class))
                .isInstanceOf(ReleaseFormatException.class);
    }

    @Test
    void specialCharactersSurviveARoundTrip() throws Exception {
        Sample sample = new Sample(List.of(), false, "\"\\\n\u0001 é");

        assertThat(ReleaseJson.read(ReleaseJson.write(sample), Sample.class)).isEqualTo(sample);
    }
}
