package io.runink.service.preview;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.runink.api.discover.ColumnProfile;
import io.runink.api.error.Problem;
import java.util.List;

/**
 * Statistics of the columns of a dataset.
 *
 * @param malformed how many of the rows could not be parsed
 * @param warnings the warnings about content that was not read
 */
public record DatasetProfile(
        List<ColumnProfile> columns,
        long rows,
        long malformed,
        @JsonIgnore String dataset,
        @JsonIgnore List<Problem> warnings) {}
