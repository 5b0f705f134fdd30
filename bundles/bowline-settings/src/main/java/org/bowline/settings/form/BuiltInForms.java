package org.bowline.settings.form;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.identity.HostFacts;
import org.bowline.api.settings.Setting.Scope;
import org.bowline.api.settings.SettingsForm;
import org.bowline.api.settings.SettingsForm.Check;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.AttributeType;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.osgi.service.metatype.annotations.Option;

/** The forms that this module applies itself, or that no single module owns. */
public final class BuiltInForms {
    private static final String IN_FILE = " in etc/bowline.yaml on this host and restart the agent.";

    /** Where to change what {@link ThisHost} only shows. */
    static final Map<String, String> FIXED = Map.of(
            "addresses", "Unlink the host if it is linked. Then set addresses" + IN_FILE,
            "ports", "Set ports" + IN_FILE,
            "transports", "Choose on Diagnostics, or by link:transport.",
            "data", "Start the agent with another --base.",
            "identity", "It lives as long as the data directory.");

    /** In the order in which they are shown. */
    static final List<SettingsForm> ALL = List.of(
            shared(Ntp.PID, Check.each("servers", FieldValidators::isHost, "an address or a name")),
            shared(Dns.PID, dns()),
            shared(Proxy.PID, proxy()),
            shared(Certificates.PID, Check.each("pem", FieldValidators::isCertificates, "a list of certificates")),
            shared(SshKeys.PID, sshKeys()),
            shared(ContentFiles.PID, contentFiles()),
            shared(Tags.PID, Check.each("tags", tag -> tag.matches("\\S+"), "a single word")),
            shared(Banner.PID, values -> Optional.empty()),
            shared(Log.PID, values -> Optional.empty()),
            new BuiltIn(
                    ThisHost.PID,
                    Scope.HOST,
                    Check.each(
                            "name", BuiltInForms::isHostName, "a name for a host: not blank, and not the id of one")));

    private record BuiltIn(String pid, Scope scope, Check check) implements SettingsForm {}

    private BuiltInForms() {}

    private static SettingsForm shared(String pid, Check check) {
        return new BuiltIn(pid, Scope.GROUP, check);
    }

    private static Check dns() {
        return Check.each("servers", FieldValidators::isAddress, "an IP address")
                .and(Check.each("searchDomains", FieldValidators::isName, "a domain"));
    }

    private static Check proxy() {
        String expected = "a proxy such as http://proxy.example:3128";
        return Check.each("http", FieldValidators::isProxy, expected)
                .and(Check.each("https", FieldValidators::isProxy, expected))
                .and(Check.each("exceptions", FieldValidators::isException, "a name or an address"))
                .and(values -> values.containsKey("password") && !values.containsKey("user")
                        ? Optional.of("There is a password, but no user")
                        : Optional.empty());
    }

    private static Check sshKeys() {
        return Check.each("keys", FieldValidators::isSshKey, "a public key as in authorized_keys")
                .and(Check.each("user", FieldValidators::isUser, "the name of a user"));
    }

    private static Check contentFiles() {
        return Check.each("names", name -> FieldValidators.isAbsolutePath("/" + name), "a name of content")
                .and(Check.each("folder", FieldValidators::isAbsolutePath, "an absolute path below /"))
                .and(Check.each("owner", FieldValidators::isOwner, "a user, or user:group"))
                .and(Check.each(
                        "mode", mode -> mode.matches("0?[4-7][0-7]{2}"), "an octal mode that lets the owner read"));
    }

    private static boolean isHostName(String name) {
        try {
            HostFacts.requireName(name);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** By which servers the hosts set their clocks. */
    @ObjectClassDefinition(
            id = Ntp.PID,
            name = "Time servers",
            description = "By which NTP servers the hosts set their clocks.")
    public @interface Ntp {
        String PID = "bowline.ntp";

        @AttributeDefinition(
                name = "NTP servers",
                description = "IP addresses or names. None: what the host's operating system came with.")
        String[] servers() default {};
    }

    /** How the hosts find addresses by names. */
    @ObjectClassDefinition(
            id = Dns.PID,
            name = "Names (DNS)",
            description = "Which servers the hosts ask for the address that belongs to a name.")
    public @interface Dns {
        String PID = "bowline.dns";

        @AttributeDefinition(
                name = "DNS servers",
                description = "IP addresses, the first is asked first. None: as the host had them.")
        String[] servers() default {};

        @AttributeDefinition(name = "Search domains", description = "Appended to short names, such as site.example.")
        String[] searchDomains() default {};
    }

    /** Over what programs of the hosts reach the web. Bowline itself uses no proxy. */
    @ObjectClassDefinition(
            id = Proxy.PID,
            name = "Proxy",
            description = "Over what the programs of the hosts, such as apt, reach web servers. Bowline itself"
                    + " uses none.")
    public @interface Proxy {
        String PID = "bowline.proxy";

        @AttributeDefinition(name = "For http", description = "Such as http://proxy.example:3128.", max = "200")
        String http() default "";

        @AttributeDefinition(name = "For https", description = "Often the same as for http.", max = "200")
        String https() default "";

        @AttributeDefinition(name = "Not for", description = "Names, domains and addresses that are reached directly.")
        String[] exceptions() default {};

        @AttributeDefinition(name = "User", description = "If the proxy asks for one.", max = "100")
        String user() default "";

        @AttributeDefinition(
                name = "Password",
                description = "Every user of a host can read it there, as their programs need it.",
                type = AttributeType.PASSWORD,
                max = "100")
        String password() default "";
    }

    /** Whose certificates programs of the hosts accept. Between hosts Bowline needs none. */
    @ObjectClassDefinition(
            id = Certificates.PID,
            name = "CA certificates",
            description = "Authorities whose certificates the programs of the hosts accept, beside those of"
                    + " the operating system. Linked hosts trust each other without any.")
    public @interface Certificates {
        String PID = "bowline.certificates";

        @AttributeDefinition(
                name = "Certificates",
                description = "PEM text, one certificate below the other.",
                max = "40000")
        String pem() default "";
    }

    /** Who may sign in to the hosts over SSH. */
    @ObjectClassDefinition(
            id = SshKeys.PID,
            name = "SSH keys",
            description = "Who may sign in to the hosts over SSH, beside those who may already.")
    public @interface SshKeys {
        String PID = "bowline.ssh-keys";

        @AttributeDefinition(
                name = "Authorized keys",
                description = "Public keys as in authorized_keys, such as ssh-ed25519 AAAA… ann.")
        String[] keys() default {};

        @AttributeDefinition(name = "User", description = "The user of the hosts as whom they sign in.", max = "32")
        String user() default "root";
    }

    /** Which content the hosts keep as files. */
    @ObjectClassDefinition(
            id = ContentFiles.PID,
            name = "Content as files",
            description = "Content that every host keeps as files in a folder, always in its newest revision."
                    + " Whoever may upload decides what these files contain.")
    public @interface ContentFiles {
        String PID = "bowline.files";

        @AttributeDefinition(
                name = "Content",
                description = "Names such as site.cfg, folders such as maps/, or patterns such as maps/*.png."
                        + " ** also matches slashes. None: the files are removed.",
                max = "200")
        String[] names() default {};

        @AttributeDefinition(
                name = "Folder",
                description = "Each file lies below it under the whole name of its content.",
                max = "200")
        String folder() default "/srv/bowline";

        @AttributeDefinition(name = "Owner", description = "A user, or user:group. None: the agent's user.", max = "65")
        String owner() default "";

        @AttributeDefinition(name = "Mode", description = "In octal, such as 0640.", max = "4")
        String mode() default "0644";
    }

    /** What people tell groups apart by. */
    @ObjectClassDefinition(
            id = Tags.PID,
            name = "Tags",
            description = "What tells this group from others; the Overview shows them.")
    public @interface Tags {
        String PID = "bowline.tags";

        @AttributeDefinition(name = "Tags", description = "Words such as berlin or line=4.", max = "64")
        String[] tags() default {};
    }

    /** What everybody reads who signs in to Bowline. */
    @ObjectClassDefinition(
            id = Banner.PID,
            name = "Banner",
            description = "What everybody reads before signing in to the Local UI, and in the shell.")
    public @interface Banner {
        String PID = "bowline.banner";

        @AttributeDefinition(name = "Text", description = "Anybody who can reach a host sees it.", max = "2000")
        String text() default "";
    }

    /** How much the agents write into their logs. */
    @ObjectClassDefinition(id = Log.PID, name = "Log", description = "How much the agents write into log/bowline.log.")
    public @interface Log {
        String PID = "bowline.log";

        @AttributeDefinition(
                name = "Level",
                description = "Debug and trace are for finding a fault: they push older lines out.",
                options = {
                    @Option(label = "Errors", value = "error"),
                    @Option(label = "Warnings", value = "warn"),
                    @Option(label = "What happens", value = "info"),
                    @Option(label = "Debug", value = "debug"),
                    @Option(label = "Trace", value = "trace")
                })
        String level() default "info";
    }

    /** What belongs to one host alone. Only its name can be changed while the agent runs. */
    @ObjectClassDefinition(
            id = ThisHost.PID,
            name = "This host",
            description = "What is this host's own; no other host takes it over.")
    public @interface ThisHost {
        String PID = "bowline.host";

        @AttributeDefinition(
                name = "Name",
                description = "What people call this host, here and on every linked host. The name of the"
                        + " machine itself stays. None: what etc/bowline.yaml or the machine"
                        + " gives.",
                max = "253")
        String name() default "";

        @AttributeDefinition(name = "Addresses", description = "Where other hosts reach it.")
        String[] addresses() default {};

        @AttributeDefinition(name = "Ports", description = "Where its Local UI and its transports listen.")
        String[] ports() default {};

        @AttributeDefinition(
                name = "Transport",
                description = "Over what it dials other hosts, the preferred one first.")
        String[] transports() default {};

        @AttributeDefinition(name = "Data directory", description = "Where all its state lies.")
        String data() default "";

        @AttributeDefinition(name = "Identity", description = "Its id, derived from its key.")
        String identity() default "";
    }
}
