package io.runink.connector.delta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.connector.s3.ObjectStore;
import io.runink.spi.connector.SplitSource;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Reads tables that delta-rs wrote, and ones with features that it can only read. */
final class DeltaSourceIT {

    private static final String SINCE = "since=version";

    /** Deletes the rows 1 and 3 of a file, in the format of the protocol's section on vectors. */
    private static final String DELETIONS =
            """
            bitmap = struct.pack("<iqi", 1681511377, 1, 0)
            bitmap += struct.pack("<iihhihh", 12346, 1, 0, 1, 16, 1, 3)
            put(f"deletion_vector_{uuid.UUID(int=0)}.bin", b"\\1" + struct.pack(">i", len(bitmap))
                + bitmap + struct.pack(">I", zlib.crc32(bitmap)))
            vector = {"storageType": "u", "pathOrInlineDv": "0" * 20, "offset": 1,
                      "sizeInBytes": len(bitmap), "cardinality": 2}
            commit(0, *define(["deletionVectors"], properties={"delta.checkpointInterval": "2"}),
                   add("a.parquet", pairs(0, 1, 2, 3, 4)))
            commit(1, {"remove": {"path": "a.parquet", "dataChange": True}},
                   add("a.parquet", pairs(0, 1, 2, 3, 4), deletionVector=vector))
            """;

    private static final String MAPPED =
            """
            def mapped(name, kind, id, physical):
                return column(name, kind, {"delta.columnMapping.id": id,
                                           "delta.columnMapping.physicalName": physical})
            def stored(name, kind, id):
                return pa.field(name, kind, metadata={"PARQUET:field_id": str(id)} if ids else None)
            address = {"type": "struct", "fields": [mapped("city", "string", 4, "c4")]}
            columns = [mapped("id", "long", 1, "c1"), mapped("name", "string", 2, "c2"),
                       mapped("address", address, 3, "c3")]
            schema = pa.schema([stored("c1", pa.int64(), 1), stored("id", pa.int64(), 9),
                                stored("c3", pa.struct([stored("c4", pa.string(), 4)]), 3)])
            commit(0, *define(["columnMapping"], [], {"delta.columnMapping.mode": mode},
                              columns, ["name"]),
                   add("a.parquet", pa.table([[1], [99], [{"c4": "Bern"}]], schema=schema),
                       partitionValues={"c2": "x"}))
            """;

    private static final Contract ADDRESSED =
            Lake.contract(
                    Stream.concat(
                                    Lake.PAIR.fields().stream(),
                                    Stream.of(
                                            Lake.field(
                                                    "address",
                                                    DataType.struct(Lake.fields("city:string")))))
                            .toList());

    private static void expire(String table, int versions) {
        for (int version = 0; version < versions; version++) {
            ObjectStore.shared().delete(table + "/_delta_log/%020d.json".formatted(version));
        }
    }

    @Test
    void anEarlierVersionIsRead() throws IOException {
        String table = Lake.table("write(pairs(1)); write(pairs(2), 'overwrite')");
        assertThat(Lake.rows(table, Lake.PAIR)).containsExactly("2|n2");
        assertThat(Lake.rows(table, Lake.PAIR, "version=0")).containsExactly("1|n1");
        Lake.fails("RNK-DELTA-004", "latest is 1", () -> Lake.rows(table, Lake.PAIR, "version=2"));
        Lake.fails("RNK-DELTA-001", "since", () -> Lake.rows(table, Lake.PAIR, "version=0", SINCE));
    }

    @Test
    void aCheckpointStandsInForExpiredVersions() throws IOException {
        String table = Lake.table("write(pairs(1), partition_by=['name'])");
        String bookmark = Lake.read(table, Lake.PAIR, "", SINCE).bookmark();
        DeltaRs.run(
                table,
                "write(pairs(2, 3)); table().delete('id = 2');"
                        + " table().create_checkpoint(); write(pairs(4))");
        expire(table, 2);

        assertThat(Lake.rows(table, Lake.PAIR)).containsExactly("1|n1", "3|n3", "4|n4");
        Lake.fails("RNK-DELTA-004", "version 1", () -> Lake.rows(table, Lake.PAIR, "version=1"));
        Lake.fails(
                "RNK-DELTA-005",
                "no longer has",
                () -> Lake.read(table, Lake.PAIR, bookmark, SINCE));
    }

    @Test
    void deletionVectorsApplyAndSurviveACheckpoint() throws IOException {
        String table = Lake.table(DELETIONS);
        assertThat(Lake.rows(table, Lake.PAIR))
                .containsExactly("0|n0", "2|n2", "4|n4")
                .isEqualTo(DeltaRs.rows(table));

        Lake.write(Lake.sink(table, "mode=append"), Lake.PAIR, "5|n5");
        expire(table, 2);
        assertThat(Lake.rows(table, Lake.PAIR))
                .containsExactly("0|n0", "2|n2", "4|n4", "5|n5")
                .hasSameElementsAs(DeltaRs.rows(table));

        Lake.write(Lake.sink(table, "mode=replace"), Lake.PAIR, "6|n6");
        assertThat(Lake.rows(table, Lake.PAIR))
                .containsExactly("6|n6")
                .isEqualTo(DeltaRs.rows(table));
    }

    @Test
    void mappedColumnsAreReadByTheirCurrentNames() throws IOException {
        for (String mode : List.of("name", "id")) {
            String table = Lake.table("mode, ids = '" + mode + "', True\n" + MAPPED);
            assertThat(Lake.rows(table, ADDRESSED)).containsExactly("1|x|{\"city\":\"Bern\"}");
            Lake.fails(
                    "RNK-DELTA-003",
                    "columnMapping",
                    () -> Lake.prepare(Lake.sink(table, "mode=append"), Lake.PAIR));
        }
    }

    @Test
    void aRenamedMemberWithoutAFieldIdIsRejected() throws IOException {
        String table = Lake.table("mode, ids = 'name', False\n" + MAPPED);
        assertThat(Lake.rows(table, Lake.PAIR)).containsExactly("1|x");
        Lake.fails("RNK-DELTA-003", "'address'", () -> Lake.rows(table, ADDRESSED));
    }

    @Test
    void aMemberWithTheFieldIdOfAnotherSystemIsRejected() throws IOException {
        String converted = MAPPED.replace("pa.string(), 4)", "pa.string(), 2)");
        String table = Lake.table("mode, ids = 'name', True\n" + converted);
        Lake.fails("RNK-PARQUET", "field IDs", () -> Lake.rows(table, ADDRESSED));
    }

    @Test
    void theErrorForAMissingFileOmitsItsPartition() throws IOException {
        String table =
                Lake.table(
                        """
                        write(pairs(4711), partition_by=["name"])
                        fs.delete_dir_contents(f"lake/{t}/name=n4711")
                        """);
        assertThatThrownBy(() -> Lake.rows(table, Lake.PAIR))
                .hasMessageContainingAll("RNK-DELTA-011", "VACUUM")
                .hasMessageNotContaining("n4711")
                .hasNoCause();
    }

    @Test
    void aPathThatIsNoUriIsExplainedWithoutItsPartition() throws IOException {
        String table =
                Lake.table(
                        """
                        write(pairs(4711).rename_columns(["id", "a b"]), partition_by=["a b"])
                        """);
        assertThatThrownBy(() -> Lake.rows(table, Lake.PAIR))
                .hasMessageContainingAll("RNK-DELTA-011", "not a valid URI")
                .hasMessageNotContaining("n4711")
                .hasNoCause();
    }

    @Test
    void anAmbiguousPartitionTimeGetsNoOffset() throws IOException {
        String table =
                Lake.table(
                        """
                        columns = [column("id", "long"), column("at", "timestamp")]
                        commit(0, *define(columns=columns, partitions=["at"]),
                               add("a.parquet", pa.table({"id": [1]}),
                                   partitionValues={"at": "2026-10-25 02:00:00"}))
                        """);
        assertThat(Lake.rows(table, Lake.contract("at:timestamp"), "zone=Europe/Zurich"))
                .containsExactly("2026-10-25T02:00:00");
    }

    @Test
    void anIncrementalReadIgnoresCompactionAndFailsAfterADeletion() throws IOException {
        String table = Lake.table("write(pairs(1))");
        String first = Lake.read(table, Lake.PAIR, "", SINCE).bookmark();
        DeltaRs.run(table, "write(pairs(2)); table().optimize.compact(); write(pairs(3))");
        Lake.Read second = Lake.read(table, Lake.PAIR, first, SINCE);
        assertThat(second.rows()).containsExactly("2|n2", "3|n3");

        DeltaRs.run(table, "table().delete('id = 1')");
        Lake.fails(
                "RNK-DELTA-005",
                "version 4",
                () -> Lake.read(table, Lake.PAIR, second.bookmark(), SINCE));
    }

    @Test
    void anIncrementalReadNoticesARecreatedTable() throws IOException {
        String table = Lake.table("write(pairs(1))");
        String bookmark = Lake.read(table, Lake.PAIR, "", SINCE).bookmark();
        ObjectStore.shared().keys(table).forEach(ObjectStore.shared()::delete);
        DeltaRs.run(table, "write(pairs(2))");
        Lake.fails("RNK-DELTA-005", "replaced", () -> Lake.read(table, Lake.PAIR, bookmark, SINCE));
    }

    @Test
    void aShareReadsItsFilesOfTheSameVersion() throws IOException {
        String table = Lake.table("write(pairs(1)); write(pairs(2))");
        try (SplitSource whole =
                Lake.CONNECTOR.splits(Lake.source(table, Lake.PAIR, "")).orElseThrow()) {
            DeltaRs.run(table, "write(pairs(3), 'overwrite')");
            String share = SplitSource.SHARE + "=" + String.join(",", whole.share(1, 2));
            assertThat(Lake.rows(table, Lake.PAIR, share)).containsExactly("2|n2");
        }
    }

    @Test
    void unsupportedReaderFeaturesAreRejectedByName() throws IOException {
        for (String feature : List.of("futureFeature", "catalogManaged", "typeWidening")) {
            String table =
                    Lake.table("commit(0, *define(['" + feature + "'], ['inCommitTimestamp']))");
            Lake.fails("RNK-DELTA-003", feature, () -> Lake.rows(table, Lake.PAIR));
        }
    }

    @Test
    void filesOutsideTheTableAreNotRead() throws IOException {
        for (String path : List.of("s3://lake/other/a.parquet", "../a.parquet")) {
            String table =
                    Lake.table("commit(0, *define(), add('a', pairs(1), path='" + path + "'))");
            Lake.fails("RNK-DELTA-003", "outside", () -> Lake.rows(table, Lake.PAIR));
        }
    }

    @Test
    void aDamagedLogIsNotQuoted() throws IOException {
        String table = Lake.table("create(); put(f'_delta_log/{1:020}.json', b'{\"add\": Alice')");
        assertThatThrownBy(() -> Lake.rows(table, Lake.PAIR))
                .hasMessageContaining("RNK-DELTA-011")
                .hasMessageNotContaining("Alice")
                .hasNoCause();
    }

    @Test
    void aMissingTableAndAPatternAreReported() {
        Lake.fails("RNK-DELTA-002", "no Delta table", () -> Lake.rows(Lake.path(), Lake.PAIR));
        Lake.fails("RNK-DELTA-001", "one table", () -> Lake.rows("sales/*", Lake.PAIR));
    }
}
