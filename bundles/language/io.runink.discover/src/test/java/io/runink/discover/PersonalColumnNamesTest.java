package io.runink.discover;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.DataType;
import io.runink.api.discover.ColumnProfile;
import io.runink.api.discover.DeclaredColumn;
import io.runink.api.discover.Discovery;
import io.runink.api.discover.Discovery.Proposal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PersonalColumnNamesTest {

    private static ColumnProfile profile(String name) {
        TreeMap<String, Long> forms = new TreeMap<>(Map.of(ColumnProfile.Form.TEXT.text(), 1L));
        return new ColumnProfile(name, 1, 1, 1, "", "", 0, 0, 0, forms, List.of(), List.of());
    }

    @ParameterizedTest
    @CsvSource({
        "customers, name, id, true",
        "customers-2026-01, Name, id, true",
        "shop users export, display_name, id, true",
        "data, name, email, true",
        "data, name, date_of_birth, true",
        "orders, billing_first_name, id, true",
        "orders, billingFirstName, id, true",
        "orders, shipping_name, id, true",
        "orders, shippingAddress, id, true",
        "orders, owner_name, id, false",
        "payroll, Employee Name, id, true",
        "products, name, price, false",
        "products, name, age, false",
        "stores, name, phone, false",
        "files, name, mobile_friendly, false",
        "data, name, age phone, true",
        "contacts, name, phone, true",
        "customer_groups, name, id, false"
    })
    void aNameIsMaskedIfTheRowsDescribePeopleAndIsReportedOtherwise(
            String dataset, String column, String other, boolean personal) {
        List<String> names = List.of((column + "," + other.replace(' ', ',')).split(",", -1));
        Discovery.Protection masks = new Discovery.Protection("k", List.of());
        List<ColumnProfile> profiles =
                names.stream().map(PersonalColumnNamesTest::profile).toList();
        DataType text = DataType.of(DataType.Kind.STRING);
        List<DeclaredColumn> declared =
                names.stream().map(it -> new DeclaredColumn(it, text, false)).toList();
        Discovery discovery = new DiscoveryComponent();

        for (Proposal proposal :
                List.of(
                        discovery.propose(
                                new Discovery.Dataset(dataset, Map.of(), 1, true, profiles), masks),
                        discovery.propose(
                                new Discovery.Schema(dataset, Map.of(), declared), masks))) {
            assertThat(proposal.personal().contains(column)).isEqualTo(personal);
            assertThat(proposal.doubts().toString().contains("is not masked")).isEqualTo(!personal);
        }
    }
}
