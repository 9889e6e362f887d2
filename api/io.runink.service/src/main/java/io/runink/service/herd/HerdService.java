package io.runink.service.herd;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.runink.api.herd.EnvironmentFile;
import io.runink.api.herd.Herd;
import io.runink.api.herd.IsolationLevel;
import io.runink.service.Caller;
import io.runink.service.InputFile;
import io.runink.service.OneOf;
import io.runink.service.PageRequest;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Registers and describes herds, and stores the files that are uploaded to them. */
public interface HerdService {

    record HerdSummary(
            String name,
            Map<String, String> labels,
            Herd.Quota quota,
            int weight,
            Herd.@Nullable Guarantee guaranteed,
            @OneOf(IsolationLevel.class) String isolation,
            boolean slicePerStep,
            boolean sharedSlice,
            boolean reuseSlices,
            List<String> commands,
            List<String> hosts) {

        public static HerdSummary of(Herd herd) {
            Map<String, String> labels = new TreeMap<>(herd.labels());
            labels.remove(Herd.REUSE_SLICES);
            return new HerdSummary(
                    herd.name(),
                    labels,
                    herd.quota(),
                    herd.parts(),
                    herd.guaranteed(),
                    herd.isolation().text(),
                    herd.slicePerStep(),
                    herd.sharesSlice(),
                    herd.reusesSlices(),
                    herd.commands(),
                    herd.hosts());
        }
    }

    /**
     * A workspace to create.
     *
     * @param example the example of the distribution to copy; empty for the default
     * @param empty whether to copy no example
     * @param odcs whether generated contracts are ODCS documents by default; implies {@code empty}
     * @param environments whether to create {@code dev} and {@code prod}; implies {@code empty}
     */
    record InitHerd(
            String name,
            Path folder,
            String example,
            boolean empty,
            boolean odcs,
            boolean environments) {}

    /** The file of a herd, relative to the workspace, and whether it was missing. */
    record ExportedHerd(String file, boolean created) {}

    /** A new workspace, with the files that were created and those that already existed. */
    record InitializedHerd(
            HerdSummary herd, String folder, List<String> created, List<String> kept) {}

    record ApplyHerd(InputFile file) {}

    record LowerIsolation(String herd, IsolationLevel level) {}

    record AppliedHerd(HerdSummary herd) {}

    record HerdList(
            List<HerdSummary> herds,
            int total,
            @Nullable String next,
            @JsonIgnore List<HerdDetail> details) {}

    record HerdName(String herd) {}

    /**
     * A herd and its contents.
     *
     * @param contracts hashes by contract and version
     * @param dags scenario names by digest
     */
    record HerdDetail(
            @JsonUnwrapped HerdSummary herd,
            Map<String, String> contracts,
            Map<String, String> dags,
            long runs,
            @JsonIgnore String environment) {}

    /** A file for the herd's directory. If a digest is specified, the content must match it. */
    record PutHerdFile(String herd, String name, String digest, InputFile file) {}

    /** A stored file, with its path as scenarios specify it. */
    record HerdFile(String herd, String path, long bytes, String digest) {}

    /**
     * Selects files in a herd's {@code inbox} directory. An empty pattern selects all.
     *
     * @param deployment if not empty, the request fails unless it uses this node's workspace
     */
    record InboxQuery(String herd, String pattern, String deployment) {}

    /** A file on this node, with its path relative to the inbox. */
    record InboxFile(String name, long bytes, Instant modified) {}

    /** The latest matching files, newest first, and the number of all that match. */
    record InboxListing(List<InboxFile> files, int total) {}

    record InboxFileName(String herd, String name) {}

    /** Whether the file existed on this node. */
    record InboxDeletion(boolean deleted) {}

    record EnvironmentName(String name) {}

    /** A connection of a herd. Its options contain the names of secrets, but no files. */
    record ConnectionSummary(
            String herd,
            String environment,
            String name,
            String address,
            Map<String, String> options) {}

    /** Selects the connections of one herd, or of all visible herds if it is empty. */
    record ConnectionQuery(String herd) {}

    record ConnectionList(List<ConnectionSummary> connections) {}

    /** Creates a workspace and registers its herd. Existing files are not overwritten. */
    InitializedHerd init(Caller caller, InitHerd request);

    /** Registers a new herd with the settings of an empty workspace, and writes no file. */
    AppliedHerd create(Caller caller, HerdName request);

    AppliedHerd apply(Caller caller, ApplyHerd request);

    /** Writes the settings of a registered herd to {@code herd/NAME.herd}, unless that exists. */
    ExportedHerd export(Caller caller, HerdName request);

    /** Makes a herd accept an isolation level, if it requires a stronger one. */
    HerdSummary lowerIsolation(Caller caller, LowerIsolation request);

    HerdList list(Caller caller, PageRequest page);

    HerdDetail show(Caller caller, HerdName request);

    HerdFile putFile(Caller caller, PutHerdFile request);

    InboxListing inbox(Caller caller, InboxQuery request);

    InboxDeletion deleteInboxFile(Caller caller, InboxFileName request);

    ConnectionList connections(Caller caller, ConnectionQuery request);

    /** Reads an environment file of the caller's workspace. */
    EnvironmentFile environment(Caller caller, EnvironmentName request);

    /**
     * Stores an environment with its herd. Rejects a change that could redirect deployments, which
     * requires {@code runi apply}.
     */
    AppliedHerd register(Caller caller, EnvironmentFile file);

    /** Registers the herd of an environment, without its connections, unless it is registered. */
    void registerHerd(Caller caller, EnvironmentFile file);
}
