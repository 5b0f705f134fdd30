package org.bowline.shell.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.bowline.base.shell.ShellFrame;
import org.junit.jupiter.api.Test;

class ClientHelloTest {
    @Test
    void missingOrInvalidFieldsGetDefaults() throws IOException {
        ClientHello hello = of("{\"term\": \"../x\", \"columns\": -1, \"rows\": 70000, \"more\": 1}");

        assertThat(hello.term()).isEqualTo("dumb");
        assertThat(hello.columns()).isEqualTo(80);
        assertThat(hello.rows()).isEqualTo(24);
        assertThat(hello.interactive()).isTrue();
        assertThat(hello.colours()).isFalse();
    }

    @Test
    void anInvalidWorkingDirectoryFallsBackToTheRoot() throws IOException {
        assertThat(of("{\"cwd\": \"/home/a\\u0000b\"}").directory()).hasToString("/");
    }

    @Test
    void coloursAreUsedInATerminalUnlessNoColorIsSet() throws IOException {
        String terminal = "{\"term\": \"xterm\", \"output\": true";

        assertThat(of(terminal + "}").colours()).isTrue();
        assertThat(of(terminal + ", \"env\": {\"NO_COLOR\": \"1\"}}").colours()).isFalse();
    }

    @Test
    void aFirstFrameThatIsNotAValidHelloIsRejected() {
        assertThatThrownBy(() -> ClientHello.of(new ShellFrame(ShellFrame.DATA, new byte[0])))
                .isInstanceOf(IOException.class);
        assertThatThrownBy(() -> of("garbage")).isInstanceOf(IOException.class);
    }

    private static ClientHello of(String json) throws IOException {
        return ClientHello.of(new ShellFrame(ShellFrame.HELLO, json.getBytes(StandardCharsets.UTF_8)));
    }
}
