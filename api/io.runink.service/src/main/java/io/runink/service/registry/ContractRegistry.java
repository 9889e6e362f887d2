package io.runink.service.registry;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.runink.api.contract.Contract;
import io.runink.api.contract.ContractFormats;
import io.runink.service.Caller;
import io.runink.service.InputFile;
import io.runink.service.PageRequest;
import io.runink.service.ProblemDetail;
import io.runink.service.Revised;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads, converts, compares and approves contracts. An empty herd selects all herds. */
public interface ContractRegistry {

    /** Lists the latest version of each contract. */
    ContractList list(Caller caller, ContractQuery request);

    /** Lists the versions and proposals of a contract, oldest first. */
    ContractHistory history(Caller caller, ContractRef request);

    ContractDetail show(Caller caller, ContractRef request);

    /** Records a proposal as a version. The caller must not be its author. */
    ApprovedContract approve(Caller caller, ContractRef request);

    /** Converts a recorded version to another format. */
    ConvertedContract export(Caller caller, ContractExport request);

    /** Converts contract files to another format. */
    ConvertedContract exportFiles(Caller caller, ContractFileExport request);

    /** Converts the contracts that rows satisfy after the masks in the files have been applied. */
    ConvertedContract exportMasked(Caller caller, ContractFileExport request);

    /** Converts a schema in another format to a contract file. */
    ConvertedContract importFile(Caller caller, ContractImport request);

    /** Returns the contract that a request about drift specifies. */
    Contract find(Caller caller, DriftService.DriftRequest request);

    /** Compares two versions. */
    ContractDifferences diff(Caller caller, DiffRequest request);

    record ContractQuery(String herd, PageRequest page) {}

    record ContractList(List<ContractVersion> contracts, int total, @Nullable String next) {}

    /**
     * Specifies a recorded contract.
     *
     * @param id may end with {@code @VERSION}
     * @param version empty if it is part of the ID, or for the latest version
     */
    record ContractRef(String herd, String id, String version) {

        /** Returns {@code ID} or {@code ID@VERSION}. */
        public String name() {
            return version.isEmpty() ? id : id + "@" + version;
        }
    }

    record ContractHistory(String contract, List<ContractVersion> versions) {}

    record ContractDetail(@JsonUnwrapped ContractVersion entry, Contract contract)
            implements Revised {

        @Override
        public String revision() {
            return entry.version();
        }
    }

    record ApprovedContract(@JsonUnwrapped ContractVersion entry, @JsonIgnore Contract contract) {}

    record ContractExport(ContractRef contract, String format) {}

    /** One or more files that are read together. */
    record ContractFileExport(InputFile file, List<InputFile> others, String format) {}

    /** A schema, its format, and the notation of the result; null for Java. */
    record ContractImport(InputFile file, String format, ContractFormats.@Nullable Notation to) {}

    /** The result of a conversion: its text, or the file that the CLI wrote it to. */
    record ConvertedContract(
            String format,
            @Nullable String out,
            @Nullable String text,
            List<ProblemDetail> warnings) {}

    /**
     * Specifies a contract in a file, or a recorded one.
     *
     * @param id {@code ID} or {@code ID@VERSION}; with a file, {@code FILE} or {@code FILE#ID}
     */
    record ContractSource(String id, @Nullable InputFile file) {}

    /**
     * Two versions to compare.
     *
     * @param compatible the required direction: backward, forward or full; null for none
     * @param verify whether to run the example rows through both versions
     */
    record DiffRequest(
            String herd,
            ContractSource before,
            ContractSource after,
            @Nullable String compatible,
            boolean verify) {}

    /** Two recorded versions of one contract. */
    record RecordedVersions(String herd, String id, String older, String version) {

        /** Returns a comparison that starts no run. */
        public DiffRequest request() {
            return new DiffRequest(
                    herd,
                    new ContractSource(id + "@" + older, null),
                    new ContractSource(id + "@" + version, null),
                    null,
                    false);
        }
    }
}
