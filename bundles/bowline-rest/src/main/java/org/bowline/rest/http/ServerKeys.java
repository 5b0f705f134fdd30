package org.bowline.rest.http;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.bowline.api.identity.Host;
import org.bowline.api.identity.Identity;
import org.bowline.base.file.StateFile;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Manages the key of the HTTPS listener: the site's key if one is installed, otherwise the host's. Thread-safe. */
@Component(service = ServerKeys.class)
public final class ServerKeys {
    private final Identity identity;
    private final JettyTuning jetty;
    private final Path directory;
    private final StateFile file;
    private volatile Optional<ServerKey> site; // writes are guarded by this

    @Activate
    public ServerKeys(@Reference Host host, @Reference Identity identity, @Reference JettyTuning jetty)
            throws IOException {
        this.identity = identity;
        this.jetty = jetty;
        this.directory = host.data().resolve("ui");
        this.file = new StateFile(directory.resolve("certificate.pem"));
        this.site = file.readOrSetAside(bytes -> ServerKeyParser.parse(new String(bytes, StandardCharsets.UTF_8)));
    }

    /** Returns the site's key, or empty if the host's own key is in use. */
    public Optional<ServerKey> site() {
        return site;
    }

    /** Returns the key that is currently in use. */
    public ServerKey current() {
        return site.orElseGet(this::hostKey);
    }

    /**
     * Installs a certificate and its key, and starts using them.
     *
     * @return false if they are already in use
     * @throws org.bowline.api.RefusedException {@code CERTIFICATE_INVALID}, {@code CERTIFICATE_KEY_INVALID}
     */
    public synchronized boolean install(String pem) throws IOException {
        ServerKey next = ServerKeyParser.parse(pem);
        if (next.chain().equals(current().chain())) {
            return false;
        }
        try {
            serve(next);
            file.write(pem.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            serve(current());
            throw e;
        }
        site = Optional.of(next);
        return true;
    }

    /** Removes the site's key and reverts to the host's own key. */
    public synchronized void remove() throws IOException {
        serve(hostKey());
        file.delete();
        site = Optional.empty();
    }

    /** Returns the file from which Jetty reads the current key. */
    synchronized KeyFile keyFile() throws IOException {
        return KeyFile.of(identity.id(), current(), directory);
    }

    private void serve(ServerKey key) throws IOException {
        KeyFile.of(identity.id(), key, directory);
        jetty.reloadKeyFile();
    }

    private ServerKey hostKey() {
        return new ServerKey(identity.privateKey(), List.of(identity.certificate()));
    }
}
