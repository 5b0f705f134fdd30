package org.bowline.driver.process.provider;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bowline.base.yaml.YamlSection;

/**
 * A role's host requirements. They are declarative, so a plan can check them without running the provider.
 *
 * @param programs the programs that must be on the {@code PATH}
 * @param ports the ports that must be free, such as {@code 80} or {@code 53/udp}
 * @param host {@link #ROOT} or a platform such as {@code linux/amd64}
 */
public record Needs(List<String> programs, List<String> ports, List<String> host) {
    /** Requires the agent to run as root. */
    public static final String ROOT = "root";

    static final Needs NOTHING = new Needs(List.of(), List.of(), List.of());

    private static final Pattern PROGRAM = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._+-]{0,63}");
    private static final Pattern PORT = Pattern.compile("([1-9]\\d{0,4})(/udp)?");
    private static final Pattern HOST = Pattern.compile(ROOT + "|linux/[a-z0-9]{1,16}");
    private static final int MAX_PORT = 65_535;

    public Needs {
        programs = List.copyOf(programs);
        ports = List.copyOf(ports);
        host = List.copyOf(host);
    }

    /** Reads the {@code needs} key of a section. */
    static Needs read(YamlSection outer) {
        return outer.section("needs")
                .map(section -> section.requireNoUnknownKeys(new Needs(
                        section.texts("programs", PROGRAM.asMatchPredicate(), "the name of a program"),
                        section.texts("ports", Needs::isPort, "a port such as 80 or 53/udp"),
                        section.texts("host", HOST.asMatchPredicate(), "root, or a platform such as linux/amd64"))))
                .orElse(NOTHING);
    }

    private static boolean isPort(String text) {
        Matcher port = PORT.matcher(text);
        return port.matches() && Integer.parseInt(port.group(1)) <= MAX_PORT;
    }

    Needs and(Needs more) {
        return new Needs(union(programs, more.programs), union(ports, more.ports), union(host, more.host));
    }

    private static List<String> union(List<String> one, List<String> other) {
        return Stream.concat(one.stream(), other.stream()).distinct().toList();
    }
}
