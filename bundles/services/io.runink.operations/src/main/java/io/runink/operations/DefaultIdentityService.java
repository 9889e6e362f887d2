package io.runink.operations;

import io.runink.api.access.AccessRequest;
import io.runink.api.access.Action;
import io.runink.api.access.Authorizer;
import io.runink.api.access.Policy;
import io.runink.api.access.PolicyVersion;
import io.runink.api.access.Principal;
import io.runink.api.access.Verdict;
import io.runink.api.web.SignIn;
import io.runink.api.web.WebServer;
import io.runink.service.Caller;
import io.runink.service.ServiceError;
import io.runink.service.access.IdentityService;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.ServiceContext;
import java.net.URI;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Derives the rights of a caller from the policies in the Barn. */
@Component(service = IdentityService.class)
public final class DefaultIdentityService implements IdentityService {

    private static final String SIGN_OUT = "sign-in/out";

    private final Services services;
    private final Supplier<Authorizer> authorizer;
    private final Supplier<WebServer> webServer;
    private final Supplier<SignIn> signIn;

    @Activate
    public DefaultIdentityService(@Reference Services services) {
        this.services = services;
        this.authorizer = services.lazy(Authorizer.class);
        this.webServer = services.lazy(WebServer.class);
        this.signIn = services.lazy(SignIn.class);
    }

    @Override
    public Identity whoAmI(Caller caller) {
        Principal who = caller.who();
        ServiceContext context = new ServiceContext(services, caller);
        List<String> herds = List.copyOf(context.barn().image().herds().keySet());
        Map<String, Map<String, String>> denials = new TreeMap<>();
        if (!isOwner(who)) {
            // A user who may not read the policies may still see their decisions.
            SortedMap<String, PolicyVersion> policies =
                    context.platformBarn().image().governance().policies();
            Stream.concat(herds.stream(), Stream.of(Policy.ALL))
                    .forEach(it -> denials.put(it, denials(authorizer.get(), who, it, policies)));
        }
        return new Identity(who.name(), isOwner(who), who.groups(), herds, denials, SIGN_OUT);
    }

    private static Map<String, String> denials(
            Authorizer authorizer,
            Principal who,
            String herd,
            SortedMap<String, PolicyVersion> policies) {
        Map<String, String> reasons = new TreeMap<>();
        for (Action action : Action.values()) {
            Verdict verdict =
                    authorizer.judge(
                            new AccessRequest(who, action, herd, "", Instant.now()), policies);
            if (action != Action.RUN_WORK && !verdict.permitted()) {
                reasons.put(action.text(), verdict.reason());
            }
        }
        return reasons;
    }

    @Override
    public Principal actAs(Caller caller, Principal user) {
        Principal who = caller.who();
        if (isOwner(who)) {
            return user;
        }
        if (user.kind() != who.kind() || !user.name().equals(who.name())) {
            throw new ServiceContext(services, caller)
                    .denied(
                            "user.impersonate",
                            Policy.ALL,
                            ServiceError.FORBIDDEN.exception(
                                    who
                                            + " may not act as "
                                            + user
                                            + ": only the owner of the home may act as another"
                                            + " user",
                                    "omit --as"));
        }
        // Users retain their groups, to which forbid rules may apply.
        return who;
    }

    @Override
    public ConsoleLink ownerLink(Caller caller) {
        if (!isOwner(caller.who())) {
            throw new ServiceContext(services, caller)
                    .denied(
                            "user.impersonate",
                            Policy.ALL,
                            ServiceError.FORBIDDEN.exception(
                                    caller.who() + " may not sign in as the owner of the home",
                                    "open the console's URL and sign in there"));
        }
        // Without these options the web server never starts, so do not wait for it.
        if (!Files.exists(services.kernel().home().resolve("run/http.options"))) {
            throw noConsole();
        }
        URI address = webServer.get().address().orElseThrow(DefaultIdentityService::noConsole);
        return new ConsoleLink(address + signIn.get().ownersLink().replaceFirst("^/", ""));
    }

    private static RuntimeException noConsole() {
        return ServiceError.NO_CONSOLE.exception(
                "no server with a console is running for this home",
                "run 'runi server restart --http 127.0.0.1:7400'");
    }

    private static boolean isOwner(Principal who) {
        return who.kind() == Principal.Kind.OWNER;
    }
}
