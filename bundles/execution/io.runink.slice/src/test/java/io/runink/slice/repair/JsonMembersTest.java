package io.runink.slice.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.DataType;
import org.junit.jupiter.api.Test;

final class JsonMembersTest {

    @Test
    void aNestedMemberIsReplacedAndItsSiblingsAreRetained() {
        DataType number = DataType.of(DataType.Kind.INT64);

        assertThat(JsonMembers.with("{\"a\":1,\"b\":{\"c\":2,\"d\":3}}", "b.c", "7", number))
                .isEqualTo("{\"a\":1,\"b\":{\"c\":7,\"d\":3}}");
        assertThat(JsonMembers.with("{\"b\":null}", "b.c", "7", number))
                .isEqualTo("{\"b\":{\"c\":7}}");
    }
}
