package io.runink.compliance.proof;

import io.runink.dataset.DatasetRecord;
import java.util.Optional;

/** Every form of the key was searched to the end, or every row was traced. Nothing is erasable. */
final class Searched implements Evidence {

    private final Item item;
    private final String detail;

    private Searched(Item item, String detail) {
        this.item = item;
        this.detail = detail;
    }

    static Optional<Searched> of(Item item, SearchExtent searches) {
        DatasetRecord record = item.record();
        Findings findings = searches.findings();
        if (record != null && findings.hasErasableRows(record)) {
            return Optional.empty();
        }
        String remaining =
                record == null || findings.rows(record).isEmpty()
                        ? ""
                        : " The person's remaining rows are pseudonymised or under a legal hold.";
        return searches.complete(item).map(it -> new Searched(item, it + remaining));
    }

    @Override
    public Item item() {
        return item;
    }

    @Override
    public String detail() {
        return detail;
    }
}
