package io.runink.barn.replica;

import io.runink.api.barn.BarnCommand.PutFacts;
import io.runink.api.node.ClusterStorage.FileCopies;
import io.runink.api.node.ClusterStorage.NodeCopies;
import io.runink.api.node.NodeLink;
import io.runink.api.node.NodeResponder;
import io.runink.support.Sha256;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Asks the nodes which files they lack, and derives which files have too few copies. */
record CopyCensus(BarnAccess barn, NodeLink link, Mirror mirror, ReplicaLoop loop, BlobStore store)
        implements NodeResponder {

    private static final String TOPIC = "copies";

    /** Short, because the status is most needed while nodes are unreachable. */
    private static final long STATUS_SECONDS = 2;

    private static final long DECISION_SECONDS = 10;

    /** The digests that fit in a response. A node that lacks more counts as lacking all files. */
    private static final int DIGESTS_MAX = NodeLink.BYTES_MAX / Long.BYTES - 1024;

    /** The files that each responding node lacks. */
    private record Count(
            FileIndex index,
            SortedMap<String, FileVersion> files,
            Map<String, Set<String>> lacking) {

        long copies(String path, Collection<String> nodes) {
            return nodes.stream()
                    .filter(it -> lacking.containsKey(it) && !lacking.get(it).contains(path))
                    .count();
        }

        List<String> where(Predicate<String> test) {
            return new ArrayList<>(files.keySet().stream().filter(test).toList());
        }
    }

    @Override
    public boolean servesRestrictedWorkers() {
        return true;
    }

    @Override
    public String topic() {
        return TOPIC;
    }

    /** Returns the number of files that this node lacks, followed by digests of their paths. */
    @Override
    public byte[] answer(byte[] question) throws IOException {
        loop.scan();
        if (mirror.refresh(barn.local()).revision() < ByteBuffer.wrap(question).getLong()) {
            mirror.refresh(barn.get().image());
        }
        List<String> lacking = mirror.lacking();
        int count = Math.min(lacking.size(), DIGESTS_MAX);
        ByteBuffer answer = ByteBuffer.allocate(Long.BYTES * (1 + count)).putLong(lacking.size());
        lacking.subList(0, count).forEach(it -> answer.putLong(digest(it)));
        return answer.array();
    }

    private static long digest(String path) {
        return Long.parseUnsignedLong(Sha256.hex(path), 0, 2 * Long.BYTES, 16);
    }

    private Count count(FileIndex index, long seconds) {
        byte[] revision = ByteBuffer.allocate(Long.BYTES).putLong(index.revision()).array();
        Map<String, CompletableFuture<byte[]>> answers = new TreeMap<>();
        for (String node : loop.members()) {
            answers.put(
                    node,
                    link.ask(node, TOPIC, revision)
                            .orTimeout(seconds, TimeUnit.SECONDS)
                            .exceptionally(_ -> new byte[0]));
        }
        Count count = new Count(index, index.live(), new TreeMap<>());
        answers.forEach((node, answer) -> {
            ByteBuffer bytes = ByteBuffer.wrap(answer.join());
            if (bytes.hasRemaining()) {
                long total = bytes.getLong();
                Set<Long> digests = new HashSet<>();
                while (bytes.hasRemaining()) {
                    digests.add(bytes.getLong());
                }
                Predicate<String> lacks =
                        it -> total > DIGESTS_MAX || (total > 0 && digests.contains(digest(it)));
                count.lacking().put(node, Set.copyOf(count.where(lacks)));
            }
        });
        return count;
    }

    private Count countExactly() throws IOException {
        return count(mirror.refresh(barn.get().image()), DECISION_SECONDS);
    }

    private List<String> belowMajority(Count count) {
        List<String> voters = link.voters();
        return count.where(it -> count.copies(it, voters) <= voters.size() / 2);
    }

    /** Removes the paths that the object store has, and returns false if it does not respond. */
    private boolean removeStored(List<String> paths, FileIndex index) {
        if (paths.isEmpty() || index.store().isEmpty()) {
            return true;
        }
        try {
            Map<String, String> stored = index.blobs();
            stored.keySet().retainAll(store.list(index.store()));
            paths.removeAll(new HashSet<>(stored.values()));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    FileCopies status() throws IOException {
        Count count = count(mirror.refresh(barn.local()), STATUS_SECONDS);
        String location = count.index().store();
        List<String> few = belowMajority(count);
        if (store.usable(location)) {
            var _ = removeStored(few, count.index());
        }
        List<String> members = loop.members();
        Set<String> importing = loop.importing();
        List<NodeCopies> nodes = new ArrayList<>();
        for (String node : members) {
            Set<String> lacking = count.lacking().get(node);
            if (lacking == null) {
                nodes.add(new NodeCopies(node, "silent", count.files().size()));
            } else {
                String state = lacking.isEmpty() ? "current" : "copying";
                nodes.add(
                        new NodeCopies(
                                node,
                                importing.contains(node) ? "importing" : state,
                                lacking.size()));
            }
        }
        return new FileCopies(
                count.files().size(),
                count.files().values().stream().mapToLong(FileVersion::bytes).sum(),
                few.size(),
                (int) few.stream().filter(it -> count.copies(it, members) == 0).count(),
                location.isEmpty() ? "" : BlobStore.parse(location).uri(),
                nodes);
    }

    void requireCopiesWithout(String node) throws IOException {
        Count count = countExactly();
        List<String> remaining = link.voters().stream().filter(it -> !it.equals(node)).toList();
        if (remaining.isEmpty() || !count.lacking().containsKey(node)) {
            return;
        }
        if (loop.importing().contains(node)) {
            throw tooFew("node '" + node + "' is still importing its files");
        }
        List<String> last =
                count.where(it ->
                        count.copies(it, List.of(node)) > 0 && count.copies(it, remaining) == 0);
        var _ = removeStored(last, count.index());
        if (!last.isEmpty()) {
            throw tooFew(
                    "node '%s' has %d files that no other responding voting node has"
                            .formatted(node, last.size()));
        }
    }

    /** Throws unless a majority of the voting nodes has every file. */
    void requireMajority() throws IOException {
        int few = belowMajority(countExactly()).size();
        if (few > 0) {
            throw tooFew(few + " files are not on a majority of the voting nodes");
        }
    }

    private static RuntimeException tooFew(String problem) {
        return ReplicaError.TOO_FEW_COPIES.exception(
                problem,
                "nothing was changed; wait until 'runi barn status' shows no missing files");
    }

    List<String> lost(boolean forget) throws IOException {
        Count count = countExactly();
        List<String> members = loop.members();
        List<String> lost = count.where(it -> count.copies(it, members) == 0);
        boolean certain =
                removeStored(lost, count.index()) && count.lacking().keySet().containsAll(members);
        if (!forget || lost.isEmpty()) {
            return lost;
        }
        if (!certain || count.lacking().values().stream().anyMatch(it -> it.size() > DIGESTS_MAX)) {
            throw ReplicaError.NOT_LOST.exception(
                    "a node or the object store did not report its files, and may have a copy",
                    "nothing was changed; start that node, or remove it with 'runi barn remove'");
        }
        for (int from = 0; from < lost.size(); from += Publisher.BATCH) {
            Map<String, FileVersion> deleted = new TreeMap<>();
            lost.subList(from, Math.min(lost.size(), from + Publisher.BATCH))
                    .forEach(it ->
                            deleted.put(it, FileVersion.deletedAt(System.currentTimeMillis())));
            FileIndex index = mirror.refresh(barn.local());
            deleted.keySet().removeIf(it -> !Objects.equals(index.get(it), count.files().get(it)));
            barn.get().submit(new PutFacts(index.put(deleted)));
        }
        return lost;
    }
}
