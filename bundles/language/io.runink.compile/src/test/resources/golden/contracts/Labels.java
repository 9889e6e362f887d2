import io.runink.api.*;

/** Personal data that nothing says how to mask. */
class Labels {
    @Contract(id = "person", version = "1.0.0")
    record Person(
            @Required String id, @Pii String email, @Pii String phone, String nick, int age) {}

    @Contract(id = "order", version = "1.0.0")
    record Order(@Required String number, String person, long amount) {}

    @Contract(id = "card", version = "1.0.0")
    record Card(@Required String id, @Pii String line, String title) {}

    @Contract(id = "silent", version = "1.0.0")
    record Silent(Long total) {}

    @Contract(id = "none", version = "1.0.0")
    @Label(name = "personal-data", value = "none")
    record None(Long total) {}

    @Step("ToCard")
    static Card card(Person person) {
        return new Card(person.id(), person.email(), "");
    }

    @Step("ToSilent")
    static Silent silent(Person person) {
        return new Silent(1L);
    }

    @Step("ToNone")
    static None none(Person person) {
        return new None(1L);
    }
}
