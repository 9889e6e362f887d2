package io.runink.compliance.erasure;

import io.runink.api.contract.Field;
import io.runink.api.dag.Node;
import io.runink.api.error.RuninkException;
import io.runink.api.lineage.DatasetName;
import io.runink.api.origin.InputFile;
import io.runink.api.plan.RowReplay;
import io.runink.api.run.RunOrigin;
import io.runink.api.secret.Sealer;
import io.runink.api.slice.RepairedSources;
import io.runink.api.slice.Repairs;
import io.runink.compliance.pipeline.PipelineRun;
import io.runink.compliance.pipeline.SubjectKey;
import io.runink.compliance.proof.Searches;
import io.runink.json.Json;
import io.runink.service.preview.RowSearch;
import io.runink.service.provenance.RowTracking;
import io.runink.servicekit.context.ServiceContext;
import io.runink.support.erasure.KeyForm;
import io.runink.support.home.FileKind;
import io.runink.support.run.PersonalDirectories;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Finds the rows to which a replay has given the person's key. Their source has another key, and
 * their outputs may mask it.
 *
 * @param searches receives the outputs whose keys remain unknown
 */
record CorrectedKeys(
        ServiceContext context,
        Supplier<RowTracking> tracking,
        Supplier<Sealer> sealer,
        SubjectKey key,
        Searches searches) {

    /**
     * Returns the positions of those rows in a source; none unless the run is a replay.
     *
     * @param files the files that the run has read from the source
     */
    Set<RowSearch.Found> of(PipelineRun by, Node.Source source, List<InputFile> files)
            throws IOException {
        List<Field> keys = key.columns(by.contract(source));
        Set<RowSearch.Found> found = new HashSet<>();
        for (Repairs.Change change :
                keys.isEmpty() ? List.<Repairs.Change>of() : changes(by, source)) {
            if (keys.stream().anyMatch(it -> change.set().containsKey(it.name()))) {
                unknown(by, source, "a replay has computed keys that it does not contain unmasked");
            }
            for (Repairs.Correction row : change.corrections()) {
                if (row.values().stream().anyMatch(it -> isKey(it, keys))) {
                    files.stream()
                            .filter(it ->
                                    row.file().isEmpty()
                                            || PersonalDirectories.means(
                                                    row.file(), it.path(), context.barn().id()))
                            .forEach(it ->
                                    found.add(
                                            KeySearch.position(
                                                    source, new RowSearch.Found(it, row.line()))));
                }
            }
        }
        return found;
    }

    private List<Repairs.Change> changes(PipelineRun by, Node.Source source) throws IOException {
        RunOrigin origin = by.run().origin();
        RowReplay replay = origin == null ? null : origin.replay();
        if (replay == null) {
            return List.of();
        }
        Path file =
                FileKind.QUARANTINE
                        .in(context.kernel().home())
                        .resolve(replay.repairs() + ".repairs");
        // An erasure or the retention period deletes corrections.
        if (Files.notExists(file)) {
            return List.of();
        }
        try {
            byte[] json =
                    sealer.get()
                            .unseal(
                                    RepairedSources.place(replay.run()),
                                    Files.readString(file, StandardCharsets.US_ASCII));
            return Json.read(json, RepairedSources.class)
                    .bySource()
                    .getOrDefault(source.name(), Repairs.NONE)
                    .changes();
        } catch (RuninkException _) {
            unknown(
                    by,
                    source,
                    "this node cannot decrypt the corrections of the replay that wrote it");
            return List.of();
        }
    }

    private boolean isKey(Repairs.Value value, List<Field> keys) {
        String text = value.text();
        for (Field column : keys) {
            KeyForm form =
                    KeyForm.of(column.type(), key.ignoresCase(column.name())).orElse(KeyForm.EXACT);
            Optional<String> wanted = form.canonical(key.value());
            if (text != null
                    && column.name().equals(value.column())
                    && wanted.isPresent()
                    && wanted.equals(form.canonical(text))) {
                return true;
            }
        }
        return false;
    }

    /** An output with an unmasked key is searched directly. */
    private void unknown(PipelineRun by, Node.Source source, String why) throws IOException {
        for (Node.Sink sink : by.remainingSinks(context)) {
            if (by.upstream(sink).contains(source)
                    && by.remains(context, sink)
                    && OutputColumns.of(context.plugins(), context.platformBarn(), by, sink)
                            .keys(key, by.dag())
                            .isEmpty()) {
                List<Path> written =
                        tracking.get()
                                .track(context.caller(), by.run(), by.dag())
                                .files(sink.name());
                written.forEach(it -> searches.doubted(DatasetName.of(it).uri(), why));
            }
        }
    }
}
