package io.runink.web.http;

import io.runink.api.error.RuninkException;
import io.runink.api.web.WebSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLContext;
import org.eclipse.jetty.alpn.server.ALPNServerConnectionFactory;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.http2.server.HTTP2ServerConnectionFactory;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.unixdomain.server.UnixDomainServerConnector;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.jspecify.annotations.Nullable;

/** Listens on a network address, and on a Unix socket for the owner of the home. */
public final class HttpServer implements AutoCloseable {

    /** Tokens that list many groups exceed the usual 8 KiB. */
    private static final int HEADER_BYTES_MAX = 32 * 1024;

    /** Four heartbeat intervals of an idle event stream. */
    private static final long IDLE_MILLIS = 60_000;

    /** Each connection may carry an event stream. */
    private static final int CONNECTIONS_MAX = 1024;

    /** For Jetty's internal work; requests run on virtual threads. */
    private static final int THREADS_MAX = 16;

    private static final long STOP_MILLIS = 2_000;

    private final Server server;
    private final JettyHandler handler;
    private final ServerConnector network;
    private final URI address;

    private HttpServer(Server server, JettyHandler handler, ServerConnector network, URI address) {
        this.server = server;
        this.handler = handler;
        this.network = network;
        this.address = address;
    }

    /**
     * Starts listening.
     *
     * @param tls required unless the address is loopback
     * @param socket for the owner's requests; replaced if it exists
     * @throws RuninkException if the address is unavailable or requires TLS
     */
    public static HttpServer open(
            WebSettings settings,
            @Nullable SSLContext tls,
            Path socket,
            AccessLog log,
            Responder responder) {
        if (tls == null && !isLoopback(settings.host())) {
            throw WebError.TLS_NEEDED.exception(
                    "'--http "
                            + settings.host()
                            + "' is not a loopback address, so it requires TLS",
                    "add '--certificate FILE --certificate-key FILE', or listen on 127.0.0.1");
        }
        QueuedThreadPool threads = new QueuedThreadPool(THREADS_MAX, 2);
        threads.setName("runink-web");
        threads.setDaemon(true);
        threads.setVirtualThreadsExecutor(Executors.newVirtualThreadPerTaskExecutor());
        Server server = new Server(threads);
        server.setStopTimeout(STOP_MILLIS);
        JettyHandler handler = new JettyHandler(responder, log);
        server.setHandler(handler);
        server.setErrorHandler(new JettyErrors());
        ServerConnector network = network(server, tls);
        network.setHost(settings.host());
        network.setPort(settings.port());
        server.setConnectors(new Connector[] {network, local(server, socket)});
        server.addBean(new NetworkConnectionLimit(CONNECTIONS_MAX, server));
        try {
            Files.deleteIfExists(socket);
            server.start();
        } catch (Exception e) {
            stop(server);
            throw new RuninkException(
                    WebError.CANNOT_LISTEN.problem(
                            "cannot listen on '--http %s:%d' (%s)"
                                    .formatted(settings.host(), settings.port(), reason(e)),
                            "free the port, or use another one"),
                    e);
        }
        return new HttpServer(
                server, handler, network, address(settings, network.getLocalPort(), tls));
    }

    private static ServerConnector network(Server server, @Nullable SSLContext tls) {
        HttpConfiguration configuration = configuration();
        HttpConnectionFactory http = new HttpConnectionFactory(configuration);
        ServerConnector connector;
        if (tls == null) {
            connector = new ServerConnector(server, 1, 1, http);
        } else {
            SecureRequestCustomizer secure = new SecureRequestCustomizer();
            // A proxy or tunnel may use a host name that is not in the certificate.
            secure.setSniHostCheck(false);
            configuration.addCustomizer(secure);
            SslContextFactory.Server context = new SslContextFactory.Server();
            context.setSslContext(tls);
            context.setIncludeProtocols("TLSv1.3");
            HTTP2ServerConnectionFactory http2 = new HTTP2ServerConnectionFactory(configuration);
            ALPNServerConnectionFactory alpn = new ALPNServerConnectionFactory();
            alpn.setDefaultProtocol(http.getProtocol());
            connector =
                    new ServerConnector(
                            server,
                            1,
                            1,
                            new SslConnectionFactory(context, alpn.getProtocol()),
                            alpn,
                            http2,
                            http);
        }
        connector.setIdleTimeout(IDLE_MILLIS);
        return connector;
    }

    private static UnixDomainServerConnector local(Server server, Path socket) {
        UnixDomainServerConnector connector =
                new UnixDomainServerConnector(
                        server, 1, 1, new HttpConnectionFactory(configuration()));
        connector.setUnixDomainPath(socket);
        connector.setIdleTimeout(IDLE_MILLIS);
        return connector;
    }

    private static HttpConfiguration configuration() {
        HttpConfiguration configuration = new HttpConfiguration();
        configuration.setRequestHeaderSize(HEADER_BYTES_MAX);
        configuration.setSendServerVersion(false);
        // Alert keys contain a slash, so path segments are decoded separately.
        configuration.setUriCompliance(
                UriCompliance.DEFAULT.with(
                        "runink",
                        UriCompliance.Violation.AMBIGUOUS_PATH_SEPARATOR,
                        UriCompliance.Violation.AMBIGUOUS_PATH_ENCODING));
        configuration.setRelativeRedirectAllowed(true);
        return configuration;
    }

    private static URI address(WebSettings settings, int port, @Nullable SSLContext tls) {
        URI url = settings.publicUrl();
        if (url != null) {
            return url;
        }
        String host = settings.host().contains(":") ? "[" + settings.host() + "]" : settings.host();
        return URI.create(
                (tls == null ? "http://" : "https://") + host + ":" + port + settings.base());
    }

    /** Returns whether only this machine can reach an address. */
    public static boolean isLoopback(String host) {
        try {
            return InetAddress.getByName(host).isLoopbackAddress();
        } catch (UnknownHostException e) {
            return false;
        }
    }

    private static String reason(Exception e) {
        Throwable cause = e;
        while (!(cause instanceof IOException) && cause.getCause() != null) {
            cause = cause.getCause();
        }
        Throwable deepest = cause.getCause() == null ? cause : cause.getCause();
        return String.valueOf(deepest.getMessage());
    }

    /** Returns the public URL, with a trailing slash. */
    public URI address() {
        return address;
    }

    /** Returns the local port. */
    public int port() {
        return network.getLocalPort();
    }

    @Override
    public void close() {
        handler.interrupt();
        stop(server);
    }

    private static void stop(Server server) {
        try {
            server.stop();
        } catch (Exception e) {
            throw new IllegalStateException("cannot stop the HTTP server", e);
        }
    }
}
