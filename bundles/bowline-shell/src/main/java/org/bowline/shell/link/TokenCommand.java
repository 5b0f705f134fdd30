package org.bowline.shell.link;

import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.bowline.api.pairing.LeaderView;
import org.bowline.api.pairing.Pairing;
import org.bowline.api.pairing.TokenView;
import org.bowline.spi.shell.ColouredText;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.DetailCommand;

/**
 * {@code link:token}: shows the token that links another host to this one. On a host that does not lead yet this is
 * what Generate token is in the Local UI: it leads from then on.
 */
@Service
@Command(
        scope = "link",
        name = "token",
        description = "Shows the token that links another host to this one; leads from then on.")
public final class TokenCommand extends DetailCommand {
    @Option(name = "--no-format", description = "Only the token.")
    boolean bare;

    @Override
    protected int run(CommandOutput out) throws Exception {
        Pairing pairing = service(Pairing.class);
        LeaderView before = pairing.leader();
        if (before.token().isEmpty()) {
            pairing.startLeading(out.actor());
        }
        TokenView token = pairing.token("");
        if (bare) {
            out.line(token.text());
        } else {
            print(out, token, () -> show(out, token, !before.leading()));
        }
        return OK;
    }

    private static void show(CommandOutput out, TokenView token, boolean began) {
        if (began) {
            out.line("This host leads from now on. Take that back with link:stop.");
        }
        out.line("Token, works once, %d s left, addresses %s:", token.left().toSeconds(), token.addresses());
        out.line("\n%s\n", ColouredText.strong(token.text()));
        out.line("On the other host: run  bin/bowline link:join  and paste it there.");
    }
}
