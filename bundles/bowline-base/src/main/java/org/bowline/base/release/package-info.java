/**
 * The file format of releases.
 *
 * <p>A release is a plain ustar archive that {@code tar} can list and unpack. Hosts do not use a tar parser: everything
 * after the first member is determined by the signed manifest, and is verified byte by byte.
 *
 * <ol>
 *   <li>{@code bowline-release.json}, at most 4 MiB: a DSSE v1 envelope. Its payload is the manifest's JSON, each
 *       signature is Ed25519 over the envelope's PAE, and a key's id is the SHA-256 of its DER SPKI in hex. An unsigned
 *       release has no signatures.
 *   <li>One member for each entry of the manifest's {@code files}, in that order.
 *   <li>Two blocks of zeros, followed by nothing else.
 * </ol>
 *
 * {@link TarHeader} generates each header from the member's path and size. A path of more than 100 characters is split
 * at the first slash that leaves 100 or fewer, and the first part is stored in the {@code prefix} field. Contents are
 * padded with zeros to a multiple of 512 bytes.
 *
 * <p>{@code repository/} contains a Maven repository with the jars and the feature repository that lists them. A
 * release with a {@code product} contains a complete agent under {@code home/}, and need not contain any features.
 */
@NullMarked
package org.bowline.base.release;

import org.jspecify.annotations.NullMarked;
