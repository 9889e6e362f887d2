package io.runink.signin;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SettingsParserTest {

    private static final String LEAST =
            """
            public-url = "https://runink.example.com/data"
            issuer = "https://login.example.com"
            client = "runink-web"
            """;

    private static List<String> problems(String text) {
        return SettingsParser.parse("f", text) instanceof Outcome.Refused<?> refused
                ? refused.problems().stream().map(Problem::text).toList()
                : List.of();
    }

    @Test
    void threeLinesAreEnough() {
        SignInSettings settings = SettingsParser.parse("f", LEAST).orThrow();

        assertThat(settings.page("callback"))
                .hasToString("https://runink.example.com/data/sign-in/callback");
        assertThat(settings.nameClaim()).isEqualTo("email");
        assertThat(settings.scopes()).containsExactly("openid", "email", "profile");
        assertThat(settings.secureCookie()).isEqualTo("; Secure");
    }

    @Test
    void saysEverythingThatIsWrongAtOnce() {
        assertThat(problems("isuer = \"http://login.example.com\"\nclient-secret = \"plain\""))
                .hasSize(5)
                .allSatisfy(it -> assertThat(it).startsWith("RNK-SIGNIN-002 f: "))
                .anySatisfy(it -> assertThat(it).contains("did you mean 'issuer'?"))
                .noneSatisfy(it -> assertThat(it).contains("plain"));
        assertThat(problems("client = ").getFirst()).contains("the file is not valid TOML");
    }

    @Test
    void listsAreLists() {
        assertThat(problems("scopes = \"groups\"\n" + LEAST + "[workload]\nname = \"ci\""))
                .hasSize(2)
                .allSatisfy(it -> assertThat(it).contains("is not a list such as"));
        assertThat(SettingsParser.parse("f", "scopes = [\"groups\"]\n" + LEAST).orThrow().scopes())
                .contains("groups");
    }

    @Test
    void tokensTravelInPlainTextOnThisMachineAlone() {
        assertThat(problems(LEAST.replace("https://login", "http://login")))
                .singleElement()
                .asString()
                .contains("'issuer' is not an https URL or a URL of this machine");
        assertThat(problems(LEAST.replace("https://login.example.com", "http://127.0.0.1:9000")))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "//elsewhere.example.com",
                "https://elsewhere.example.com",
                ".//elsewhere.example.com",
                "/\\elsewhere.example.com",
                "javascript:alert(1)",
                "./../../elsewhere",
                "a b",
                "\r\nset-cookie: a=b"
            })
    void noLinkLeadsOutOfTheConsole(String link) {
        assertThat(Attempt.relative(link)).isEqualTo("./");
    }

    @ParameterizedTest
    @ValueSource(strings = {"./#/runs/7f3a", "./?a=b:c#/x/..", "./"})
    void aLinkOfTheConsoleStays(String link) {
        assertThat(Attempt.relative(link)).isEqualTo(link);
    }
}
