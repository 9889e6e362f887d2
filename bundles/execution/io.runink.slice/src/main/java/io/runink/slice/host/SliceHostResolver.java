package io.runink.slice.host;

import aQute.bnd.annotation.spi.ServiceProvider;
import io.runink.api.error.RuninkException;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.security.Security;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Resolves host names in a slice that was granted hosts. Only those hosts and the local host
 * resolve. In any other JVM, and before the claim, it delegates to the JDK's resolver.
 */
@ServiceProvider(value = InetAddressResolverProvider.class, resolution = "optional")
public final class SliceHostResolver extends InetAddressResolverProvider {

    private static volatile @Nullable Granted granted;

    /** The hosts and network that a claim granted. */
    private record Granted(HostAddresses addresses, GrantedNetwork network) {}

    /** Switches to resolving the granted hosts, until {@link #reset}. */
    static void serve(HostAddresses addresses, GrantedNetwork network) {
        // Each claim's agent must learn of the names that it refuses, so failures are not cached.
        Security.setProperty("networkaddress.cache.negative.ttl", "0");
        granted = new Granted(addresses, network);
    }

    /** Forgets the hosts of a claim, whose socket to the agent is closed. */
    public static void reset() {
        granted = null;
    }

    @Override
    public String name() {
        return "io.runink.slice";
    }

    @Override
    public InetAddressResolver get(Configuration configuration) {
        return new Resolver(configuration);
    }

    private record Resolver(Configuration jdk) implements InetAddressResolver {

        @Override
        public Stream<InetAddress> lookupByName(String host, LookupPolicy policy)
                throws UnknownHostException {
            Granted now = granted;
            if (now == null) {
                return jdk.builtinResolver().lookupByName(host, policy);
            }
            // Many libraries look up the machine that they run on.
            boolean own = host.equals(jdk.lookupLocalHostName());
            Optional<Inet4Address> found = now.addresses().find(own ? "localhost" : host);
            if (found.isEmpty()) {
                throw new UnknownHostException(refusal(now.network(), host));
            }
            return Stream.of(InetAddress.getByAddress(host, found.get().getAddress()));
        }

        private static String refusal(GrantedNetwork network, String host) {
            try {
                return network.refusal(host);
            } catch (IOException | RuninkException e) {
                return host;
            }
        }

        @Override
        public String lookupByAddress(byte[] address) throws UnknownHostException {
            Granted now = granted;
            return now == null
                    ? jdk.builtinResolver().lookupByAddress(address)
                    : now.addresses()
                            .name(InetAddress.getByAddress(address))
                            .orElseThrow(() ->
                                    new UnknownHostException(
                                            "no host name is known for this address"));
        }
    }
}
