package io.runink.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.access.Principal;
import io.runink.api.web.SignIn;
import io.runink.api.web.WebAnswer;
import io.runink.api.web.WebRequest;
import io.runink.api.web.WebSettings;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class ConsoleUrlTest {

    private static final URI OPTION = URI.create("https://option.example.com/");
    private static final URI FILE = URI.create("https://file.example.com/");

    private static final class Configured implements SignIn {
        @Override
        public Optional<URI> publicUrl() {
            return Optional.of(FILE);
        }

        @Override
        public Optional<Principal> caller(WebRequest request) {
            return Optional.empty();
        }

        @Override
        public WebAnswer answer(WebRequest request) {
            return new WebAnswer(404, "", List.of(), "");
        }

        @Override
        public String ownersLink() {
            return PATH;
        }
    }

    private static @Nullable URI url(@Nullable URI option, @Nullable SignIn signIn) {
        ConsoleUrl url = new ConsoleUrl(new WebSettings("localhost", 0, option, null, null));
        url.signIn = signIn;
        return url.get();
    }

    @Test
    void theSignInSettingsApplyUnlessTheServerHasAPublicUrl() {
        assertThat(url(OPTION, new Configured())).isEqualTo(OPTION);
        assertThat(url(null, new Configured())).isEqualTo(FILE);
        assertThat(url(null, null)).isNull();
    }
}
