package org.bowline.base.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.junit.jupiter.api.Test;

class ReasonJsonTest {
    private static Reason roundTrip(Reason reason) throws IOException {
        return Json.read(Json.bytes(reason), Reason.class);
    }

    @Test
    void aBuiltInTypeIsReadAsTheSameConstant() throws IOException {
        assertThat(roundTrip(new Reason(Refusal.TOKEN_USED, "by b")).refusal()).isSameAs(Refusal.TOKEN_USED);
    }

    @Test
    void aModulesOwnTypeKeepsItsStatusAndFix() throws IOException {
        RefusalType type = RefusalType.of("no-tea", 418, "There is no tea", "Buy some.");
        Reason reason = new Reason(type, "The pot is empty");

        assertThat(roundTrip(reason)).isEqualTo(reason);
        assertThat(roundTrip(reason).is(type)).isTrue();
        assertThat(roundTrip(reason).is(Refusal.INTERNAL)).isFalse();
    }

    @Test
    void aBuiltInTypeOfANewerReleaseIsReadable() throws IOException {
        String known = Json.MAPPER.writeValueAsString(new Reason(Refusal.TOKEN_USED, "by b"));
        String newer = known.replace(Refusal.TOKEN_USED.code(), "token-lost");

        Reason reason = Json.MAPPER.readValue(newer, Reason.class);

        assertThat(reason.code()).isEqualTo("token-lost");
        assertThat(reason.detail()).isEqualTo("by b");
        assertThat(reason.fix()).isEqualTo(Refusal.TOKEN_USED.fix());
    }

    @Test
    void aReasonWithoutATypeKeepsItsFix() throws IOException {
        Reason reason = new Reason("Full", "Delete.");

        assertThat(roundTrip(reason)).isEqualTo(reason);
        assertThat(Json.MAPPER.writeValueAsString(reason))
                .isEqualTo("{\"code\":\"\",\"title\":\"\",\"detail\":\"Full\",\"fix\":\"Delete.\"}");
    }

    @Test
    void anInvalidCodeOrStatusIsRejected() {
        String json = "{\"code\":\"%s\",\"status\":%d}";

        assertThat(Json.parse(json.formatted("no-tea", 200), Reason.class)).isEmpty();
        assertThat(Json.parse(json.formatted("a-".repeat(100_000), 409), Reason.class))
                .isEmpty();
    }
}
