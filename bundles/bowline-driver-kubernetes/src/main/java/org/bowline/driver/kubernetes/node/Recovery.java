package org.bowline.driver.kubernetes.node;

import org.bowline.api.identity.HostId;

/**
 * The latest request to rebuild etcd from one node. It is stored in the group's state, so nodes that are off carry it
 * out when they return.
 *
 * @param cluster the cluster id
 * @param epoch increases with each request
 * @param seed the node whose data is kept; all other members join it without data
 * @param snapshot the name of the seed's snapshot to restore; empty to keep its current data
 */
public record Recovery(String cluster, long epoch, HostId seed, String snapshot) {}
