package io.runink.signin;

import io.runink.api.access.Principal;
import io.runink.api.barn.Barn;
import io.runink.api.command.KernelInfo;
import io.runink.api.secret.Sealer;
import io.runink.api.secret.SecretProvider;
import io.runink.api.web.SignIn;
import io.runink.api.web.SignIn.Check;
import io.runink.api.web.WebAnswer;
import io.runink.api.web.WebRequest;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/** Publishes sign-in as a service. */
@Component
public final class SignInComponent implements SignIn {

    /** Sorted by ascending service ranking, as Declarative Services provides them. */
    @Reference(cardinality = ReferenceCardinality.AT_LEAST_ONE, policy = ReferencePolicy.DYNAMIC)
    private volatile List<SecretProvider> secrets = List.of();

    private final SignInService service;

    /** Called by Declarative Services. */
    @Activate
    public SignInComponent(
            @Reference KernelInfo kernel, @Reference Barn barn, @Reference Sealer sealer) {
        this.service =
                new SignInService(
                        kernel.workspace().resolve("access/sign-in.toml"),
                        barn,
                        sealer,
                        this::secret,
                        InstantSource.system());
    }

    /** Looks up a secret in the vault first, then in lower-ranked providers. */
    private String secret(String name) {
        int slash = name.indexOf('/');
        byte[] value =
                secrets.reversed().stream()
                        .flatMap(it ->
                                it
                                        .open(name.substring(0, slash), name.substring(slash + 1))
                                        .stream())
                        .findFirst()
                        .orElseThrow(() ->
                                SignInError.BAD_SETTING.exception(
                                        "the client secret '" + name + "' does not exist",
                                        "create it with 'runi secrets put NAME --herd HERD'"));
        try {
            return new String(value, StandardCharsets.UTF_8);
        } finally {
            Arrays.fill(value, (byte) 0);
        }
    }

    @Override
    public Optional<Principal> caller(WebRequest request) {
        return service.caller(request);
    }

    @Override
    public WebAnswer answer(WebRequest request) {
        return service.answer(request);
    }

    @Override
    public String ownersLink() {
        return service.ownersLink();
    }

    @Override
    public Optional<URI> publicUrl() {
        return service.publicUrl();
    }

    @Override
    public List<Check> checks() {
        return service.checks();
    }
}
