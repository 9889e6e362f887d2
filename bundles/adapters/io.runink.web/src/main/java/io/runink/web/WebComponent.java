package io.runink.web;

import io.runink.api.command.CommandLine;
import io.runink.api.command.KernelInfo;
import io.runink.api.error.RuninkException;
import io.runink.api.web.SignIn;
import io.runink.api.web.WebServer;
import io.runink.api.web.WebSettings;
import io.runink.service.gateway.Gateway;
import io.runink.servicekit.Services;
import io.runink.support.home.FileKind;
import io.runink.web.api.Api;
import io.runink.web.http.AccessLog;
import io.runink.web.http.Certificates;
import io.runink.web.http.HttpServer;
import io.runink.web.routes.Operations;
import io.runink.web.site.SignInPages;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the HTTP server. Without {@code WebSettings}, no class of this bundle is loaded. The server
 * starts when the Barn is ready, on a separate thread, so that no command waits for it.
 */
@Component(service = WebServer.class, immediate = true)
public final class WebComponent implements WebServer {

    private static final Logger LOG = LoggerFactory.getLogger(WebComponent.class);

    private final WebSettings settings;
    private final Services services;
    private final KernelInfo kernel;
    private final CommandLine commands;
    private final Gateway gateway;
    private final AccessLog log;
    private final Thread opening;

    /**
     * The launcher reads the server's URL, or the reason why it did not start, from these files.
     */
    private final Path url;

    private final Path problem;

    private volatile @Nullable HttpServer server;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    volatile @Nullable SignIn signIn;

    @Activate
    public WebComponent(
            @Reference WebSettings settings,
            @Reference Services services,
            @Reference CommandLine commands,
            @Reference Gateway gateway) {
        this.settings = settings;
        this.services = services;
        this.kernel = services.kernel();
        this.commands = commands;
        this.gateway = gateway;
        this.log = new AccessLog(FileKind.LOGS.in(kernel.home()), gateway::pseudonym);
        this.url = kernel.home().resolve("run/http.url");
        this.problem = kernel.home().resolve("run/http.problem");
        this.opening = Thread.ofPlatform().name("runink-web-start").daemon().start(this::open);
    }

    private void open() {
        try {
            URI outside = settings.publicUrl();
            String base = outside == null ? settings.base() : outside.getPath();
            HttpServer opened =
                    HttpServer.open(
                            settings,
                            Certificates.of(settings, this::certificate),
                            kernel.home().resolve("run/http.sock"),
                            log,
                            new RequestRouter(
                                    base,
                                    new Api(
                                            services,
                                            Operations.ALL,
                                            commands,
                                            gateway,
                                            () -> signIn),
                                    new SignInPages(() -> signIn, base)));
            server = opened;
            Files.writeString(url, opened.address() + "\n");
            LOG.info("the console is at {}", opened.address());
        } catch (RuninkException e) {
            LOG.error("{}", e.getMessage());
            write(problem, e.getMessage() + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write to the home directory", e);
        }
    }

    /** Returns this node's certificate, and writes its authority to a file for clients. */
    private Optional<X509ExtendedKeyManager> certificate() {
        Optional<X509ExtendedKeyManager> keys = gateway.certificate();
        keys.ifPresent(it -> {
            String alias = it.chooseEngineServerAlias("EC", null, null);
            X509Certificate[] chain = alias == null ? null : it.getCertificateChain(alias);
            if (chain != null) {
                write(
                        kernel.home().resolve("run/authority.pem"),
                        Certificates.pem(chain[chain.length - 1]));
            }
        });
        return keys;
    }

    private static void write(Path file, String text) {
        try {
            Files.writeString(file, text);
        } catch (IOException e) {
            LOG.warn("'{}' cannot be written", file);
        }
    }

    @Override
    public Optional<URI> address() {
        HttpServer opened = server;
        return opened == null ? Optional.empty() : Optional.of(opened.address());
    }

    @Deactivate
    void stop() throws InterruptedException, IOException {
        opening.join();
        HttpServer opened = server;
        if (opened != null) {
            opened.close();
            log.close();
            Files.deleteIfExists(url);
        }
    }
}
