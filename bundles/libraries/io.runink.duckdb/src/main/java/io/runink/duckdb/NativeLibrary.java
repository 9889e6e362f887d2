package io.runink.duckdb;

import io.runink.api.error.RuninkException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.Arrays;
import java.util.Locale;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Calls DuckDB's C API in the native library from its Java driver. The library is installed next to
 * this module's jar, so nothing is unpacked at run time and no path needs to be configured. A slice
 * can only read that directory.
 */
@SuppressWarnings("restricted")
final class NativeLibrary {

    static final ValueLayout.OfLong NUMBER = ValueLayout.JAVA_LONG;
    static final ValueLayout.OfInt STATE = ValueLayout.JAVA_INT;
    static final java.lang.foreign.AddressLayout POINTER = ValueLayout.ADDRESS;

    /** The layout of {@code duckdb_result}: six opaque words. */
    static final MemoryLayout RESULT =
            MemoryLayout.structLayout(
                    MemoryLayout.sequenceLayout(6, ValueLayout.JAVA_LONG).withName("words"));

    private static final ConcurrentHashMap<String, MethodHandle> HANDLES =
            new ConcurrentHashMap<>();

    /** The handles that take their pointers as one array. */
    private static final ConcurrentHashMap<String, MethodHandle> SPREADERS =
            new ConcurrentHashMap<>();

    private NativeLibrary() {}

    /** Loads the library on the first call. */
    private static final class Symbols {
        static final SymbolLookup LOOKUP = load(file());
    }

    /** Loads a library for the life of this process. */
    static SymbolLookup load(Path file) {
        if (!Files.isReadable(file)) {
            throw DuckError.LIBRARY.says("the library '" + file.getFileName() + "' was not found");
        }
        try {
            return SymbolLookup.libraryLookup(file, Arena.global());
        } catch (IllegalArgumentException e) {
            throw DuckError.LIBRARY.says(
                    "the library '" + file.getFileName() + "' cannot be loaded on this machine", e);
        }
    }

    /** Returns the path of the library for this machine's system and architecture. */
    static Path file() {
        String processor = System.getProperty("os.arch", "").toLowerCase(Locale.ROOT);
        String arch = processor.equals("aarch64") ? "arm64" : processor.replace("x86_64", "amd64");
        String system = System.getProperty("os.name", "");
        String platform =
                system.startsWith("Mac")
                        ? "osx_universal"
                        : (system.startsWith("Windows") ? "windows_" : "linux_") + arch;
        CodeSource source = NativeLibrary.class.getProtectionDomain().getCodeSource();
        if (source == null) {
            throw DuckError.LIBRARY.says("the location of the module is unknown");
        }
        try {
            Path room = Path.of(source.getLocation().toURI());
            return room.resolveSibling("libduckdb_java.so_" + platform);
        } catch (URISyntaxException e) {
            throw DuckError.LIBRARY.says("the location of the module is not a file path", e);
        }
    }

    /** Looks up a function by its name without the {@code duckdb_} prefix. */
    static MethodHandle function(String name, FunctionDescriptor descriptor) {
        return HANDLES.computeIfAbsent(
                name,
                it -> {
                    MemorySegment symbol =
                            Symbols.LOOKUP
                                    .find("duckdb_" + it)
                                    .orElseThrow(() ->
                                            DuckError.LIBRARY.says(
                                                    "the library has no function duckdb_" + it));
                    return Linker.nativeLinker().downcallHandle(symbol, descriptor);
                });
    }

    private static MethodHandle ofPointers(String name, FunctionDescriptor result, int arguments) {
        MethodHandle known = SPREADERS.get(name);
        if (known != null) {
            return known;
        }
        MemoryLayout[] pointers = new MemoryLayout[arguments];
        Arrays.fill(pointers, POINTER);
        FunctionDescriptor descriptor = result.appendArgumentLayouts(pointers);
        MethodHandle spreader =
                function(name, descriptor).asSpreader(MemorySegment[].class, arguments);
        SPREADERS.put(name, spreader);
        return spreader;
    }

    /** Calls a function with pointer arguments, and returns whether it succeeded (returned 0). */
    static boolean ok(String name, MemorySegment... pointers) {
        try {
            return (int)
                            ofPointers(name, FunctionDescriptor.of(STATE), pointers.length)
                                    .invoke(pointers)
                    == 0;
        } catch (Throwable e) {
            throw broken(name, e);
        }
    }

    /** Calls a function with pointer arguments that returns an enum constant. */
    static int constant(String name, MemorySegment... pointers) {
        try {
            return (int)
                    ofPointers(name, FunctionDescriptor.of(STATE), pointers.length)
                            .invoke(pointers);
        } catch (Throwable e) {
            throw broken(name, e);
        }
    }

    /** Calls a function with pointer arguments that returns a number. */
    static long number(String name, MemorySegment... pointers) {
        try {
            return (long)
                    ofPointers(name, FunctionDescriptor.of(NUMBER), pointers.length)
                            .invoke(pointers);
        } catch (Throwable e) {
            throw broken(name, e);
        }
    }

    /** Calls a function with pointer arguments that returns a pointer. */
    static MemorySegment pointer(String name, MemorySegment... pointers) {
        try {
            return (MemorySegment)
                    ofPointers(name, FunctionDescriptor.of(POINTER), pointers.length)
                            .invoke(pointers);
        } catch (Throwable e) {
            throw broken(name, e);
        }
    }

    /** Calls a void function with pointer arguments. */
    static void run(String name, MemorySegment... pointers) {
        try {
            ofPointers(name, FunctionDescriptor.ofVoid(), pointers.length).invoke(pointers);
        } catch (Throwable e) {
            throw broken(name, e);
        }
    }

    /** Calls a function that accepts a pointer and an index, and returns a pointer. */
    static MemorySegment at(String name, MemorySegment of, long index) {
        try {
            return (MemorySegment)
                    function(name, FunctionDescriptor.of(POINTER, POINTER, NUMBER))
                            .invoke(of, index);
        } catch (Throwable e) {
            throw broken(name, e);
        }
    }

    /** Wraps an exception from a downcall, which cannot originate in the C function itself. */
    static RuninkException broken(String name, Throwable e) {
        if (e instanceof RuninkException own) {
            return own;
        }
        if (e instanceof Error error) {
            throw error;
        }
        return DuckError.FAILED.says("duckdb_" + name + " cannot be called", e);
    }

    /** Reads a C string; returns an empty string for a null pointer. */
    static String text(MemorySegment pointer) {
        return pointer.address() == 0 ? "" : pointer.reinterpret(Integer.MAX_VALUE).getString(0);
    }
}
