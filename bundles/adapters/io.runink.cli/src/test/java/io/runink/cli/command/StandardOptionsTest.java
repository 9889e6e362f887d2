package io.runink.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.access.Principal;
import java.util.List;
import org.junit.jupiter.api.Test;

final class StandardOptionsTest {

    @Test
    void theUserIsReadFromEitherFormOfTheOptionButNotFromOperands() {
        assertThat(StandardOptions.named(List.of("runs", "--as", "alice")))
                .contains(Principal.user("alice"));
        assertThat(StandardOptions.named(List.of("runs", "--as=bob")))
                .contains(Principal.user("bob"));
        assertThat(StandardOptions.named(List.of("runs", "--", "--as=bob"))).isEmpty();
    }
}
