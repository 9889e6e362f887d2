package io.runink.tck.journal;

import io.runink.tck.change.ChangePromise;

/** A mistake of a connector, with the guarantee that it violates and a part of the finding. */
enum Fault {
    IGNORES_ROWS_WITH_THE_OPTION(ChangePromise.DECLARED, "source() yields []"),
    REGISTERS_IN_INSPECT(ChangePromise.INSPECT, "retain its log"),
    TAKES_SNAPSHOT_LATE(ChangePromise.SNAPSHOT, "the snapshot yields"),
    TAKES_POSITION_LATE(ChangePromise.SNAPSHOT, "neither the snapshot nor the log"),
    TAKES_POSITION_EARLY(ChangePromise.SNAPSHOT, "both the snapshot and the log"),
    OMITS_LOG_BEFORE_SNAPSHOT(ChangePromise.JOIN, "up to a new member's snapshot"),
    USES_FIRST_BOOKMARK_FOR_ALL(ChangePromise.MEMBERS, "different bookmarks"),
    IGNORES_THE_HEADER(ChangePromise.COLUMNS, "the log of (name, id)"),
    LOGS_BEFORE_THE_COMMIT(ChangePromise.ORDER, "the log yields"),
    DOES_NOT_PAD_POSITIONS(ChangePromise.ORDER, "does not sort after"),
    SPLITS_TRANSACTIONS(ChangePromise.TRANSACTIONS, "receiver is full"),
    LOGS_ROLLBACKS(ChangePromise.TRANSACTIONS, "INSERT a(90"),
    IGNORES_FULL_RECEIVER(ChangePromise.TRANSACTIONS, "receiver is full"),
    HIDES_BACKLOG(ChangePromise.TRANSACTIONS, "End.behind is null"),
    REPEATS_LAST_COMMIT(ChangePromise.RESUME, "the same connection"),
    RESUMES_AT_PRESENT_WHEN_NEW(ChangePromise.RESUME, "yields []"),
    DECLARES_COLUMNS_ONCE(ChangePromise.RESUME, "header()"),
    IGNORES_FAILED_RECEIVER(ChangePromise.REPLAY, "receiver has failed"),
    NUMBERS_POSITIONS_BY_READ(ChangePromise.REPLAY, "position"),
    ACKNOWLEDGES_WHAT_IT_READS(ChangePromise.RETENTION, "no longer has"),
    ACKNOWLEDGES_SNAPSHOT(ChangePromise.RETENTION, "no longer has"),
    SKIPS_LOST_LOG(ChangePromise.LOST_LOG, "changes were lost"),
    OMITS_OLD_VALUES(ChangePromise.ALL_CHANGES, "DELETE a(4, null)"),
    OMITS_OLD_KEYS(ChangePromise.LATEST_CHANGES, "a(2, #"),
    OMITS_DELETIONS(ChangePromise.LATEST_CHANGES, "a(4, x)"),
    OMITS_LARGE_UNCHANGED_VALUES(ChangePromise.LATEST_CHANGES, "a(20, null)"),
    OMITS_TRUNCATIONS(ChangePromise.TRUNCATE, "the log yields"),
    DOES_NOT_WAIT(ChangePromise.WAIT, "waits for a change"),
    WAITS_TOO_LONG(ChangePromise.WAIT, "did not finish"),
    IGNORES_CLOSE(ChangePromise.WAIT, "did not finish"),
    DOES_NOT_RELEASE(ChangePromise.RELEASE, "retained after release()"),
    RELEASES_ALL_CONSUMERS(ChangePromise.RELEASE, "no longer has"),
    FAILS_SECOND_RELEASE(ChangePromise.RELEASE, "unknown consumer"),
    PUTS_SECRET_IN_POSITIONS(ChangePromise.SECRETS, "contains a secret"),
    DOES_NOT_WIPE_SECRET(ChangePromise.SECRETS, "not wiped");

    final ChangePromise promise;
    final String finding;

    Fault(ChangePromise promise, String finding) {
        this.promise = promise;
        this.finding = finding;
    }
}
