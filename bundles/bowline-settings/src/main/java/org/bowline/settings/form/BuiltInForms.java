package org.bowline.settings.form;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.identity.HostFacts;
import org.bowline.api.settings.Setting.Scope;
import org.bowline.api.settings.SettingsForm;
import org.bowline.api.settings.SettingsForm.Check;
import org.bowline.base.trust.TrustRule;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.AttributeType;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.osgi.service.metatype.annotations.Option;

/** The forms for settings that this module applies itself, or that do not belong to any single module. */
public final class BuiltInForms {
    private static final String IN_FILE = " in etc/bowline.yaml on this host and restart the agent.";

    /** Explains where to change each read-only field of {@link ThisHost}. */
    static final Map<String, String> FIXED = Map.of(
            "addresses", "Unlink the host if it is linked. Then set addresses" + IN_FILE,
            "ports", "Set ports" + IN_FILE,
            "transports", "Change the transport on the Diagnostics page or with link:transport.",
            "data", "Start the agent with a different --base directory.",
            "identity", "The identity is permanent and is stored in the data directory.");

    /** The built-in forms, in display order. */
    public static final List<SettingsForm> ALL = List.of(
            shared(Ntp.PID, Check.each("servers", FieldValidators::isHost, "an IP address or a host name")),
            shared(Dns.PID, dns()),
            shared(Proxy.PID, proxy()),
            shared(Certificates.PID, Check.each("pem", FieldValidators::isCertificates, "a list of certificates")),
            shared(SshKeys.PID, sshKeys()),
            shared(ContentFiles.PID, contentFiles()),
            shared(Tags.PID, Check.each("tags", tag -> tag.matches("\\S+"), "a single word")),
            shared(Banner.PID, values -> Optional.empty()),
            shared(Log.PID, values -> Optional.empty()),
            shared(
                    TrustedPublishers.PID,
                    Check.each("keys", key -> key.matches("[0-9a-f]{12,64}"), "a hexadecimal key ID")),
            new BuiltIn(
                    ThisHost.PID,
                    Scope.HOST,
                    Check.each(
                            "name",
                            BuiltInForms::isHostName,
                            "a valid host name (it must not be blank or look like a host id)")));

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
                .and(Check.each("exceptions", FieldValidators::isException, "a host name or an IP address"))
                .and(values -> values.containsKey("password") && !values.containsKey("user")
                        ? Optional.of("A password requires a user name")
                        : Optional.empty());
    }

    private static Check sshKeys() {
        return Check.each("keys", FieldValidators::isSshKey, "a public key in authorized_keys format")
                .and(Check.each("user", FieldValidators::isUser, "a valid user name"));
    }

    private static Check contentFiles() {
        return Check.each("names", name -> FieldValidators.isAbsolutePath("/" + name), "a valid content name")
                .and(Check.each("folder", FieldValidators::isAbsolutePath, "an absolute path other than /"))
                .and(Check.each("owner", FieldValidators::isOwner, "a user, or user:group"))
                .and(Check.each(
                        "mode",
                        mode -> mode.matches("0?[4-7][0-7]{2}"),
                        "an octal mode that gives the owner read access"));
    }

    private static boolean isHostName(String name) {
        try {
            HostFacts.requireName(name);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** The NTP servers that the hosts use. */
    @ObjectClassDefinition(
            id = Ntp.PID,
            name = "Time servers",
            description = "The NTP servers that hosts synchronise their clocks with.")
    public @interface Ntp {
        String PID = "bowline.ntp";

        @AttributeDefinition(
                name = "NTP servers",
                description = "IP addresses or host names. Leave empty if the site has no time server.")
        String[] servers() default {};

        @AttributeDefinition(
                name = "Use the leaders' time",
                description = "Whether managed hosts set their clocks to the leaders' time if no NTP server is set.")
        boolean fromLeaders() default true;
    }

    /** The hosts' DNS configuration. */
    @ObjectClassDefinition(
            id = Dns.PID,
            name = "DNS",
            description = "The DNS servers and search domains that hosts use to resolve names.")
    public @interface Dns {
        String PID = "bowline.dns";

        @AttributeDefinition(
                name = "DNS servers",
                description = "IP addresses in order of preference. Leave empty to keep each host's own servers.")
        String[] servers() default {};

        @AttributeDefinition(
                name = "Search domains",
                description = "Domains to append to short names, such as site.example.")
        String[] searchDomains() default {};
    }

    /** The HTTP proxy for programs on the hosts. Bowline itself does not use a proxy. */
    @ObjectClassDefinition(
            id = Proxy.PID,
            name = "Proxy",
            description = "The HTTP proxy for programs such as apt. Bowline itself does not use a proxy.")
    public @interface Proxy {
        String PID = "bowline.proxy";

        @AttributeDefinition(name = "HTTP proxy", description = "For example, http://proxy.example:3128.", max = "200")
        String http() default "";

        @AttributeDefinition(name = "HTTPS proxy", description = "Usually the same as the HTTP proxy.", max = "200")
        String https() default "";

        @AttributeDefinition(
                name = "Exceptions",
                description = "Host names, domains and addresses that bypass the proxy.")
        String[] exceptions() default {};

        @AttributeDefinition(
                name = "User",
                description = "The user name, if the proxy requires authentication.",
                max = "100")
        String user() default "";

        @AttributeDefinition(
                name = "Password",
                description = "All local users of a host can read this password, because their programs need it.",
                type = AttributeType.PASSWORD,
                max = "100")
        String password() default "";
    }

    /**
     * Additional CA certificates for programs on the hosts. Bowline does not use them for connections between hosts.
     */
    @ObjectClassDefinition(
            id = Certificates.PID,
            name = "CA certificates",
            description = "Additional certificate authorities for programs on the hosts to trust. Linked hosts do not"
                    + " need them to trust each other.")
    public @interface Certificates {
        String PID = "bowline.certificates";

        @AttributeDefinition(
                name = "Certificates",
                description = "One or more certificates in PEM format.",
                max = "40000")
        String pem() default "";
    }

    /** The SSH keys that may sign in to the hosts. */
    @ObjectClassDefinition(
            id = SshKeys.PID,
            name = "SSH keys",
            description = "Additional keys that may sign in to the hosts over SSH. Existing keys are kept.")
    public @interface SshKeys {
        String PID = "bowline.ssh-keys";

        @AttributeDefinition(
                name = "Authorized keys",
                description = "Public keys in authorized_keys format, such as 'ssh-ed25519 AAAA… ann'.")
        String[] keys() default {};

        @AttributeDefinition(name = "User", description = "The account that these keys give access to.", max = "32")
        String user() default "root";
    }

    /** The content that hosts write to files. */
    @ObjectClassDefinition(
            id = ContentFiles.PID,
            name = "Content as files",
            description = "Writes the latest revision of the selected content to a directory on every host."
                    + " Anyone who can upload content can change these files.")
    public @interface ContentFiles {
        String PID = "bowline.files";

        @AttributeDefinition(
                name = "Content",
                description = "Names such as site.cfg, folders such as maps/, or patterns such as maps/*.png."
                        + " Use ** to match subfolders. Leave empty to remove the files.",
                max = "200")
        String[] names() default {};

        @AttributeDefinition(
                name = "Directory",
                description = "Each content item is written to this directory under its full name.",
                max = "200")
        String folder() default "/srv/bowline";

        @AttributeDefinition(
                name = "Owner",
                description = "A user, or user:group. Defaults to the agent's user.",
                max = "65")
        String owner() default "";

        @AttributeDefinition(name = "Mode", description = "File permissions in octal, such as 0640.", max = "4")
        String mode() default "0644";
    }

    /** Labels that identify the group. */
    @ObjectClassDefinition(
            id = Tags.PID,
            name = "Tags",
            description = "Labels that identify this site. They are shown on the Overview page.")
    public @interface Tags {
        String PID = "bowline.tags";

        @AttributeDefinition(name = "Tags", description = "Single words, such as berlin or line=4.", max = "64")
        String[] tags() default {};
    }

    /** The sign-in banner. */
    @ObjectClassDefinition(
            id = Banner.PID,
            name = "Banner",
            description = "A message shown on the Local UI's sign-in page and in the shell.")
    public @interface Banner {
        String PID = "bowline.banner";

        @AttributeDefinition(name = "Text", description = "Visible to anyone who can reach a host.", max = "2000")
        String text() default "";
    }

    /** The log level of the agents. */
    @ObjectClassDefinition(
            id = Log.PID,
            name = "Log",
            description = "How much detail the agents write to log/bowline.log.")
    public @interface Log {
        String PID = "bowline.log";

        @AttributeDefinition(
                name = "Level",
                description = "Use Debug and Trace only for troubleshooting, because they fill the log quickly.",
                options = {
                    @Option(label = "Errors", value = "error"),
                    @Option(label = "Warnings", value = "warn"),
                    @Option(label = "Info", value = "info"),
                    @Option(label = "Debug", value = "debug"),
                    @Option(label = "Trace", value = "trace")
                })
        String level() default "info";
    }

    /** The setting of the {@link TrustRule}, which several optional modules apply. */
    @ObjectClassDefinition(
            id = TrustedPublishers.PID,
            name = "Trusted publishers",
            description = "Restricts which of the installed publisher keys are trusted. This setting cannot add a"
                    + " key; keys must be installed on each host.")
    public @interface TrustedPublishers {
        String PID = TrustRule.SETTING;

        @AttributeDefinition(
                name = "Keys",
                description = "The IDs of the trusted keys, or their first 12 digits, as printed by bowline show."
                        + " Leave empty to trust all installed keys.")
        String[] keys() default {};

        @AttributeDefinition(
                name = "Require a signature",
                description = "Refuses Kubernetes bundles, providers and applications that no trusted publisher has"
                        + " signed. What is already running is not stopped. Releases always need a signature.")
        boolean requireSignature() default false;
    }

    /** Host-local settings. Only the name can be changed at runtime. */
    @ObjectClassDefinition(
            id = ThisHost.PID,
            name = "Name and addresses",
            description = "How this host is named, and where other hosts reach it.")
    public @interface ThisHost {
        String PID = "bowline.host";

        @AttributeDefinition(
                name = "Name",
                description = "The name shown for this host throughout the site. The machine's host name is not"
                        + " changed. Leave empty to use the name from etc/bowline.yaml or the machine.",
                max = "253")
        String name() default "";

        @AttributeDefinition(name = "Addresses", description = "The addresses that other hosts connect to.")
        String[] addresses() default {};

        @AttributeDefinition(name = "Ports", description = "The ports of the Local UI and the transports.")
        String[] ports() default {};

        @AttributeDefinition(
                name = "Transport",
                description = "The protocols used to connect to other hosts, in order of preference.")
        String[] transports() default {};

        @AttributeDefinition(name = "Data directory", description = "The directory that contains this host's state.")
        String data() default "";

        @AttributeDefinition(name = "Identity", description = "The host id, which is derived from the host's key.")
        String identity() default "";
    }
}
