/**
 * Keeps this host's content in sync with the group's catalog. From top to bottom:
 *
 * <ol>
 *   <li>{@link ContentSync} runs a round whenever the group, another host's report or a fetch changes.
 *   <li>{@link HeldContentReconciler} compares the content on this disk with the group's catalog.
 *   <li>{@link FetchQueue} decides which missing items to fetch now. {@link FetchFailure} schedules retries.
 *   <li>{@link ContentFetch} fetches the manifests and then the chunks of one item, or of many tiny ones.
 *       {@link ItemFetch} validates each item.
 *   <li>{@link ChunkFetcher}s take chunks from the item's {@link ChunkQueue} and request them from one host at a time.
 *   <li>{@link ContentSources} selects the source and pools the channels ({@code org.bowline.content.wire}).
 *   <li>{@link OwnContentReport} reports this host's progress, and {@link HostContentReports} reads the reports of the
 *       other hosts.
 * </ol>
 *
 * <p>A host serves each chunk as soon as it has it, but hosts that report the whole item as Synced are preferred.
 */
@NullMarked
package org.bowline.content.sync;

import org.jspecify.annotations.NullMarked;
