package io.runink.notify;

import io.runink.api.web.SignIn;
import io.runink.api.web.WebSettings;
import java.net.URI;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/**
 * The URL to which alerts link. It is a separate component, so that only a server with a console
 * activates sign-in.
 */
@Component(service = ConsoleUrl.class)
public final class ConsoleUrl {

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable SignIn signIn;

    private final WebSettings web;

    /** Called by Declarative Services. */
    @Activate
    public ConsoleUrl(@Reference WebSettings web) {
        this.web = web;
    }

    /** Returns the server's public URL, or else that of the sign-in settings, or else null. */
    @Nullable URI get() {
        SignIn current = signIn;
        return web.publicUrl() != null || current == null
                ? web.publicUrl()
                : current.publicUrl().orElse(null);
    }
}
