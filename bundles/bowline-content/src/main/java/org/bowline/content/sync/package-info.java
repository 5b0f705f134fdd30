/**
 * Keeps this host's content equal to what the group wants. From top to bottom:
 *
 * <ol>
 *   <li>{@link ContentSync} does a round whenever the group, another host's report or a fetch has changed.
 *   <li>{@link HeldContentReconciler} compares the content on this disk with the group's catalog.
 *   <li>{@link FetchQueue} decides which missing contents are fetched now; {@link FetchFailure} when one is tried
 *       again.
 *   <li>{@link ContentFetch} fetches one content, or many tiny ones: the manifests, then the chunks; then
 *       {@link ItemFetch} checks each whole.
 *   <li>Up to four {@link ChunkFetcher}s take chunks from the content's {@link ChunkQueue} and ask one host after
 *       another.
 *   <li>{@link ContentSources} chooses the host to ask, and keeps the channels ({@code org.bowline.content.wire}).
 *   <li>{@link OwnContentReport} tells the others how far this host is; {@link HostContentReports} reads what they
 *       tell.
 * </ol>
 *
 * <p>A host serves each chunk as soon as it has it. But hosts are asked first that report the whole content as Synced.
 */
@NullMarked
package org.bowline.content.sync;

import org.jspecify.annotations.NullMarked;
