package org.bowline.driver.kubernetes.access;

import org.bowline.api.identity.HostId;
import org.bowline.api.rest.Accounts;
import org.jspecify.annotations.Nullable;

/**
 * The record of a kubeconfig. It contains no secret.
 *
 * @param id sorts after the ids of all earlier kubeconfigs
 * @param issuer the id of the keys that signed the certificate
 */
public record IssuedKubeconfig(String id, Grant grant, Owner owner, String issuer) {
    static final String USER_PREFIX = "bowline:kubeconfig:";

    /**
     * Who created a kubeconfig.
     *
     * @param account see {@link Accounts#hasLostRole}; null for the host's own command line
     * @param host where the kubeconfig was created
     */
    public record Owner(String name, @Nullable String account, HostId host) {
        boolean belongsToGroup() {
            return account != null && account.startsWith(Accounts.GROUP_ACCOUNT);
        }
    }

    /** Returns the name of the Kubernetes user. */
    public String user() {
        return USER_PREFIX + id;
    }
}
