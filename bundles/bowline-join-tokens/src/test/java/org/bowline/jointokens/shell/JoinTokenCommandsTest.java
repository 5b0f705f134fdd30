package org.bowline.jointokens.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.bowline.api.Actor;
import org.bowline.api.pairing.JoinTokens;
import org.bowline.testkit.CommandRunner;
import org.junit.jupiter.api.Test;

class JoinTokenCommandsTest {
    private final List<JoinTokens.Row> tokens = new ArrayList<>();

    private final CommandRunner shell =
            new CommandRunner(List.of(JoinTokenCommands.class.getClasses()), new JoinTokens() {
                @Override
                public List<Row> list() {
                    return tokens;
                }

                @Override
                public Created create(String name, int hours, int uses, Actor actor) {
                    tokens.add(new Row(name, actor.name(), Instant.EPOCH, uses, uses, State.VALID));
                    return new Created(name, Instant.EPOCH, uses, "join: secret\n");
                }

                @Override
                public void revoke(String name, Actor actor) {
                    tokens.removeIf(token -> token.name().equals(name));
                }
            });

    @Test
    void aTokenIsCreatedAsYamlListedAndRevoked() throws Exception {
        assertThat(shell.run("link:join-token-create", "rack-7", "--uses", "0").code())
                .isEqualTo(2);

        String yaml =
                shell.run("link:join-token-create", "rack-7", "--uses", "3").out();

        assertThat(yaml.lines().filter(line -> !line.startsWith("#"))).containsExactly("join: secret");
        assertThat(shell.run("link:join-tokens", "--no-format", "-c", "name,left")
                        .out())
                .isEqualTo("rack-7\t3\n");
        assertThat(shell.run("link:join-token-revoke", "rack-7").code()).isZero();
        assertThat(tokens).isEmpty();
    }
}
