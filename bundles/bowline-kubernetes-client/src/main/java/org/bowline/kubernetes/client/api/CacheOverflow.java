package org.bowline.kubernetes.client.api;

/**
 * Why the cluster's objects cannot be cached.
 *
 * @param cause a clause that names the limit and, if they are known, the objects that exceed it
 */
public record CacheOverflow(String cause) {}
