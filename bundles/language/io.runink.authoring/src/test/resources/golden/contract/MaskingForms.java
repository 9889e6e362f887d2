import io.runink.api.*;
import java.math.BigDecimal;
import java.time.*;
import java.util.*;

@Contract(id = "forms", version = "1.0.0")
record MaskingForms(
        @Mask(Masking.NULL) Integer a,
        @Mask(Masking.NULL) DayOfWeek b,
        @Required @Mask(Masking.GENERALIZE) LocalDate c,
        @Mask(value = Masking.GENERALIZE, to = "year") Instant d,
        @Mask(Masking.GENERALIZE) @Decimal(precision = 9, scale = 2) BigDecimal e,
        @Mask(Masking.GENERALIZE) String f,
        @Mask(value = Masking.TOKENIZE, key = "people") String g) {}
