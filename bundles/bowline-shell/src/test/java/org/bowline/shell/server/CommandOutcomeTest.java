package org.bowline.shell.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.spi.shell.UsageException;
import org.junit.jupiter.api.Test;

class CommandOutcomeTest {
    @Test
    void anIntegerResultIsTheExitCodeAndOtherResultsMeanSuccess() {
        assertThat(CommandOutcome.of((Object) 5).code()).isEqualTo(5);
        assertThat(CommandOutcome.of("text").code()).isZero();
    }

    @Test
    void aRefusalHasItsOwnCodeAndItsFix() {
        CommandOutcome outcome = CommandOutcome.of(new RefusedException(Refusal.TOKEN_EXPIRED, "12 s ago"));

        assertThat(outcome.code()).isEqualTo(6);
        assertThat(outcome.message()).isEqualTo("The token has expired: 12 s ago\nUse the leader's current token.");
    }

    @Test
    void ioErrorsAreReportedUnlessTheClientHasDisconnected() {
        CommandOutcome unread = CommandOutcome.of(new UncheckedIOException(new IOException("no permission")));

        assertThat(unread.code()).isEqualTo(1);
        assertThat(unread.message()).contains("no permission");
        assertThat(CommandOutcome.of(new ClientGoneException())).isEqualTo(new CommandOutcome(130, ""));
    }

    @Test
    void otherFailuresUseTheConventionalExitCodes() {
        assertThat(CommandOutcome.of(new UsageException("how?")).code()).isEqualTo(2);
        assertThat(CommandOutcome.of(new InterruptedException()).code()).isEqualTo(130);
        assertThat(CommandOutcome.of(new IOException("disk")).code()).isEqualTo(1);
        assertThat(CommandOutcome.of(new IOException("disk")).message()).contains("disk");
        assertThat(CommandOutcome.of(new InvocationTargetException(new UsageException("how?")))
                        .code())
                .isEqualTo(2);
    }
}
