package io.runink.registry.contract;

import io.runink.api.contract.Contract;
import io.runink.api.node.HomeReplica;
import io.runink.json.ContractHash;
import io.runink.json.Json;
import io.runink.service.ServiceError;
import io.runink.servicekit.file.AtomicFile;
import io.runink.support.home.FileKind;
import io.runink.support.home.HomeStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Stores the content of a herd's contracts in a home, by hash and version. The Barn stores only
 * hashes. Herds do not share files, because the hash covers neither labels nor source names.
 */
public final class ContractStore {

    private final Path folder;
    private final String prefix;
    private final HomeReplica replica;

    /** Opens the store of a home for reading. */
    public ContractStore(Path home, String herd) {
        this(home, herd, HomeReplica.NONE);
    }

    ContractStore(Path home, String herd, HomeReplica replica) {
        this.replica = replica;
        // A digest is short and safe in a file name.
        this.prefix = Approvals.digest(herd) + "-";
        this.folder = FileKind.CONTRACTS.in(home);
    }

    /** Stores a contract, unless its file exists. */
    void save(Contract contract) {
        store(file(ContractHash.of(contract), contract.version()), contract);
    }

    /**
     * Stores a proposal, unless its file exists: the hash covers neither labels nor source names,
     * and they must not change between review and approval.
     */
    void propose(Contract contract) {
        store(proposal(ContractHash.of(contract), contract.version()), contract);
    }

    private void store(Path file, Contract contract) {
        if (!Files.exists(file)) {
            publish(file, contract);
        }
    }

    /** Another node's file prevails. Returns whether this call wrote the file. */
    private boolean publish(Path file, Contract contract) {
        return replica.change(
                List.of(file),
                () -> {
                    boolean absent = !Files.exists(file);
                    if (absent) {
                        AtomicFile.write(file, file.toString(), Json.bytes(contract));
                    }
                    return absent;
                });
    }

    /**
     * Copies a version to a majority of the nodes, before the Barn records it.
     *
     * @return the action that withdraws it if the Barn rejects it
     */
    Runnable replicate(Contract contract, boolean proposed) {
        Path file =
                locate(proposed ? "proposed-" : "", ContractHash.of(contract), contract.version());
        boolean written = HomeStore.of(replica).share(() -> publish(file, contract));
        return () -> {
            if (written) {
                boolean _ = replica.change(List.of(file), file.toFile()::delete);
            }
        };
    }

    /** Returns a recorded version, if this home stores it. */
    public Optional<Contract> find(String version, String hash) {
        return read(file(hash, version));
    }

    /** Returns all recorded versions that this home stores. */
    public List<Contract> all() {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(it ->
                            it.getFileName()
                                    .toString()
                                    .matches("(" + prefix + ")?sha256-.*\\.json"))
                    .sorted()
                    .flatMap(it -> read(it).stream())
                    .toList();
        } catch (NoSuchFileException _) {
            return List.of();
        } catch (IOException e) {
            throw AtomicFile.unreadable(folder.toString(), e);
        }
    }

    /** Returns a proposal, if this home stores it. */
    Optional<Contract> proposed(String version, String hash) {
        return read(proposal(hash, version));
    }

    private static Optional<Contract> read(Path file) {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(Json.read(Files.readAllBytes(file), Contract.class));
        } catch (IOException | IllegalArgumentException e) {
            throw ServiceError.UNREADABLE.exception(
                    "'" + file + "' is not a valid compiled contract",
                    "compile that version of the contract again");
        }
    }

    private Path file(String hash, String version) {
        return locate("", hash, version);
    }

    private Path proposal(String hash, String version) {
        return locate("proposed-", hash, version);
    }

    private Path locate(String kind, String hash, String version) {
        String name = name(hash) + "-" + version + ".json";
        // Earlier releases stored one file for all herds.
        Path shared = folder.resolve(kind + name);
        Path own = folder.resolve(kind + prefix + name);
        return !Files.exists(own) && Files.exists(shared) ? shared : own;
    }

    private static String name(String hash) {
        return hash.replace(':', '-');
    }
}
