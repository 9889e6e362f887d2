import io.runink.api.*;

class People {
    @Contract(id = "person", version = "1.0.0")
    @Masks("HidePeople")
    record Person(
            @Required String id,
            @Pii @Mask(value = Masking.PSEUDONYM, key = "people") String email,
            @Pii @Mask(value = Masking.PSEUDONYM, key = "phones") String phone,
            @Pii @Mask(Masking.REDACT) String note) {}
}
