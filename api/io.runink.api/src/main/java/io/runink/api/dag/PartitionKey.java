package io.runink.api.dag;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Identifies the partition of a run: an hour, day or month of local time, written {@code
 * 2027-03-28T06}, {@code 2027-03-28} or {@code 2027-03}. Keys of the same unit sort
 * chronologically.
 *
 * <p>A key fills the placeholders <code>{hour}</code>, <code>{day}</code> and <code>{month}</code>,
 * which may have an offset: <code>{day-1}</code> is the previous day. Other text in braces is left
 * unchanged.
 */
public record PartitionKey(String text) {

    private static final Pattern PLACEHOLDER =
            Pattern.compile("\\{(hour|day|month)([+-]\\d{1,3})?}");

    private static final Pattern KEY = Pattern.compile("\\d{4}-\\d{2}(-\\d{2}(T\\d{2})?)?");

    private static final int MONTH_CHARS = 7;
    private static final int DAY_CHARS = 10;
    private static final int HOUR_CHARS = 13;

    /** The largest offset of a placeholder, plus a margin for the partitions that it skips. */
    private static final int REACH = 1_001;

    /** The default for tests and audits. It is an hour, so it fills every placeholder. */
    public static final PartitionKey SAMPLE = new PartitionKey("2026-01-01T00");

    public PartitionKey {
        Objects.requireNonNull(text, "text is null");
        if (start(text).isEmpty()) {
            throw new IllegalArgumentException("'" + text + "' is no hour, day or month");
        }
    }

    /** Parses a key; returns empty if it is invalid. */
    public static Optional<PartitionKey> parse(String text) {
        return start(text).map(_ -> new PartitionKey(text));
    }

    private static Optional<LocalDateTime> start(String text) {
        try {
            // States parse thousands of keys, and a formatter takes ten times as long.
            if (text.length() == HOUR_CHARS && KEY.matcher(text).matches()) {
                return Optional.of(
                        LocalDateTime.of(
                                Integer.parseInt(text, 0, 4, 10),
                                Integer.parseInt(text, 5, MONTH_CHARS, 10),
                                Integer.parseInt(text, 8, DAY_CHARS, 10),
                                Integer.parseInt(text, 11, HOUR_CHARS, 10),
                                0));
            }
            return switch (text.length()) {
                case MONTH_CHARS -> Optional.of(YearMonth.parse(text).atDay(1).atStartOfDay());
                case DAY_CHARS -> Optional.of(LocalDate.parse(text).atStartOfDay());
                case HOUR_CHARS -> Optional.of(LocalDateTime.parse(text + ":00"));
                default -> Optional.empty();
            };
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /** Returns the hour, day or month that contains a local time. */
    public static PartitionKey of(ChronoUnit unit, LocalDateTime time) {
        return new PartitionKey(time.toString().substring(0, chars(unit)));
    }

    private static int chars(ChronoUnit unit) {
        return switch (unit) {
            case HOURS -> HOUR_CHARS;
            case DAYS -> DAY_CHARS;
            case MONTHS -> MONTH_CHARS;
            default -> throw new IllegalArgumentException("no partitions of " + unit);
        };
    }

    /** Returns the unit: hours, days or months. */
    public ChronoUnit unit() {
        return switch (text.length()) {
            case MONTH_CHARS -> ChronoUnit.MONTHS;
            case DAY_CHARS -> ChronoUnit.DAYS;
            default -> ChronoUnit.HOURS;
        };
    }

    /** Returns the start of the partition. */
    public LocalDateTime start() {
        return start(text).orElseThrow();
    }

    /** Returns the instant at which the partition begins in a zone. */
    public Instant start(ZoneId zone) {
        LocalDateTime start = start();
        ZoneOffsetTransition change = zone.getRules().getTransition(start);
        return change != null && change.isGap()
                ? change.getInstant()
                : start.atZone(zone).toInstant();
    }

    /** Returns false if the clocks of a zone skip the whole partition. */
    public boolean existsIn(ZoneId zone) {
        return start(zone).isBefore(plus(1).start(zone));
    }

    /** Returns whether a placeholder may have another value in a zone than in UTC. */
    public boolean dependsOn(ZoneId zone) {
        ZoneRules rules = zone.getRules();
        if (rules.isFixedOffset() || unit() == ChronoUnit.MONTHS) {
            return false;
        }
        LocalDateTime start = start();
        Instant end = start.plus(REACH, unit()).toInstant(ZoneOffset.UTC);
        ZoneOffsetTransition next =
                rules.nextTransition(start.minus(REACH, unit()).toInstant(ZoneOffset.UTC));
        while (next != null && next.getInstant().isBefore(end)) {
            if (next.getDuration().compareTo(unit().getDuration()) >= 0) {
                return true;
            }
            next = rules.nextTransition(next.getInstant());
        }
        return false;
    }

    /**
     * Returns the partition at an offset in a zone. An hour that the clocks skip is not counted,
     * and one that they repeat is counted once.
     */
    public PartitionKey plus(long count, ZoneId zone) {
        if (zone.getRules().isFixedOffset()) {
            return plus(count);
        }
        PartitionKey key = this;
        long left = Math.abs(count);
        while (left > 0) {
            key = key.plus(Long.signum(count));
            left -= key.existsIn(zone) ? 1 : 0;
        }
        return key;
    }

    /** Returns the key at an offset, which may be negative, regardless of clock changes. */
    public PartitionKey plus(long count) {
        return of(unit(), start().plus(count, unit()));
    }

    /** Returns the first partition of a shorter unit, or the enclosing one of a longer unit. */
    public PartitionKey first(ChronoUnit other) {
        return of(other, start());
    }

    /** Returns the last partition of a shorter unit, or the enclosing one of a longer unit. */
    public PartitionKey last(ChronoUnit other) {
        return of(other, plus(1).start().minusHours(1));
    }

    /**
     * Fills the placeholders in a string. Those of a shorter unit are left unchanged, since a month
     * does not determine a day.
     */
    public String fill(String written) {
        return fill(written, ZoneOffset.UTC);
    }

    /** Like {@link #fill(String)}, with the offsets of {@link #plus(long, ZoneId)}. */
    public String fill(String written, ZoneId zone) {
        return PLACEHOLDER
                .matcher(written)
                .replaceAll(found -> Matcher.quoteReplacement(filled(found, zone)));
    }

    private String filled(MatchResult found, ZoneId zone) {
        ChronoUnit wanted = ChronoUnit.valueOf(found.group(1).toUpperCase(Locale.ROOT) + "S");
        if (wanted.compareTo(unit()) < 0) {
            return found.group();
        }
        String distance = found.group(2);
        return first(wanted).plus(distance == null ? 0 : Integer.parseInt(distance), zone).text();
    }

    /** Returns the keys that occur in a string, such as a path. */
    public static List<PartitionKey> within(String text) {
        return KEY.matcher(text)
                .results()
                .flatMap(it ->
                        parse(it.group())
                                .or(() -> parse(it.group().substring(0, MONTH_CHARS)))
                                .stream())
                .toList();
    }

    /** Returns the placeholders in a string, as written. */
    public static List<String> placeholders(String written) {
        return PLACEHOLDER.matcher(written).results().map(MatchResult::group).toList();
    }

    /**
     * Replaces each digit that a placeholder stands for with {@code ?}. Unlike {@link #every}, the
     * result does not match other files in the same directory.
     */
    public static String pattern(String written) {
        return PLACEHOLDER
                .matcher(written)
                .replaceAll(it -> SAMPLE.filled(it, ZoneOffset.UTC).replaceAll("[0-9]", "?"));
    }

    /** Replaces each placeholder with {@code *}, so that a path matches all partitions. */
    public static String every(String written) {
        return PLACEHOLDER.matcher(written).replaceAll("*");
    }

    @Override
    public String toString() {
        return text;
    }
}
