package io.runink.servicekit.history;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnImage;
import io.runink.api.run.RunRecord;
import io.runink.dataset.Content;
import io.runink.dataset.DatasetRecord;
import io.runink.dataset.DatasetRecords;
import io.runink.dataset.DatasetUpdate;
import io.runink.dataset.DatasetWrite;
import io.runink.service.run.RunFilter;
import io.runink.service.run.RunPurpose;
import io.runink.servicekit.context.PastRuns;
import io.runink.servicekit.context.ServiceContext;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides the dataset records of all herds. They are not filtered by the user's permissions, so
 * check those before exposing a record.
 */
public final class StoredDatasets {

    private static final Logger LOG = LoggerFactory.getLogger(StoredDatasets.class);

    /** A second import would be harmless, but would take as long as the first. */
    private static final Object IMPORT = new Object();

    /**
     * A write of one run.
     *
     * @param completed whether its {@link DatasetWrite#rewrite} is known to have taken effect
     */
    public record Write(DatasetWrite rows, Instant from, Instant until, boolean completed) {}

    private StoredDatasets() {}

    /**
     * Returns the writes of the retained runs that began after a time, oldest first. A layer has
     * only its first and last write, so only these show when each partition was first rebuilt.
     */
    public static List<Write> writesSince(ServiceContext context, String herd, Instant time) {
        Stream<RunRecord> runs =
                new PastRuns(context)
                        .select(RunFilter.ALL.withoutInternal().where(it -> it.herd().equals(herd)))
                        .filter(it ->
                                it.status().ended()
                                        && RunPurpose.of(it) != RunPurpose.TRIAL
                                        && it.started().isAfter(time));
        return new HistoryImport(context).writes(runs, read(context));
    }

    /**
     * Returns the records. The first call after an upgrade imports the earlier runs. While a
     * cluster has older nodes, each call derives the records from the history instead.
     */
    public static DatasetRecords read(ServiceContext context) {
        return read(context, context.platformBarn().image());
    }

    /** Likewise, but returns the records of an image if they are complete. */
    public static DatasetRecords read(ServiceContext context, BarnImage image) {
        DatasetRecords records = DatasetRecords.of(image);
        Barn barn = context.platformBarn();
        if (records.imported() || (image.runs().isEmpty() && barn.recordsDatasets())) {
            return records;
        }
        if (!barn.recordsDatasets()) {
            return new HistoryImport(context).records();
        }
        synchronized (IMPORT) {
            if (!DatasetRecords.of(barn.image()).imported()) {
                importHistory(context, barn);
            }
        }
        return DatasetRecords.of(barn.image());
    }

    /**
     * Imports the earlier runs of a home without a server, so that a run knows the content of its
     * inputs. A failure does not prevent the run, because the records then only overstate.
     */
    public static void beforeRun(ServiceContext context) {
        try {
            if (!context.kernel().server() && context.platformBarn().recordsDatasets()) {
                DatasetRecords _ = read(context);
            }
        } catch (RuntimeException e) {
            LOG.warn("the earlier runs were not imported: {}", e.getMessage());
        }
    }

    /** Runs continue meanwhile. After an interruption, the next import repeats all steps. */
    private static void importHistory(ServiceContext context, Barn barn) {
        // Any update makes later runs record their own datasets.
        barn.submit(new DatasetUpdate.Import(List.of()).command());
        Instant since = DatasetRecords.of(barn.image()).since().orElseThrow();
        DatasetRecords derived = new HistoryImport(context).records();
        List<DatasetRecord> records =
                Stream.concat(derived.in(""), derived.undeclared(""))
                        .map(it -> it.before(since))
                        .toList();
        List<Content> contents =
                records.stream()
                        .flatMap(DatasetRecord::contents)
                        .distinct()
                        .filter(derived::has)
                        .map(derived::content)
                        .toList();
        DatasetUpdate.batches(contents, DatasetUpdate.Contents::new)
                .forEach(it -> barn.submit(it.command()));
        DatasetUpdate.batches(records, DatasetUpdate.Import::new)
                .forEach(it -> barn.submit(it.command()));
        barn.submit(new DatasetUpdate.Imported().command());
    }
}
