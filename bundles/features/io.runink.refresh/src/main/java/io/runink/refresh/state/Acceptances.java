package io.runink.refresh.state;

import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.json.Json;
import io.runink.service.run.RunDefinition;
import io.runink.support.Sha256;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The times at which users accepted the outputs of a pipeline despite {@link MissedRows}.
 *
 * <p>The Barn stores them as it stores discarded rows, under a name that no run can have. They
 * therefore require the same permission, and are logged, replicated and backed up in the same way.
 */
public record Acceptances(String herd, String name) {

    /** This many timestamps take half of the 64 KiB that the Barn allows for one entry. */
    private static final int TIMES_MAX = 1_000;

    /** The digest only distinguishes the pipelines of one scenario. */
    private static final int DIGEST_CHARS = 16;

    /** Returns the entry that all partitions of a job's pipeline share. */
    public static Acceptances of(Job job) {
        return of(job.definition(), job.footprint());
    }

    /** Also returns the entries of its earlier definitions, so that a deployment loses none. */
    static Stream<Acceptances> all(Job job) {
        return Stream.concat(
                        Stream.of(of(job)),
                        job.versions.stream().map(it -> of(it.runs().definition(), it.footprint())))
                .distinct();
    }

    private static Acceptances of(RunDefinition it, Footprint footprint) {
        String digest =
                Sha256.hex(Json.text(List.of(it.deployment(), Job.consumer(it, footprint))));
        return new Acceptances(
                it.herd(),
                "accepted:%s:%s"
                        .formatted(
                                URLEncoder.encode(it.scenario(), StandardCharsets.UTF_8),
                                digest.substring(0, DIGEST_CHARS)));
    }

    /** Returns the times, oldest first. */
    List<Instant> times(BarnImage image) {
        return image.settled(herd, name).lines().map(Instant::parse).toList();
    }

    /** Returns the command that adds a time, unless the entry has changed since the image. */
    public BarnCommand adding(Instant time, BarnImage image) {
        List<Instant> earlier = times(image);
        String text =
                Stream.concat(earlier.stream(), Stream.of(time))
                        .sorted()
                        .skip(Math.max(0, earlier.size() + 1 - TIMES_MAX))
                        .map(Instant::toString)
                        .collect(Collectors.joining("\n"));
        return new BarnCommand.DiscardRows(herd, name, image.settled(herd, name), text);
    }
}
