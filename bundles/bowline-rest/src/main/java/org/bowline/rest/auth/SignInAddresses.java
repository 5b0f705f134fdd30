package org.bowline.rest.auth;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The addresses from which users have signed in since the agent started. These addresses are exempt from the limits for
 * anonymous clients; otherwise anyone on the LAN could lock users out. Thread-safe.
 */
final class SignInAddresses {
    private static final int MAX = 1000; // the least recently used entry is evicted

    private record SignIn(String user, String source) {}

    private final Set<SignIn> signIns = new LinkedHashSet<>(); // guarded by this

    synchronized void add(String user, String source) {
        SignIn signIn = new SignIn(user, source);
        signIns.remove(signIn);
        signIns.add(signIn);
        if (signIns.size() > MAX) {
            signIns.remove(signIns.iterator().next());
        }
    }

    /** Returns whether the user has signed in from the given address. */
    synchronized boolean has(String user, String source) {
        return signIns.contains(new SignIn(user, source));
    }

    /** Returns whether any user has signed in from the given address. */
    synchronized boolean has(String source) {
        return signIns.stream().anyMatch(signIn -> signIn.source().equals(source));
    }
}
