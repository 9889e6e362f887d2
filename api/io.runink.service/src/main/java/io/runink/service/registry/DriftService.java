package io.runink.service.registry;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.runink.service.Caller;
import io.runink.service.registry.ContractRegistry.ContractSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Compares contracts with the data that arrives, and adopts the differences. */
public interface DriftService {

    /** Compares a contract with data, and the data with the accepted profile. */
    DriftReport drift(Caller caller, DriftRequest request);

    /** Compares all sources of a run with the workspace's contracts. The request names none. */
    RunDrift driftOfRun(Caller caller, DriftRequest request);

    /** Adds the tables that a run reported as not copied to its scenario in the workspace. */
    AddedTables adoptTables(Caller caller, DriftRequest request);

    /**
     * Removes the quantiles of columns from an accepted profile, because in a small dataset they
     * are values of rows. The calling service must have authorized the erasure.
     */
    ProfileChange forgetValues(Caller caller, ProfileColumns request);

    /**
     * A contract, and either a dataset or a run that read one.
     *
     * @param options of the connector
     * @param rows how many to profile; null for all
     * @param accept whether to store the profile as the baseline of later comparisons
     * @param adopt whether to also write a contract that fits the data into the workspace
     * @param inPlace whether to edit its file even if the contract does not follow a table
     */
    record DriftRequest(
            String herd,
            ContractSource contract,
            String uri,
            String run,
            Map<String, List<String>> options,
            @Nullable Long rows,
            boolean accept,
            boolean adopt,
            boolean inPlace) {}

    /**
     * The drift of each source of a run.
     *
     * @param replay for each changed rule that rejected rows, the command that replays them
     * @param replayArguments the arguments of those commands, without a herd or an environment
     * @param goldens the inputs of golden tests to which columns were added
     */
    record RunDrift(
            String run,
            List<DriftReport> sources,
            List<String> replay,
            @JsonIgnore String herd,
            @JsonIgnore List<List<String>> replayArguments,
            @JsonIgnore List<String> goldens) {}

    /** The sentences that describe which tables were added or skipped. */
    record AddedTables(List<String> notes) {}

    record ProfileColumns(String herd, String contract, Collection<String> columns) {}

    record ProfileChange(boolean changed) {}
}
