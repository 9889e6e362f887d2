package io.runink.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Uses the vectors of the RFC 6962 reference implementation, and every small tree. */
final class MerkleTest {

    private static final List<String> LEAVES =
            List.of(
                    "",
                    "00",
                    "10",
                    "2021",
                    "3031",
                    "40414243",
                    "5051525354555657",
                    "606162636465666768696a6b6c6d6e6f");

    /** The roots of the first leaf, the first two leaves, and so on. */
    private static final List<String> ROOTS =
            List.of(
                    "6e340b9cffb37a989ca544e6bb780a2c78901d3fb33738768511a30617afa01d",
                    "fac54203e7cc696cf0dfcb42c92a1d9dbaf70ad9e621f4bd8d98662f00e3c125",
                    "aeb6bcfe274b70a14fb067a5e5578264db0fa9b51af5e0ba159158f329e06e77",
                    "d37ee418976dd95753c1c73862b9398fa2a2cf9b4ff0fdfe8b30cd95209614b7",
                    "4e3bbb1f7b478dcfe71fb631631519a3bca12c9aefca1612bfce4c13a86264d4",
                    "76e67dadbcdf1e10e1b74ddc608abd2f98dfb16fbce75277b5232a127f2087ef",
                    "ddb89be403809e325750d3d263cd78929c2942b7942a34b77e122c9594a74c8c",
                    "5dc9da79a70659a9ad559cb701ded9a2ab9d823aad2f4960cfe370eff4604328");

    private static final String EMPTY =
            "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";

    private static byte[] bytes(String hex) {
        return HexFormat.of().parseHex(hex);
    }

    private static List<String> hex(List<byte[]> hashes) {
        return hashes.stream().map(HexFormat.of()::formatHex).toList();
    }

    private static Tree tree() {
        Tree tree = new Tree();
        LEAVES.forEach(it -> tree.append(bytes(it)));
        return tree;
    }

    @Test
    void rootsAreThoseOfTheReference() {
        Tree tree = tree();
        Frontier frontier = Frontier.EMPTY;
        assertThat(frontier.root()).isEqualTo(bytes(EMPTY)).isEqualTo(tree.root(0));
        for (int size = 1; size <= LEAVES.size(); size++) {
            frontier = frontier.append(bytes(LEAVES.get(size - 1)));
            assertThat(frontier.root()).isEqualTo(bytes(ROOTS.get(size - 1)));
            assertThat(tree.root(size)).isEqualTo(bytes(ROOTS.get(size - 1)));
        }
    }

    @Test
    void proofsAreThoseOfTheReference() {
        Tree tree = tree();

        assertThat(hex(tree.inclusion(0, 8)))
                .containsExactly(
                        "96a296d224f285c67bee93c30f8a309157f0daa35dc5b87e410b78630a09cfc7",
                        "5f083f0a1a33ca076a95279832580db3e0ef4584bdff1f54c8a360f50de3031e",
                        "6b47aaf29ee3c2af9af889bc1fb9254dabd31177f16232dd6aab035ca39bf6e4");
        assertThat(hex(tree.inclusion(5, 8)))
                .containsExactly(
                        "bc1a0643b12e4d2d7c77918f44e0f4f79a838b6cf9ec5b5c283e1f4d88599e6b",
                        "ca854ea128ed050b41b35ffc1b87b8eb2bde461e9e3b5596ece6b9d5975a0ae0",
                        "d37ee418976dd95753c1c73862b9398fa2a2cf9b4ff0fdfe8b30cd95209614b7");
        assertThat(hex(tree.consistency(6, 8)))
                .containsExactly(
                        "0ebc5d3437fbe2db158b9f126a1d118e308181031d0a949f8dededebc558ef6a",
                        "ca854ea128ed050b41b35ffc1b87b8eb2bde461e9e3b5596ece6b9d5975a0ae0",
                        "d37ee418976dd95753c1c73862b9398fa2a2cf9b4ff0fdfe8b30cd95209614b7");
        assertThat(hex(tree.consistency(2, 5)))
                .containsExactly(
                        "5f083f0a1a33ca076a95279832580db3e0ef4584bdff1f54c8a360f50de3031e",
                        "bc1a0643b12e4d2d7c77918f44e0f4f79a838b6cf9ec5b5c283e1f4d88599e6b");
    }

    @Test
    void everyProofHoldsForItsPlaceAlone() {
        int most = 40;
        Tree tree = new Tree();
        List<byte[]> leaves = new ArrayList<>();
        for (int i = 0; i < most; i++) {
            byte[] leaf = {(byte) i};
            leaves.add(Merkle.leaf(leaf));
            tree.append(leaf);
        }
        for (int size = 1; size <= most; size++) {
            byte[] root = tree.root(size);
            for (int index = 0; index < size; index++) {
                List<byte[]> proof = tree.inclusion(index, size);
                for (int claimed = 0; claimed < size; claimed++) {
                    assertThat(Merkle.included(leaves.get(index), claimed, size, root, proof))
                            .as("%d as %d of %d", index, claimed, size)
                            .isEqualTo(claimed == index);
                }
                assertThat(Merkle.included(leaves.get(index), index, size, bytes(EMPTY), proof))
                        .isFalse();
            }
            for (int earlier = 1; earlier <= size; earlier++) {
                List<byte[]> proof = tree.consistency(earlier, size);
                for (int claimed = 1; claimed <= size; claimed++) {
                    assertThat(Merkle.consistent(earlier, tree.root(claimed), size, root, proof))
                            .as("%d as %d of %d", claimed, earlier, size)
                            .isEqualTo(claimed == earlier);
                }
            }
        }
    }
}
