package io.runink.slice.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.Inet4Address;
import java.util.List;
import org.junit.jupiter.api.Test;

final class HostAddressesTest {

    private static Inet4Address at(String address) {
        return Inet4Address.ofLiteral(address);
    }

    @Test
    void eachNameHasAnAddressOfItsOwnForAllItsPorts() {
        HostAddresses hosts =
                new HostAddresses(
                        List.of("a.example.org:80", "b.example.org:80", "a.example.org:81"));
        assertThat(hosts.of("a.example.org:80")).isEqualTo(at("127.0.0.2"));
        assertThat(hosts.of("a.example.org:81")).isEqualTo(at("127.0.0.2"));
        assertThat(hosts.of("b.example.org:80")).isEqualTo(at("127.0.0.3"));
    }

    @Test
    void anAddressKeepsItselfAndNoNameGetsIt() {
        HostAddresses hosts =
                new HostAddresses(List.of("a.example.org:80", "127.0.0.2:80", "192.0.2.7:443"));
        assertThat(hosts.of("127.0.0.2:80")).isEqualTo(at("127.0.0.2"));
        assertThat(hosts.of("192.0.2.7:443")).isEqualTo(at("192.0.2.7"));
        assertThat(hosts.of("a.example.org:80")).isEqualTo(at("127.0.0.3"));
    }

    @Test
    void namesCompareAsTheyDoEverywhere() {
        HostAddresses hosts = new HostAddresses(List.of("DB.example.org:5432"));
        assertThat(hosts.find("db.Example.org")).contains(at("127.0.0.2"));
        assertThat(hosts.find("db.example.org.")).contains(at("127.0.0.2"));
        assertThat(hosts.find("localhost")).contains(at("127.0.0.1"));
        assertThat(hosts.find("example.org")).isEmpty();
        assertThat(hosts.name(at("127.0.0.2"))).contains("db.example.org");
        assertThat(hosts.name(at("127.0.0.9"))).isEmpty();
    }
}
