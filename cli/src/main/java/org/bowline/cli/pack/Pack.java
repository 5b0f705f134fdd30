package org.bowline.cli.pack;

import java.io.IOException;
import java.io.PrintStream;
import java.util.Map;
import org.bowline.cli.CommandLine;
import org.bowline.cli.OfflineCommand;

/** {@code bowline pack}: the first argument selects what is packed. */
public final class Pack implements OfflineCommand {
    private final PrintStream log;
    private final Map<String, String> environment;

    /**
     * @param log receives progress and warnings
     * @param environment the environment variables, which locate a proxy, Helm and the Docker credentials
     */
    public Pack(PrintStream log, Map<String, String> environment) {
        this.log = log;
        this.environment = environment;
    }

    @Override
    public String help() {
        return PackOptions.HELP + "\n" + PackSite.HELP + "\n" + PackKubernetes.help();
    }

    @Override
    public void run(CommandLine line, PrintStream out) throws IOException {
        if (line.nextMatches("kubernetes")) {
            line.next();
            new PackKubernetes(line, log, environment).run(out);
        } else if (line.nextMatches("--site-schema")) {
            out.write(new SiteSchema().text());
        } else {
            PackOptions options = new PackOptions(line);
            if (PackSite.isSiteFile(options)) {
                new PackSite(options, log, environment).run(out);
            } else {
                new PackApplication(options, log, environment).run(out);
            }
        }
    }
}
