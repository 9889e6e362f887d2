package io.runink.servicekit.dataset;

import io.runink.api.discover.Discovery;
import io.runink.api.discover.Findings;
import io.runink.api.discover.Findings.Choice;
import io.runink.api.error.RuninkException;
import io.runink.api.plugin.Plugins;
import io.runink.json.Json;
import io.runink.service.preview.DatasetProfile;
import io.runink.service.preview.DatasetRows;
import io.runink.servicekit.dataset.AdHocPipeline.Result;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Previews a dataset with the source options that its format detects. It reads the dataset again
 * for options that cannot be applied in one pass, such as the encoding.
 */
public final class FormatDetector {

    private static final Choice LEGACY =
            new Choice("encoding", "windows-1252", "the header is not UTF-8");

    private static final String HEADER_UNREADABLE = "RNK-CONNECTOR-001";
    private static final String OTHER_ENCODING = "RNK-SOURCE-004";

    private final AdHocPipeline pipeline;
    private final ResolvedDataset address;
    private final long rows;
    private final List<String> hidden;

    /**
     * Creates a detector.
     *
     * @param rows the number to read
     * @param hidden columns whose values must not be shown
     */
    public FormatDetector(
            AdHocPipeline pipeline, ResolvedDataset address, long rows, List<String> hidden) {
        this.pipeline = pipeline;
        this.address = address;
        this.rows = rows;
        this.hidden = hidden;
    }

    /** The source options that read a dataset, and its profile. */
    public record Detected(
            Map<String, List<String>> options,
            DatasetProfile profile,
            Findings findings,
            List<String> unsupported) {

        /**
         * Describes the dataset for {@link Discovery}.
         *
         * @param complete whether all of its rows were profiled
         */
        public Discovery.Dataset describe(ResolvedDataset address, boolean complete) {
            return new Discovery.Dataset(
                    address.name(),
                    options,
                    profile.rows(),
                    complete,
                    profile.columns(),
                    findings,
                    unsupported);
        }
    }

    /** The result of a preview, without its row of findings. */
    private record Pass(Result result, Findings findings) {

        long malformed() {
            return result.report().rows().quarantined();
        }
    }

    /** Profiles the dataset. Specified options are trusted. */
    public Detected detect(Map<String, List<String>> given) {
        Pass pass = read(given, "profile");
        return new Detected(
                pass.findings().options(given),
                AdHocPipeline.profile(address, pass.result()),
                pass.findings(),
                Stream.of("decimal", "dates", "zone").filter(it -> !supports(it)).toList());
    }

    /** Returns the first rows. */
    public DatasetRows head(Map<String, List<String>> given) {
        Result result = read(given, "rows").result();
        return DatasetRows.of(
                        address.toString(),
                        result.rows().stream().map(AdHocPipeline::row).toList(),
                        0)
                .with(
                        result.report().warnings().stream()
                                .map(AdHocPipeline::forCommandLine)
                                .toList());
    }

    private boolean supports(String option) {
        Plugins plugins = pipeline.context.plugins();
        return Stream.of(address.scheme(), address.format())
                .flatMap(it -> plugins.descriptor(it, "source").stream())
                .flatMap(it -> it.sourceOptions().stream())
                .anyMatch(it -> it.name().equals(option));
    }

    private Pass read(Map<String, List<String>> given, String look) {
        Pass first;
        try {
            first = pass(given, look, List.of());
        } catch (RuninkException e) {
            if (!has(e, HEADER_UNREADABLE) || given.containsKey(LEGACY.option())) {
                throw e;
            }
            try {
                return pass(given, look, List.of(LEGACY));
            } catch (RuninkException again) {
                throw e;
            }
        }
        List<Choice> retry =
                first.findings().retry().stream()
                        .filter(it -> !given.containsKey(it.option()) && supports(it.option()))
                        .toList();
        if (retry.isEmpty()) {
            return first;
        }
        try {
            Pass second = pass(given, look, retry);
            boolean encoding = retry.stream().allMatch(it -> it.option().equals(LEGACY.option()));
            return encoding && second.malformed() >= first.malformed() ? first : second;
        } catch (RuninkException e) {
            if (!has(e, OTHER_ENCODING)) {
                throw e;
            }
            return first;
        }
    }

    private static boolean has(RuninkException e, String code) {
        return e.problems().stream().anyMatch(it -> it.code().equals(code));
    }

    private Pass pass(Map<String, List<String>> given, String look, List<Choice> chosen) {
        Map<String, List<String>> options = new TreeMap<>(given);
        chosen.forEach(it -> options.put(it.option(), List.of(it.value())));
        options.put("detect", List.of("options"));
        Result result =
                pipeline.look(address, AdHocPipeline.arguments(options, look, rows, hidden));
        List<String> all = result.rows();
        Findings found = Json.read(all.getLast().getBytes(StandardCharsets.UTF_8), Findings.class);
        List<Choice> choices = new ArrayList<>(chosen);
        choices.addAll(found.choices());
        return new Pass(
                new Result(result.dag(), all.subList(0, all.size() - 1), result.report()),
                new Findings(found.declared(), choices, found.retry(), found.hidden()));
    }
}
