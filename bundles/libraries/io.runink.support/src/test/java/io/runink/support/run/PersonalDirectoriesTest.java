package io.runink.support.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PersonalDirectoriesTest {

    private static final PersonalDirectories MAIL = new PersonalDirectories(Set.of("email"), "b");

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    email=ada/p.csv              | email=***/p.csv
                    /in/day=1/E-Mail=a%40b/p.csv | /in/day=1/E-Mail=***/p.csv
                    e%20mail=O'Brien $1/         | e%20mail=***/
                    email=a=b/email=c/p.csv      | email=***/email=***/p.csv
                    in/email=ada                 | in/email=***
                    my_email=ada/100%=1/p.csv    | my_email=ada/100%=1/p.csv
                    """)
    void aPathAndAMessageHideTheSameValues(String path, String hidden) {
        assertThat(MAIL.hidden(path)).isEqualTo(hidden);
        assertThat(MAIL.hidden(MAIL.coded(path))).isEqualTo(hidden);
        assertThat(MAIL.inMessage("'day=…' in '" + path + "' or a/b"))
                .isEqualTo("'day=…' in '" + hidden + "' or a/b");
    }

    @Test
    void aMessageKeepsPatternsAndOptions() {
        String message = "'in/email=*/a.csv' has 'email=…'; add email=\"x\"";
        assertThat(MAIL.inMessage(message)).isEqualTo(message);
    }

    @Test
    void theNameInADeadLetterMeansOneFileInOneBarn() {
        String name = MAIL.coded("email=ada/p.csv");
        assertThat(name).matches("email=\\*{3}[0-9a-f]{16}/p.csv").isEqualTo(MAIL.coded(name));
        assertThat(PersonalDirectories.means(name, "/in/email=ada/p.csv", "b")).isTrue();
        assertThat(PersonalDirectories.means(name, "/in/email=bob/p.csv", "b")).isFalse();
        assertThat(PersonalDirectories.means(name, "/in/email=ada/p.csv", "c")).isFalse();
        assertThat(PersonalDirectories.means("email=a/p.csv", "/in/email=a/p.csv", "b")).isTrue();
        assertThat(MAIL.like(List.of("email=ada/p.csv")).columns()).isEmpty();
    }
}
