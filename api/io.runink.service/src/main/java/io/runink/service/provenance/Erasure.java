package io.runink.service.provenance;

import io.runink.api.origin.InputFile;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An erasure request and its progress. It contains no personal values: subjects and users are
 * digests. This record is a stored format.
 *
 * @param rows the positions in the sources at the time of the request; the sources may be deleted
 *     first
 * @param approvedBy null until the request is approved
 * @param staged copies that may or may not have replaced their files
 * @param removals the rows removed from files
 * @param left the data that others must delete; set when the erasure finishes. Until then, the
 *     places that no attempt has reached
 * @param finished null until the erasure is complete or rejected
 * @param compared the columns that are compared with the key; empty in records of earlier versions
 * @param lift the request to load the person again; null if there is none
 * @param restored when a backup from before the erasure was restored; null if none was
 * @param requester identifies the user in {@code askedBy} regardless of the case of the name; empty
 *     in records of earlier versions
 */
public record Erasure(
        String id,
        String herd,
        String subject,
        String askedBy,
        Instant asked,
        List<Position> rows,
        @Nullable String approvedBy,
        @Nullable Instant approved,
        List<Removal> staged,
        List<Removal> removals,
        List<Deleted> deleted,
        List<Left> left,
        @Nullable Instant finished,
        List<String> compared,
        @Nullable Lift lift,
        @Nullable Instant restored,
        String requester,
        List<Attestation> attestations) {

    /**
     * A second user's statement that a place has no data of the person.
     *
     * @param by the user, as a digest
     */
    public record Attestation(String place, String reason, String by, Instant at) {}

    /**
     * A request to end the suppression of the person's rows.
     *
     * @param requester identifies the user in {@code askedBy} regardless of the case of the name
     * @param approvedBy null until the request is approved
     */
    public record Lift(
            String askedBy,
            String requester,
            Instant asked,
            @Nullable String approvedBy,
            @Nullable Instant approved) {}

    /**
     * Rows that Runink does not delete itself.
     *
     * @param rows 0 if the dataset was not searched completely
     * @param why who is responsible for deleting them
     * @param condition selects the rows by the dataset's columns; empty if no column identifies
     *     them
     */
    public record Left(String dataset, int rows, List<Long> lines, String why, String condition) {

        /** Begins the reason for held rows. Stored erasures have it, so it must not be reworded. */
        public static final String HELD = "held: ";

        /** Describes a dataset, run or node that was not searched completely. */
        public static Left unsearched(String what, String why) {
            return new Left(what, 0, List.of(), why, "");
        }

        /** Returns whether the rows are under a legal hold. */
        public boolean held() {
            return why.startsWith(HELD);
        }

        public boolean searched() {
            return rows > 0;
        }

        /**
         * Merges the entries of each dataset. A count is omitted if part of the dataset is unknown.
         */
        public static List<Left> byDataset(List<Left> all) {
            Map<String, Left> merged = new LinkedHashMap<>();
            all.forEach(it -> merged.merge(it.dataset(), it, Left::and));
            return List.copyOf(merged.values());
        }

        private Left and(Left other) {
            return new Left(
                    dataset,
                    searched() && other.searched() ? rows + other.rows : 0,
                    Stream.concat(lines.stream(), other.lines.stream())
                            .distinct()
                            .sorted()
                            .toList(),
                    why.contains(other.why) ? why : why + "; " + other.why,
                    condition.isEmpty() ? other.condition : condition);
        }
    }

    /** A row in a file, in the state that the file had at the time. */
    public record Position(InputFile file, long line) {}

    /**
     * Deleted rows or values.
     *
     * @param what output, table, rejected, corrections, golden, text or profile
     * @param rows the number of rows, or of words for text
     */
    public record Deleted(String what, String file, long rows) {}

    public Erasure {
        rows = List.copyOf(rows);
        staged = List.copyOf(staged);
        removals = List.copyOf(removals);
        deleted = List.copyOf(deleted);
        left = List.copyOf(left);
        compared = compared == null ? List.of() : List.copyOf(compared);
        requester = requester == null ? "" : requester;
        attestations = attestations == null ? List.of() : List.copyOf(attestations);
    }

    /** Returns an erasure that awaits approval. */
    public static Erasure request(
            String id,
            String herd,
            String subject,
            String by,
            List<Position> rows,
            List<String> compared) {
        return new Erasure(
                id,
                herd,
                subject,
                by,
                Instant.now(),
                rows,
                null,
                null,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                null,
                compared,
                null,
                null,
                "",
                List.of());
    }

    /** Returns the state as one word, for lists. */
    public String state() {
        if (approved == null) {
            return finished == null ? "waits" : "rejected";
        }
        return finished == null ? "unfinished" : "done";
    }

    /** Returns whether another erasure has the same herd, key, column and kinds of subject. */
    public boolean samePerson(Erasure other) {
        return herd.equals(other.herd) && subject.equals(other.subject);
    }

    /** Records an approval. Only the first one counts. */
    public Erasure approved(String by) {
        return approved != null ? this : with(by, Instant.now(), staged, removals, deleted);
    }

    /** Records the copies that will replace their files. */
    public Erasure staged(List<Removal> more) {
        return with(approvedBy, approved, more, removals, deleted);
    }

    /** Records that staged copies have replaced their files. */
    public Erasure committed(List<Removal> done) {
        List<Removal> all = new ArrayList<>(removals);
        List<Deleted> gone = new ArrayList<>(deleted);
        for (Removal it : done) {
            all.add(it);
            gone.add(new Deleted("output", it.file(), it.rows().size()));
        }
        return with(approvedBy, approved, List.of(), all, gone);
    }

    /** Records a deletion. */
    public Erasure deleted(Deleted more) {
        List<Deleted> gone = new ArrayList<>(deleted);
        gone.add(more);
        return with(approvedBy, approved, staged, removals, gone);
    }

    /** Finishes the erasure, and records what others must delete. */
    public Erasure done(List<Left> others) {
        return leaving(others, Instant.now());
    }

    /** Records what an attempt has left, without finishing the erasure. */
    public Erasure unfinished(List<Left> others) {
        return leaving(others, null);
    }

    /** Records a request to lift the suppression, or its decision; null to withdraw it. */
    public Erasure lifting(@Nullable Lift request) {
        return marked(request, restored, requester, attestations);
    }

    /** Records that a backup has restored what the erasure deleted in the home. */
    public Erasure undone(Instant when) {
        return marked(lift, when, requester, attestations);
    }

    /** Records the {@link #requester}. */
    public Erasure requestedBy(String user) {
        return marked(lift, restored, user, attestations);
    }

    /** Adds an attestation, which replaces an earlier one for its place. */
    public Erasure attested(Attestation added) {
        Stream<Attestation> others =
                attestations.stream().filter(it -> !it.place().equals(added.place()));
        return marked(lift, restored, requester, Stream.concat(others, Stream.of(added)).toList());
    }

    private Erasure marked(
            @Nullable Lift request,
            @Nullable Instant undone,
            String user,
            List<Attestation> attested) {
        return new Erasure(
                id,
                herd,
                subject,
                askedBy,
                asked,
                rows,
                approvedBy,
                approved,
                staged,
                removals,
                deleted,
                left,
                finished,
                compared,
                request,
                undone,
                user,
                attested);
    }

    private Erasure leaving(List<Left> others, @Nullable Instant end) {
        return new Erasure(
                id,
                herd,
                subject,
                askedBy,
                asked,
                rows,
                approvedBy,
                approved,
                staged,
                removals,
                deleted,
                others,
                end,
                compared,
                lift,
                restored,
                requester,
                attestations);
    }

    private Erasure with(
            @Nullable String by,
            @Nullable Instant when,
            List<Removal> copies,
            List<Removal> lost,
            List<Deleted> gone) {
        return new Erasure(
                id,
                herd,
                subject,
                askedBy,
                asked,
                rows,
                by,
                when,
                copies,
                lost,
                gone,
                left,
                null,
                compared,
                lift,
                restored,
                requester,
                attestations);
    }
}
