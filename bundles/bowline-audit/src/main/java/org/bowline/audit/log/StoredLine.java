package org.bowline.audit.log;

import org.bowline.api.audit.AuditLine;

/**
 * A line that was read from a log.
 *
 * @param raw the bytes in the file, without the line feed
 * @param parsed the parsed line, including its own hash
 * @param prev the hash of the previous line, as recorded in this line
 */
public record StoredLine(byte[] raw, AuditLine parsed, String prev) {}
