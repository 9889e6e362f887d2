import io.runink.api.*;
import java.time.*;
import java.util.*;

@Contract(id = "forms", version = "1.0.0")
record MaskingFormsWrong(
        @Required @Mask(Masking.NULL) String a,
        @Mask(Masking.NULL) int b,
        @Mask(Masking.GENERALIZE) DayOfWeek c,
        @Mask(Masking.GENERALIZE) boolean d,
        @Mask(value = Masking.GENERALIZE, to = "week") LocalDate e,
        @Mask(value = Masking.GENERALIZE, to = "0") int f,
        @Mask(value = Masking.REDACT, to = "year") LocalDate g,
        @Mask(value = Masking.TOKENIZE, key = "people") Integer h,
        @Mask(Masking.TOKENIZE) String i,
        @Mask(value = Masking.GENERALIZE, to = "3") List<String> j) {}
