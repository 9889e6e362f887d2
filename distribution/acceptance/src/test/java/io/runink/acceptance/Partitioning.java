package io.runink.acceptance;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.IntStream;

/** The hours or days of a time zone, computed without any code of the product. */
record Partitioning(ChronoUnit unit, ZoneId zone) {

    private static final int DAY_CHARS = 10;
    private static final int HOUR_CHARS = 13;

    String name() {
        return unit == ChronoUnit.HOURS ? "hour" : "day";
    }

    /** Returns the placeholder of the period that is a number of periods earlier. */
    String placeholder(int earlier) {
        return "{" + name() + (earlier == 0 ? "" : "-" + earlier) + "}";
    }

    String key(Instant time) {
        return enclosing(LocalDateTime.ofInstant(time, zone).toString());
    }

    /** Returns the key of the period that contains the period of another key. */
    String enclosing(String key) {
        return key.substring(0, unit == ChronoUnit.HOURS ? HOUR_CHARS : DAY_CHARS);
    }

    Instant start(String key) {
        return local(key).atZone(zone).toInstant();
    }

    /** Omits the hour that the clocks skip, and counts a repeated hour once. */
    String plus(String key, int periods) {
        LocalDateTime time = local(key);
        for (int left = Math.abs(periods); left > 0; ) {
            time = time.plus(Integer.signum(periods), unit);
            left -=
                    unit == ChronoUnit.DAYS || time.atZone(zone).getHour() == time.getHour()
                            ? 1
                            : 0;
        }
        return enclosing(time.toString());
    }

    /** Returns the periods from two days before a key until two days after it. */
    List<String> around(String key) {
        int reach = unit == ChronoUnit.HOURS ? 48 : 2;
        String middle = key(start(key));
        return IntStream.rangeClosed(-reach, reach).mapToObj(it -> plus(middle, it)).toList();
    }

    private static LocalDateTime local(String key) {
        return LocalDateTime.parse(key + "T00:00".substring(key.length() - DAY_CHARS));
    }
}
