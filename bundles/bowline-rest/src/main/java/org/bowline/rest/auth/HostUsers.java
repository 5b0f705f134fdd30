package org.bowline.rest.auth;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.base.file.StateFile;
import org.bowline.spi.rest.ApiJson;

/**
 * The users that this host alone has: those in its state, and the admin that the operator provisioned. Any thread may
 * read; one at a time may write.
 */
final class HostUsers {
    /** The provisioned admin with a password that was set later. It counts while the configuration has the old one. */
    record NewPassword(User provisioned, String hash) {}

    private final StateFile file;
    private final StateFile passwordFile;
    private final StateFile keptFile;
    private final Optional<User> inConfiguration;
    private volatile Optional<User> provisioned;
    private volatile List<User> stored;

    HostUsers(Path directory, Optional<User> inConfiguration) throws IOException {
        this.file = new StateFile(directory.resolve("users.json"));
        this.passwordFile = new StateFile(directory.resolve("admin-password.json"));
        this.keptFile = new StateFile(directory.resolve("kept-admins.json"));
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

    /** Gives the provisioned admin another password. */
    void storeProvisionedHash(String hash) throws IOException {
        User admin = inConfiguration.orElseThrow();
        passwordFile.write(ApiJson.bytes(new NewPassword(admin, hash)));
        provisioned = Optional.of(admin.withHash(hash));
    }

    /** Stores the admins of a former group among this host's users, and remembers that they came from there. */
    void keep(List<User> admins) throws IOException {
        keptFile.write(ApiJson.bytes(admins));
        store(Stream.concat(stored.stream(), admins.stream()).toList());
    }

    /** The stored users without those who were {@link #keep kept} and have not been changed here since. */
    List<User> withoutKept() throws IOException {
        List<User> kept = keptFile.readOrSetAside(bytes -> List.of(ApiJson.MAPPER.readValue(bytes, User[].class)))
                .orElse(List.of());
        return stored.stream().filter(user -> !kept.contains(user)).toList();
    }
}
