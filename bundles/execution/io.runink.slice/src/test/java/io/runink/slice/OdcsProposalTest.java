package io.runink.slice;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.Contract;
import io.runink.api.contract.ContractFile;
import io.runink.api.contract.DataType;
import io.runink.api.discover.DeclaredColumn;
import io.runink.api.discover.Discovery;
import io.runink.authoring.convert.ContractConversion;
import io.runink.discover.DiscoveryComponent;
import io.runink.json.ContractHash;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A proposed contract means the same in Java and as an ODCS document. */
final class OdcsProposalTest {

    /** The acceptance tests validate these documents against the standard's JSON schema. */
    private static final Path EXPECTED = Path.of("src/test/resources/proposals");

    @TempDir Path folder;

    private GeneratedPipeline file(String format, String text) throws IOException {
        return new GeneratedPipeline(folder, format, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Converts a proposal, compares both forms, and returns the contract of the document. */
    private static Contract converted(GeneratedPipeline pipeline, String java, String name)
            throws Exception {
        ContractFile before = pipeline.compile("Data.java", java);
        String document =
                new ContractConversion(List::of, new GeneratedPipeline.Checks()).toOdcs(before);
        Contract after = pipeline.compile("data.odcs.yaml", document).contracts().getFirst();

        assertThat(ContractHash.of(after))
                .as(document)
                .isEqualTo(ContractHash.of(before.contracts().getFirst()));
        // The hash omits the contract's name and version, and the columns' names in sources.
        assertThat(after)
                .usingRecursiveComparison()
                .ignoringFieldsMatchingRegexes("javaClass", "rules", ".*component")
                .isEqualTo(before.contracts().getFirst());
        Path expected = EXPECTED.resolve(name + ".odcs.yaml");
        if (Boolean.getBoolean("golden.update")) {
            Files.writeString(expected, document);
        }
        assertThat(expected).hasContent(document);
        return after;
    }

    private void readsTheSame(String format, String text, String name) throws Exception {
        GeneratedPipeline pipeline = file(format, text);
        Discovery.Proposal proposal = pipeline.propose(Map.of()).proposal();
        GeneratedPipeline.Run run =
                pipeline.run(converted(pipeline, proposal.java(), name), proposal.options());

        assertThat(run.rows()).isNotEmpty().isEqualTo(pipeline.run(proposal).rows());
    }

    @Test
    void aFileKeepsItsTypesNamesAndMissingValues() throws Exception {
        readsTheSame(
                "csv",
                """
                Order ID,order_id,class,2024,größe,"say ""hi"": #1",E-Mail,price,no,day,at,null
                1,a,x,1.5e3,N/A,true,a@example.org,1.50,007,2026-01-31,2026-01-31T10:00:00Z,10:00
                2,b,y,2.5e-3,7,false,b@example.org,12.25,008,2026-02-01,2026-01-31T11:00:00Z,11:30
                3,c,y,1e0,9,false,c@example.org,2.00,009,2026-02-02,2026-01-31T12:00:00Z,12:30
                """,
                "flat");
    }

    @Test
    void nestedColumnsKeepTheirMembers() throws Exception {
        readsTheSame(
                "json",
                """
                {"id":1,"buyer":{"Full Name":"A","email":"a@example.org"},"tags":["x"],\
                "lines":[{"sku":"a","price":1.50,"sizes":[[1,2]]}],"rates":[0.25]}
                {"id":2,"buyer":{"Full Name":"B","email":"b@example.org"},"tags":[],\
                "lines":[{"sku":"b","price":2.25,"sizes":[[3]]}],"rates":[1.75]}
                """,
                "nested");
    }

    @Test
    void aTableKeepsItsKeysRulesAndComments() throws Exception {
        List<DeclaredColumn> columns = new ArrayList<>();
        columns.add(column("Line No", "int16", 2, List.of(), ""));
        columns.add(
                column("a_1", "int64", 1, List.of(), "key: \"a\" \\u000a # " + "b ".repeat(50)));
        columns.add(column("state", "string", 0, List.of("no", "1.0", "a: \"b\""), ""));
        columns.add(
                new DeclaredColumn(
                        "eMail",
                        DataType.parse("string"),
                        "text",
                        false,
                        false,
                        0,
                        true,
                        80,
                        List.of(),
                        "Where invoices go."));
        for (String type : List.of("int8", "int32", "float32", "decimal(38,0)", "bytes", "time")) {
            columns.add(column("c" + columns.size(), type, 0, List.of(), ""));
        }
        Discovery.Proposal proposal =
                new DiscoveryComponent()
                        .propose(new Discovery.Schema("public.2024 lines", Map.of(), columns));
        // Proposals have no masks, so one is added as a user would.
        String java =
                proposal.java()
                        .replace("@Pii", "@Pii @Mask(value = Masking.PSEUDONYM, key = \"people\")");

        Contract contract = converted(file("csv", ""), java, "table");

        assertThat(contract.key()).containsExactly("a_1", "line_no");
        assertThat(contract.field("e_mail").orElseThrow().maskKey()).isEqualTo("people");
    }

    private static DeclaredColumn column(
            String name, String type, int key, List<String> values, String comment) {
        return new DeclaredColumn(
                name, DataType.parse(type), "", false, true, key, false, 0, values, comment);
    }
}
