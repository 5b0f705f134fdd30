package org.bowline.base.libc;

import com.sun.jna.Function;
import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import com.sun.jna.Platform;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Calls functions of the C library that Java has no API for. A module that uses this class needs JNA.
 *
 * <p>JNA keeps a class that is mapped with {@code Native.register} forever, and with it every version of its module, so
 * functions are looked up by name. Thread-safe.
 */
public final class CLibrary {
    private static final Map<String, Function> FUNCTIONS = new ConcurrentHashMap<>();
    private static final NativeLibrary LIBRARY;

    static {
        // By default, JNA unpacks its library into the user's home directory.
        System.getProperties().putIfAbsent("jna.tmpdir", System.getProperty("java.io.tmpdir"));
        LIBRARY = NativeLibrary.getInstance(Platform.C_LIBRARY_NAME);
    }

    private CLibrary() {}

    /** Calls a function that returns an {@code int}. Arrays are passed as pointers, and are updated by the call. */
    public static int callInt(String name, Object... arguments) {
        return function(name).invokeInt(arguments);
    }

    /** Like {@link #callInt}, for a 64-bit result. */
    public static long callLong(String name, Object... arguments) {
        return function(name).invokeLong(arguments);
    }

    /** Returns the result of this thread's last call, unless it is negative. The action completes "cannot …". */
    public static long check(long result, String action) throws IOException {
        if (result < 0) {
            throw new IOException("cannot " + action + ": " + strerror(Native.getLastError()));
        }
        return result;
    }

    /** Returns the message for a value of {@code errno}. */
    public static String strerror(int error) {
        return function("strerror").invokeString(new Object[] {error}, false);
    }

    private static Function function(String name) {
        return FUNCTIONS.computeIfAbsent(name, LIBRARY::getFunction);
    }
}
