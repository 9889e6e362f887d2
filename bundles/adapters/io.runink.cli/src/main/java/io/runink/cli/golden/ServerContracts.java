package io.runink.cli.golden;

import io.runink.api.contract.Contract;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.EnvironmentFile;
import io.runink.cli.command.Session;
import io.runink.cli.remote.RemoteCommand;
import io.runink.service.ServiceError;
import io.runink.service.workspace.WorkspaceCheck;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the contracts that the server of an environment has recorded. */
final class ServerContracts implements WorkspaceCheck.EarlierContracts {

    private record Shown(Contract contract) {}

    private final Session session;
    private final String server;

    /** Retained, so that an unreachable server causes one timeout and not one for each contract. */
    private @Nullable RuninkException unreachable;

    private ServerContracts(Session session, String server) {
        this.session = session;
        this.server = server;
    }

    /** Returns empty if the selected environment has no server. */
    static Optional<ServerContracts> of(Session session) {
        return session.selected()
                .map(EnvironmentFile::server)
                .filter(it -> !it.isEmpty())
                .map(it -> new ServerContracts(session, it));
    }

    @Override
    public List<Contract> versions(String herd, Contract current) {
        return show(herd, current.id() + "@" + current.version())
                .or(() -> show(herd, current.id()))
                .stream()
                .toList();
    }

    private Optional<Contract> show(String herd, String name) {
        if (unreachable != null) {
            throw unreachable;
        }
        List<String> words = List.of("contract", "show", "--json", "--herd", herd, name);
        try {
            return RemoteCommand.call(session, server, words, null, Shown.class)
                    .map(Shown::contract);
        } catch (RuninkException e) {
            String code = e.problems().getFirst().code();
            if (code.equals(ServiceError.CONTRACT_UNKNOWN.code())) {
                return Optional.empty();
            }
            unreachable = code.equals(ServiceError.SERVER_AWAY.code()) ? e : null;
            throw e;
        }
    }
}
