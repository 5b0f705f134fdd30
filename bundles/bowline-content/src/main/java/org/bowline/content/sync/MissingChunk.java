package org.bowline.content.sync;

import java.util.List;
import org.bowline.api.content.Digest;
import org.bowline.content.chunk.Chunk;

/**
 * A chunk that this host has to fetch.
 *
 * @param bases local chunks that are probably similar to it; often empty
 */
record MissingChunk(Chunk chunk, List<Digest> bases) {}
