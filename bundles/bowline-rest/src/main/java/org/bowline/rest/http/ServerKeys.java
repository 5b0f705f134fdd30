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

/** The key of the HTTPS listener: the site's if one is installed, else the host's own. Safe for use by any thread. */
@Component(service = ServerKeys.class)
public final class ServerKeys {
    private final Identity identity;
    private final JettyTuning jetty;
    private final Path directory;
    private final StateFile file;
    private volatile Optional<ServerKey> site; // written under this

    @Activate
    public ServerKeys(@Reference Host host, @Reference Identity identity, @Reference JettyTuning jetty)
            throws IOException {
        this.identity = identity;
        this.jetty = jetty;
        this.directory = host.data().resolve("ui");
        this.file = new StateFile(directory.resolve("certificate.pem"));
        this.site = file.readOrSetAside(bytes -> ServerKeyParser.parse(new String(bytes, StandardCharsets.UTF_8)));
    }

    /** The site's key; empty while the host's own serves. */
    public Optional<ServerKey> site() {
        return site;
    }

    /** The key that serves. */
    public ServerKey current() {
        return site.orElseGet(this::ofHost);
    }

    /**
     * Serves with that key from now on.
     *
     * @return false if it serves already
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

    /** Serves with the host's own key from now on. */
    public synchronized void remove() throws IOException {
        serve(ofHost());
        file.delete();
        site = Optional.empty();
    }

    /** The file from which Jetty reads the key that serves. */
    synchronized KeyFile keyFile() throws IOException {
        return KeyFile.of(identity.id(), current(), directory);
    }

    private void serve(ServerKey key) throws IOException {
        KeyFile.of(identity.id(), key, directory);
        jetty.reloadKeyFile();
    }

    private ServerKey ofHost() {
        return new ServerKey(identity.privateKey(), List.of(identity.certificate()));
    }
}
