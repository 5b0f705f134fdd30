package org.bowline.rest.auth;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.base.file.StateFile;
import org.bowline.spi.rest.ApiJson;

/**
 * The local users of this host: the stored users and the provisioned admin. Reads are thread-safe; writes must be
 * serialised by the caller.
 */
final class HostUsers {
    /**
     * A new password for the provisioned admin. It applies only as long as the admin's entry in the configuration is
     * unchanged.
     */
    record NewPassword(User provisioned, String hash) {}

    private final StateFile file;
    private final StateFile passwordFile;
    private final StateFile retainedFile;
    private final Optional<User> inConfiguration;
    private volatile Optional<User> provisioned;
    private volatile List<User> stored;

    HostUsers(Path directory, Optional<User> inConfiguration) throws IOException {
        this.file = new StateFile(directory.resolve("users.json"));
        this.passwordFile = new StateFile(directory.resolve("admin-password.json"));
        this.retainedFile = new StateFile(directory.resolve("kept-admins.json"));
        this.inConfiguration = inConfiguration;
        this.stored = file.readOrSetAside(bytes -> List.of(ApiJson.MAPPER.readValue(bytes, User[].class)))
                .orElse(List.of());
        Optional<NewPassword> changed =
                passwordFile.readOrSetAside(bytes -> ApiJson.MAPPER.readValue(bytes, NewPassword.class));
        this.provisioned = inConfiguration.map(admin -> changed.filter(later -> admin.equals(later.provisioned()))
                .map(later -> admin.withHash(later.hash()))
                .orElse(admin));
    }

    Optional<User> provisioned() {
        return provisioned;
    }

    List<User> stored() {
        return stored;
    }

    void store(List<User> next) throws IOException {
        file.write(ApiJson.bytes(next));
        stored = List.copyOf(next);
    }

    /** Changes the password hash of the provisioned admin. */
    void storeProvisionedHash(String hash) throws IOException {
        User admin = inConfiguration.orElseThrow();
        passwordFile.write(ApiJson.bytes(new NewPassword(admin, hash)));
        provisioned = Optional.of(admin.withHash(hash));
    }

    /** Adds the admins of a former group to this host's users, and records where they came from. */
    void retain(List<User> admins) throws IOException {
        retainedFile.write(ApiJson.bytes(admins));
        store(Stream.concat(stored.stream(), admins.stream()).toList());
    }

    /**
     * Returns the stored users, except admins who were {@link #retain retained} from a former group and have not been
     * modified since.
     */
    List<User> withoutRetained() throws IOException {
        List<User> kept = retainedFile
                .readOrSetAside(bytes -> List.of(ApiJson.MAPPER.readValue(bytes, User[].class)))
                .orElse(List.of());
        return stored.stream().filter(user -> !kept.contains(user)).toList();
    }
}
