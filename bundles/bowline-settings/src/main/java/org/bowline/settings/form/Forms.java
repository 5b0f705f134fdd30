package org.bowline.settings.form;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.identity.HostFacts;
import org.bowline.api.settings.Setting.Scope;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.AttributeType;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.osgi.service.metatype.annotations.Option;

/**
 * Which settings there are, and whose each is: this list decides what is shared. What the group's settings do not name
 * stays the host's own.
 */
public final class Forms {
    private static final String IN_FILE = " in etc/bowline.yaml on this host and restart the agent.";

    /** Where to change what {@link ThisHost} only shows. */
    private static final Map<String, String> FIXED = Map.of(
            "addresses", "Unlink the host if it is linked. Then set addresses" + IN_FILE,
            "ports", "Set ports" + IN_FILE,
            "transports", "Choose on Diagnostics, or by link:transport.",
            "data", "Start the agent with another --base.",
            "identity", "It lives as long as the data directory.");

    private final List<Form> all = List.of(
            shared(Ntp.PID, FormCheck.each("servers", FieldValidators::isHost, "an address or a name")),
            shared(Dns.PID, dns()),
            shared(Proxy.PID, proxy()),
            shared(Certificates.PID, FormCheck.each("pem", FieldValidators::isCertificates, "a list of certificates")),
            shared(SshKeys.PID, sshKeys()),
            shared(ContentFiles.PID, contentFiles()),
            shared(Tags.PID, FormCheck.each("tags", tag -> tag.matches("\\S+"), "a single word")),
            shared(Transfer.PID, values -> Optional.empty()),
            shared(TrustedPublishers.PID, FormCheck.each("keys", FieldValidators::isKeyId, "the id of a key, in hex")),
            shared(Alerting.PID, alerting()),
            shared(Banner.PID, values -> Optional.empty()),
            shared(Log.PID, values -> Optional.empty()),
            new Form(
                    ThisHost.PID,
                    Scope.HOST,
                    MetatypeFile.read(ThisHost.PID, FIXED),
                    FormCheck.each("name", Forms::isHostName, "a name for a host: not blank, and not the id of one")));

    private static Form shared(String pid, FormCheck check) {
        return new Form(pid, Scope.GROUP, MetatypeFile.read(pid, Map.of()), check);
    }

    private static FormCheck dns() {
        return FormCheck.each("servers", FieldValidators::isAddress, "an IP address")
                .and(FormCheck.each("searchDomains", FieldValidators::isName, "a domain"));
    }

    private static FormCheck proxy() {
        String expected = "a proxy such as http://proxy.example:3128";
        return FormCheck.each("http", FieldValidators::isProxy, expected)
                .and(FormCheck.each("https", FieldValidators::isProxy, expected))
                .and(FormCheck.each("exceptions", FieldValidators::isException, "a name or an address"))
                .and(values ->
                        values.one("user").isEmpty() && !values.one("password").isEmpty()
                                ? Optional.of("There is a password, but no user")
                                : Optional.empty());
    }

    private static FormCheck sshKeys() {
        return FormCheck.each("keys", FieldValidators::isSshKey, "a public key as in authorized_keys")
                .and(FormCheck.each("user", FieldValidators::isUser, "the name of a user"));
    }

    private static FormCheck contentFiles() {
        return FormCheck.each("names", name -> FieldValidators.isAbsolutePath("/" + name), "a name of content")
                .and(FormCheck.each("folder", FieldValidators::isAbsolutePath, "an absolute path below /"))
                .and(FormCheck.each("owner", FieldValidators::isOwner, "a user, or user:group"))
                .and(FormCheck.each(
                        "mode", mode -> mode.matches("0?[4-7][0-7]{2}"), "an octal mode that lets the owner read"));
    }

    private static FormCheck alerting() {
        return FormCheck.each("webhook", FieldValidators::isWebhook, "an http or https URL without a user")
                .and(FormCheck.each("command", FieldValidators::isAbsolutePath, "the absolute path of a program"));
    }

    private static boolean isHostName(String name) {
        try {
            HostFacts.requireName(name);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** In the order to be shown: the group's, then this host's. */
    public List<Form> all() {
        return all;
    }

    /** Those of that scope. */
    public List<Form> all(Scope scope) {
        return all.stream().filter(form -> form.scope() == scope).toList();
    }

    /**
     * The form of that setting.
     *
     * @throws RefusedException {@code SETTING_UNKNOWN}
     */
    public Form get(String pid) throws RefusedException {
        return find(pid)
                .orElseThrow(() -> new RefusedException(Refusal.SETTING_UNKNOWN, "No setting is called " + pid));
    }

    /** The same; a journal may name a setting that this release does not know. */
    public Optional<Form> find(String pid) {
        return all.stream().filter(form -> form.pid().equals(pid)).findFirst();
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

    /** How much of the network content may take. */
    @ObjectClassDefinition(
            id = Transfer.PID,
            name = "Transfer limit",
            description = "How much of the network content may take on its way to the hosts.")
    public @interface Transfer {
        String PID = "bowline.transfer";

        @AttributeDefinition(
                name = "MiB per second",
                description = "That each host fetches at most. None: as fast as it goes.",
                min = "1",
                max = "10000")
        int mibPerSecond();
    }

    /** Whose releases hosts still install, of those whose keys their operators installed. */
    @ObjectClassDefinition(
            id = TrustedPublishers.PID,
            name = "Trusted publishers",
            description = "Leaves out publishers whose keys are installed on the hosts. It never adds one: that"
                    + " is for the operator of each host.")
    public @interface TrustedPublishers {
        String PID = "bowline.publishers";

        @AttributeDefinition(
                name = "Keys",
                description = "Ids of the keys that still count, or their first 12 digits, as the page Updates"
                        + " shows them. None: all that are installed.")
        String[] keys() default {};
    }

    /** Who is told about events that need a person. */
    @ObjectClassDefinition(
            id = Alerting.PID,
            name = "Alerts",
            description =
                    "Who is told when a host is unreachable or unhealthy, content or a rollout fails, or the leader"
                            + " is lost. Send a test on the page Diagnostics.")
    public @interface Alerting {
        String PID = "bowline.alerts";

        @AttributeDefinition(
                name = "Webhook",
                description = "A URL to which JSON is posted. Every user sees it, so write {token} for a secret part.",
                max = "200")
        String webhook() default "";

        @AttributeDefinition(
                name = "Token",
                description = "Replaces {token} in the URL; otherwise it is sent as a bearer token.",
                type = AttributeType.PASSWORD,
                max = "200")
        String token() default "";

        @AttributeDefinition(
                name = "Command",
                description = "The path of a program that reads the JSON. It runs only on hosts with system.apply.",
                max = "200")
        String command() default "";

        @AttributeDefinition(
                name = "Delay in seconds",
                description = "For how long a problem must last before it is sent, and be over before the all-clear.",
                min = "1",
                max = "3600")
        int delaySeconds() default 60;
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
