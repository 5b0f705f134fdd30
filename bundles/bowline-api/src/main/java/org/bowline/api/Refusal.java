package org.bowline.api;

import java.util.Locale;

/** The refusals of Bowline's core. A module declares its own with {@link RefusalType#of}. */
public enum Refusal implements RefusalType {
    TOKEN_EMPTY(400, 6, "No token was given", "Copy the token from the leader's Linked Edge Hosts page and paste it."),
    TOKEN_TOO_LONG(400, 6, "This is too long to be a token", "Copy only the token, nothing around it."),
    TOKEN_NOT_BASE64(400, 6, "This is not a token: it is not base64", "Copy the whole token again."),
    TOKEN_NOT_JSON(400, 6, "This is not a token: its content cannot be read", "Copy the whole token again."),
    TOKEN_VERSION_UNKNOWN(400, 6, "The token is of another version", "Bring both agents to the same release."),
    TOKEN_FIELD_INVALID(400, 6, "The token has an invalid field", "Copy the whole token again from the leader."),
    TOKEN_EXPIRED(410, 6, "The token has expired", "Use the token that the leader shows now."),
    TOKEN_USED(410, 6, "The token was already used", "Use the token that the leader shows now."),
    TOKEN_UNKNOWN(410, 6, "The leader does not know this token", "Use the token that the leader shows now."),
    TOKEN_REFUSED(
            403,
            6,
            "The leader refused the pairing",
            "Use the token that the leader shows now; its audit log has the cause."),
    TOKEN_OWN(409, 6, "This is this host's own token", "Paste it on the host that is to be linked."),
    JOIN_TOKEN_REFUSED(
            403,
            6,
            "The leader does not accept this join token",
            "Create a new join token, put it into bowline.yaml, and restart the agent."),
    PAIRING_THROTTLED(429, 6, "Too many failed proofs", "Wait a minute, then use the token that the leader shows now."),
    PAIRING_INTERRUPTED(502, 7, "The pairing was interrupted", "Try again with the token that the leader shows now."),
    LEADER_UNREACHABLE(502, 7, "The leader cannot be reached", "Check network and firewall between the hosts."),
    FOLLOWER_UNREACHABLE(
            502, 7, "The leader cannot reach this host back", "Check this host's addresses, ports and firewall."),
    WRONG_KEY(
            502,
            7,
            "Another key answers at the leader's address",
            "Make sure that the address belongs to the leader; something may sit in between."),
    PEER_UNREACHABLE(502, 7, "The host cannot be reached", "Check that it runs, and the network in between."),
    DEPLOYMENT_MODE_DIFFERS(
            409, 5, "The hosts have different deployment modes", "Link only hosts of the same deployment mode."),
    OS_DIFFERS(
            409,
            5,
            "The hosts run different operating systems",
            "In agent mode link only hosts with the same OS and version."),
    MULTI_NODE_DISABLED(
            409,
            5,
            "Multi-node is not enabled",
            "Set stylus.enableMultiNode: true in etc/bowline.yaml and restart the agent."),
    NOT_AIRGAP(
            409,
            5,
            "The installation mode is not airgap",
            "Set stylus.installationMode: airgap in etc/bowline.yaml and restart the agent."),
    HAS_WORKLOAD(409, 5, "The host has a cluster workload", "Delete its cluster or scale it down first."),
    ALREADY_FOLLOWER(409, 5, "The host is already linked to a leader", "Unlink it first."),
    IS_LEADER(409, 5, "The host is a leader", "Press Stop token generation on it first."),
    HOST_COPIED(
            409,
            5,
            "Another machine has this host's key",
            "On the copy, never on the original, run bin/bowline link:new-identity."),
    VERSION_INCOMPATIBLE(409, 5, "The agents' versions do not work together", "Bring both agents to the same release."),
    LINK_IN_PROGRESS(409, 5, "A link is already in progress", "Wait until it has ended."),
    NOT_LEADING(409, 5, "This host is not a leader", "Press Generate token first."),
    HAS_FOLLOWERS(409, 5, "The leader still has followers", "Unlink all followers first."),
    NOT_FOLLOWER(409, 5, "This host is not linked to a leader", "Only a host that follows a leader can do this."),
    IN_USE(409, 5, "The host is in use by a cluster", "Scale down the cluster first."),
    HOST_UNKNOWN(404, 4, "No such host in this group", "Look at the table of Linked Edge Hosts."),
    USE_THE_LEADER(409, 5, "This host is not the leader", "Do this on the leader."),
    LEADER_REACHABLE(
            409,
            5,
            "The leader can be reached",
            "Take over only a group whose leader was lost for 30 s and will not return soon."),
    SUPERSEDED(
            409,
            5,
            "Another host has taken over this group",
            "Follow the new leader, or take over again on this host."),
    TAKEOVER_REFUSED(403, 5, "The takeover is not accepted", "Look at the leaders that the hosts of the group show."),
    LEADER_RESTORED(
            409,
            5,
            "This host was restored, and does not lead yet",
            "Take over, on a host that has kept running if there is one."),
    NOT_CHALLENGED(409, 5, "No other host has taken over this group", "There is nothing to follow."),
    IN_CLUSTER(409, 5, "The group has a cluster", "Bring enough of its control-plane nodes back; any of them leads."),
    HOST_REACHABLE(409, 5, "The host can be reached", "Unlink it instead; Forget is for hosts that will not return."),
    ADDRESS_FIXED(
            409,
            5,
            "You cannot update the IP address of a linked host",
            "Unlink the host first; then set addresses in its etc/bowline.yaml and restart it."),
    SETTING_IN_FILE(
            409,
            5,
            "This is set in a file on the host",
            "Set it in etc/bowline.yaml on the host and restart the agent."),
    NO_QUORUM(503, 7, "The leaders have no majority", "Bring the missing control-plane nodes back."),
    MAJORITY_LOST(
            503,
            7,
            "The leaders have lost their majority, and nothing was changed",
            "Bring the missing control-plane nodes back, or take over if they will not return."),
    STALE_REVISION(412, 5, "Someone else changed this at the same time", "Look at the newest state and try again."),
    CONTENT_UNKNOWN(404, 4, "No such content", "Look at the Content page."),
    CONTENT_NOT_HERE(409, 5, "This host does not hold all of this content yet", "Wait until it is Synced here."),
    CONTENT_IN_USE(
            409,
            5,
            "The group needs this content",
            "Remove the content after a newer version has replaced it, or delete what needs it first."),
    CONTENT_QUARANTINED(
            409,
            5,
            "The content is quarantined",
            "Remove the content, or run content:sync --retry on that host to parse it again."),
    CONTENT_HAS_NAMES(
            409, 2, "This content has several names", "Say which one goes: ?name=NAME, or content:remove --name NAME."),
    CONTENT_TOO_MUCH(
            413,
            5,
            "This host holds more content than a link can carry",
            "Remove folders here, link, and upload them on the leader."),
    CONTENT_NAME_INVALID(
            400,
            2,
            "The content name is not valid",
            "Use 1 to 200 printable characters. Slashes go between names only, and none of these is . or .."),
    CONTENT_DIGEST_INVALID(400, 2, "The digest is not valid", "Use sha256: and 64 lower-case hex digits."),
    UPLOAD_IS_FORM(
            415,
            2,
            "The body is a form and not the file itself",
            "Send the file as it is: curl -T FILE https://HOST:5080/api/v1/uploads/NAME"),
    UPLOAD_UNKNOWN(404, 4, "No such upload", "Start the upload again."),
    UPLOAD_OFFSET(
            409,
            5,
            "The upload goes on at another offset",
            "Go on at that byte (curl -C BYTE -T FILE), or send all of it again (curl -T FILE)."),
    UPLOAD_TRUNCATED(400, 5, "The upload ended before its end", "Go on from the offset, or upload again."),
    UPLOAD_TOO_LONG(400, 5, "The upload has more bytes than announced", "Announce the right length and upload again."),
    ARCHIVE_INVALID(
            400,
            2,
            "The archive cannot be unpacked",
            "Send a complete, uncompressed tar archive of files and folders: tar -h --hard-dereference -cf - FOLDER."),
    IMAGE_INVALID(
            400,
            2,
            "The archive of images cannot be used",
            "Save the images again, as with podman save --format oci-archive, and upload that file."),
    IMAGES_TOO_MANY(
            413,
            2,
            "The catalog cannot list more images",
            "Remove image archives that you no longer need, and try again."),
    FILES_TOO_MANY(413, 2, "Too many files for one upload", "Upload them in parts, or pack them into one file."),
    UPLOADS_TOO_MANY(429, 5, "Too many uploads at once", "Wait until another has ended, or drop one."),
    CHECKSUM_MISMATCH(400, 5, "The bytes do not match their checksum", "Upload again."),
    NOT_A_RELEASE(
            400, 5, "This content is not a release", "Make releases with bin/bowline bundle and bin/bowline sign."),
    RELEASE_UNSIGNED(403, 5, "The release is not signed", "Sign it with bin/bowline sign, offline."),
    PLUGIN_UNKNOWN(404, 4, "The group has no such plug-in", "Look at the Updates page, or at update:status."),
    PUBLISHER_UNKNOWN(
            403,
            5,
            "The release is not signed by a publisher of this host",
            "Install the publisher's key as etc/publishers/NAME.pem if you trust it."),
    NO_PUBLISHER_KEY(
            403,
            5,
            "No publisher key is installed on this host",
            "Install the publisher's key as etc/publishers/NAME.pem on every host."),
    RELEASE_TAMPERED(
            403,
            5,
            "The release is not what was signed",
            "Copy the file again from its publisher, and remove this one."),
    RELEASE_OLDER(
            409,
            5,
            "A newer release of this line was ordered before",
            "Use Roll back, or a release that its publisher marked to replace newer ones."),
    RELEASE_MISMATCH(
            403,
            5,
            "A bundle has another name or version than the signed manifest says",
            "Ask its publisher for a release made with bin/bowline bundle."),
    RELEASE_UNFIT(409, 5, "The release does not fit this agent", "Look at its parts on the Updates page."),
    ROLLOUT_UNDER_WAY(409, 5, "A rollout is under way", "Wait until it has ended, or roll it back."),
    NO_ROLLOUT(409, 5, "There is no such rollout", "Look at the Updates page."),
    NO_WAY_BACK(
            409,
            5,
            "The release cannot be taken back",
            "What it writes cannot be read by the one before; order a newer release instead."),
    UPDATES_FROZEN(409, 5, "Updates are frozen", "An admin can unfreeze them on the Updates page."),
    CLUSTER_EXISTS(409, 5, "The group has a cluster already", "Add hosts to it, or delete it first."),
    NO_CLUSTER(409, 5, "The group has no cluster", "Create one on the Cluster page."),
    CLUSTER_DELETING(409, 5, "The cluster is being deleted", "Wait until its hosts are Ready again."),
    CLUSTER_NAME_INVALID(
            400,
            2,
            "The cluster's name is not valid",
            "Use 1 to 63 lower-case letters, digits and dashes, beginning with a letter."),
    CONTROL_PLANE_EVEN(
            409,
            5,
            "The number of control-plane nodes is not odd",
            "Choose 1, 3, 5 or 7: an even number withstands no more failures than one less."),
    CONTROL_PLANE_WITHOUT_LEADER(
            409,
            5,
            "The host that creates the cluster is not in its control plane",
            "Make this host a control-plane node."),
    CONTROL_PLANE_LAST(
            409,
            5,
            "It is the last control-plane node",
            "Add another control-plane node first, or delete the cluster."),
    CONTROL_PLANE_LOST(
            409,
            5,
            "Too few control-plane nodes would be left that can be reached",
            "Bring one of the unreachable ones back, or scale those down first."),
    HOST_NOT_SYNCED(409, 5, "The host does not hold all content yet", "Wait until it is Synced."),
    PROVIDER_UNKNOWN(404, 4, "Nothing here can run that", "Look at the providers on the Cluster page."),
    PROVIDER_INVALID(400, 5, "The provider cannot be run", "Mend its provider.yaml and upload it again."),
    MANIFEST_INVALID(400, 5, "The manifest cannot be run", "Change these lines and upload it again."),
    IMAGE_MISSING(409, 5, "An image is missing", "Upload an archive that has it, for the platform of this host."),
    PORT_TAKEN(409, 5, "A port is taken", "End the program that has it, or use another port."),
    HOST_UNFIT(409, 5, "The host cannot run it", "Set up on that host what is missing, or choose another host."),
    UPGRADE_REFUSED(409, 5, "The cluster cannot go to that version", "Choose another version."),
    SETTING_UNKNOWN(404, 4, "No such setting", "Look at the Configuration page."),
    SETTING_INVALID(400, 2, "The setting's value is not valid", "Look at its help on the Configuration page."),
    STORE_FULL(507, 5, "The store is full", "Remove content or raise store.quota in etc/bowline.yaml."),
    SIGN_IN_REQUIRED(401, 3, "Sign-in required", "Sign in, or send an API token."),
    SIGN_IN_FAILED(401, 3, "Wrong name or password", "Try again."),
    SIGN_IN_THROTTLED(429, 3, "Too many failed sign-ins", "Wait a moment and try again."),
    FORBIDDEN(403, 3, "Your role does not allow this", "Ask an admin."),
    CROSS_SITE(403, 3, "The request came from another site", "Use the Local UI of this host, or an API token."),
    HOST_NAME_UNKNOWN(
            421,
            3,
            "This host is not known by that name",
            "Use one of its addresses, or add the name to etc/bowline.yaml."),
    SETUP_DONE(409, 5, "First-run setup is already done", "Sign in."),
    SETUP_CODE_WRONG(
            403, 3, "The setup code is wrong", "Read it on the console, or in data/ui/setup-code on the host."),
    PASSWORD_WEAK(400, 2, "The password is too weak", "Use four unrelated words, or at least 12 random characters."),
    USER_UNKNOWN(404, 4, "No such user", "Look at the Access page, or at user:list."),
    USER_EXISTS(409, 5, "There is a user of that name", "Choose another name."),
    USER_NAME_INVALID(400, 2, "The user's name is not valid", "Use 1 to 64 printable characters, without / \\ % and ;"),
    ROLE_UNKNOWN(
            400, 2, "No such role", "Use viewer, operator, deployer or admin; for an API token also pull or metrics."),
    ADMIN_NEEDED(409, 5, "There would be no admin", "Add an admin first."),
    SESSION_UNKNOWN(404, 4, "No such session", "Look at the Access page, or at user:sessions."),
    API_TOKEN_UNKNOWN(404, 4, "No such API token", "Look at the Access page, or at user:tokens."),
    CERTIFICATE_INVALID(
            400,
            2,
            "The certificate cannot be used",
            "Give the server's certificate in PEM first, and then those that signed it, in order."),
    CERTIFICATE_KEY_INVALID(
            400,
            2,
            "The key cannot be used",
            "Give the key that the certificate was made for, in PEM and without a passphrase (openssl pkey -in KEY)."),
    CERTIFICATE_IN_FILES(
            409, 5, "The certificate comes from files on the host", "Replace or delete the files in etc/tls."),
    CERTIFICATE_UNREADABLE(
            409,
            5,
            "A file of the certificate cannot be read",
            "Put both cert.pem and key.pem into etc/tls, and let the agent's user read them."),
    REQUEST_INVALID(400, 2, "The request is not valid", "Look at openapi.json."),
    REQUEST_TOO_LARGE(413, 2, "The request is too large", "Send less."),
    REQUEST_TOO_SLOW(429, 5, "The request arrives too slowly", "Send it in one go, and fewer at once."),
    NOT_FOUND(404, 4, "Nothing here", "Look at openapi.json."),
    METHOD_NOT_ALLOWED(405, 2, "Not that way", "Look at openapi.json."),
    STARTING(503, 7, "This part of the agent is starting", "Try again in a few seconds."),
    CANNOT_START(
            503,
            7,
            "A part of the agent cannot start",
            "Mend what is named here; the agent goes on by itself then, without a restart."),
    BEING_UPDATED(503, 7, "This part of the agent is being updated", "Try again in a second."),
    INTERNAL(500, 1, "The agent failed", "Look at the agent's log.");

    private final int status;
    private final int exitCode;
    private final String title;
    private final String fix;

    Refusal(int status, int exitCode, String title, String fix) {
        this.status = status;
        this.exitCode = exitCode;
        this.title = title;
        this.fix = fix;
    }

    @Override
    public int status() {
        return status;
    }

    @Override
    public int exitCode() {
        return exitCode;
    }

    @Override
    public String title() {
        return title;
    }

    @Override
    public String fix() {
        return fix;
    }

    @Override
    public String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The refusal of that name on the wire; {@link #INTERNAL} for one that this release does not know. */
    public static Refusal ofCode(String code) {
        for (Refusal refusal : values()) {
            if (refusal.code().equals(code)) {
                return refusal;
            }
        }
        return INTERNAL;
    }
}
