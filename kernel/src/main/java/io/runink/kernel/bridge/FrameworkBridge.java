package io.runink.kernel.bridge;

/**
 * The protocol between the process and its embedded OSGi framework. A class on the class path and
 * the same class in a bundle have different class loaders and are different types, so the services
 * are functions of a map and use only JDK types.
 */
public final class FrameworkBridge {

    /** The service property that selects a bridge. */
    public static final String PROPERTY = "runink.bridge";

    /** Executes a command: {@code ToIntFunction<Map<String, Object>>}, returning the status. */
    public static final String COMMAND = "command";

    /** Runs a console session: like {@link #COMMAND}, with {@link #INPUT}. */
    public static final String SHELL = "shell";

    /** Reports inactive components: {@code Supplier<List<String>>}. */
    public static final String DIAGNOSIS = "diagnosis";

    /** {@code List<String>}: the command's arguments, or the script of a shell. */
    public static final String ARGUMENTS = "arguments";

    /** {@code Path}: the working directory. */
    public static final String DIRECTORY = "directory";

    /** {@code Boolean}: whether standard error is a terminal. */
    public static final String TERMINAL = "terminal";

    /** {@code Boolean}: whether standard input is a terminal. */
    public static final String TYPED = "typed";

    /** {@code String}: the permissions of files created for the caller, e.g. {@code rw-r--r--}. */
    public static final String ACCESS = "access";

    /** {@code Map<String, String>}: the caller's environment variables. */
    public static final String ENVIRONMENT = "environment";

    /** {@code Consumer<String>}, optional: tells the client which work the command waits for. */
    public static final String STARTED = "started";

    /** {@code InputStream}. */
    public static final String INPUT = "in";

    /** {@code PrintStream}. */
    public static final String OUTPUT = "out";

    /** {@code PrintStream}. */
    public static final String ERROR = "err";

    /** The byte that a console sends when it is ready for a line: ASCII ENQ. */
    public static final byte READY = 5;

    /** Framework property: the home's absolute path. */
    public static final String HOME = "runink.home";

    /**
     * Framework property: the absolute path of the permanent home; not set if that is {@link
     * #HOME}.
     */
    public static final String LASTING = "runink.home.lasting";

    /** Framework property: the distribution's absolute path. */
    public static final String DISTRIBUTION = "runink.distribution";

    /** Framework property: whether the process runs until it is stopped. */
    public static final String SERVER = "runink.server";

    /** Framework property: whether the process stays warm for a few minutes. */
    public static final String WARM = "runink.warm";

    /** Framework property: whether this is the portable client. */
    public static final String CLIENT = "runink.client";

    /** Framework property: {@code HOST:PORT} of the API; not set if the API is disabled. */
    public static final String HTTP = "runink.http";

    /** Framework property: the API's public URL behind a proxy; not set without one. */
    public static final String HTTP_PUBLIC_URL = "runink.http.public";

    /** Framework property: the API's base path; not set for the root. */
    public static final String HTTP_BASE = "runink.http.base";

    /** Framework property: the absolute path of the TLS certificate; not set without one. */
    public static final String HTTP_CERTIFICATE = "runink.http.certificate";

    /** Framework property: the absolute path of the certificate's key; not set without one. */
    public static final String HTTP_KEY = "runink.http.key";

    private FrameworkBridge() {}
}
