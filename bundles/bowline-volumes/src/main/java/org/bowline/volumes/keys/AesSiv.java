package org.bowline.volumes.keys;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * AES-SIV (RFC 5297) with one string of associated data: authenticated encryption that gives equal messages the same
 * ciphertext. Not thread-safe.
 *
 * <p>The JDK lacks this mode. It is composed of the JDK's CBC and CTR, because those use the CPU's AES instructions on
 * whole buffers.
 */
public final class AesSiv {
    private static final int BLOCK = 16; // bytes
    private static final int SLICE = 8 << 10; // bytes; the JVM uses AES instructions only after many calls

    private final Cipher cbc = Cipher.getInstance("AES/CBC/NoPadding");
    private final Cipher ctr = Cipher.getInstance("AES/CTR/NoPadding");
    private final byte[] discarded = new byte[SLICE];
    private final SecretKeySpec ctrKey;
    private final byte[] fullBlockSubkey;
    private final byte[] paddedBlockSubkey;
    private final byte[] macOfZero;

    /** @param key two AES keys: the first authenticates, and the second encrypts */
    public AesSiv(byte[] key) throws GeneralSecurityException {
        int half = key.length / 2;
        cbc.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(key, 0, half, "AES"), new IvParameterSpec(new byte[BLOCK]));
        ctrKey = new SecretKeySpec(key, half, half, "AES");
        fullBlockSubkey = doubled(cbc.doFinal(new byte[BLOCK]));
        paddedBlockSubkey = doubled(fullBlockSubkey);
        macOfZero = finishCmac(new byte[BLOCK]);
    }

    /**
     * Returns the header, which is authenticated but not encrypted, followed by the synthetic IV and the ciphertext.
     */
    public byte[] encrypt(byte[] header, byte[] plaintext, int length) throws GeneralSecurityException {
        byte[] iv = s2v(header, plaintext, length);
        byte[] message = Arrays.copyOf(header, header.length + BLOCK + length);
        System.arraycopy(iv, 0, message, header.length, BLOCK);
        applyCtr(iv, plaintext, 0, message, header.length + BLOCK);
        return message;
    }

    /**
     * Returns the plaintext of a result of {@link #encrypt}.
     *
     * @throws AEADBadTagException if the message was changed, or has another key
     */
    public byte[] decrypt(byte[] message, int headerLength) throws GeneralSecurityException {
        int start = headerLength + BLOCK;
        if (message.length < start) {
            throw new AEADBadTagException("the message is truncated");
        }
        byte[] iv = Arrays.copyOfRange(message, headerLength, start);
        byte[] plaintext = new byte[message.length - start];
        applyCtr(iv, message, start, plaintext, 0);
        if (!MessageDigest.isEqual(iv, s2v(Arrays.copyOf(message, headerLength), plaintext, plaintext.length))) {
            throw new AEADBadTagException("the message is not authentic");
        }
        return plaintext;
    }

    /** Fills the rest of the output. */
    private void applyCtr(byte[] iv, byte[] in, int inStart, byte[] out, int outStart) throws GeneralSecurityException {
        byte[] counter = iv.clone();
        counter[8] &= 0x7f;
        counter[12] &= 0x7f;
        ctr.init(Cipher.ENCRYPT_MODE, ctrKey, new IvParameterSpec(counter));
        int length = out.length - outStart;
        int at = 0;
        for (; length - at > SLICE; at += SLICE) {
            ctr.update(in, inStart + at, SLICE, out, outStart + at);
        }
        ctr.doFinal(in, inStart + at, length - at, out, outStart + at);
    }

    /** See section 2.4 of the RFC. */
    private byte[] s2v(byte[] header, byte[] plaintext, int length) throws GeneralSecurityException {
        byte[] mask = xorEnd(doubled(macOfZero), finishCmac(header));
        if (length < BLOCK) {
            return finishCmac(xorEnd(padded(Arrays.copyOf(plaintext, length)), doubled(mask)));
        }
        int unmasked = (length - BLOCK) / BLOCK * BLOCK;
        updateCmac(plaintext, unmasked);
        return finishCmac(xorEnd(Arrays.copyOfRange(plaintext, unmasked, length), mask));
    }

    /** Adds whole blocks, which must not be the last ones, to a CMAC (RFC 4493). */
    private void updateCmac(byte[] data, int length) throws GeneralSecurityException {
        for (int at = 0; at < length; at += SLICE) {
            cbc.update(data, at, Math.min(SLICE, length - at), discarded);
        }
    }

    private byte[] finishCmac(byte[] rest) throws GeneralSecurityException {
        int lastStart = Math.max(0, rest.length - 1) / BLOCK * BLOCK;
        updateCmac(rest, lastStart);
        byte[] last = Arrays.copyOfRange(rest, lastStart, rest.length);
        return cbc.doFinal(
                last.length == BLOCK ? xorEnd(last, fullBlockSubkey) : xorEnd(padded(last), paddedBlockSubkey));
    }

    private static byte[] padded(byte[] partial) {
        byte[] block = Arrays.copyOf(partial, BLOCK);
        block[partial.length] = (byte) 0x80;
        return block;
    }

    /** Changes the last 16 bytes of the target, and returns the target. */
    private static byte[] xorEnd(byte[] target, byte[] block) {
        for (int i = 0; i < BLOCK; i++) {
            target[target.length - BLOCK + i] ^= block[i];
        }
        return target;
    }

    /** Multiplies by two in GF(2^128), in constant time. */
    private static byte[] doubled(byte[] block) {
        ByteBuffer in = ByteBuffer.wrap(block);
        long high = in.getLong();
        long low = in.getLong();
        return ByteBuffer.allocate(BLOCK)
                .putLong((high << 1) | (low >>> 63))
                .putLong((low << 1) ^ ((high >> 63) & 0x87))
                .array();
    }
}
