package io.runink.relational;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.RuninkException;
import io.runink.api.error.TrustStoreHint;

/** The errors of a connection that cannot be opened. */
public record LoginErrors(Login login) {

    private String host() {
        return "'" + login.address().server().endpoint() + "'";
    }

    public RuninkException hostUnknown(ErrorCode code) {
        return code.exception(
                "cannot resolve the host name of " + host(),
                "correct the URI, or check the DNS configuration");
    }

    public RuninkException unreachable(String product) {
        return SqlError.UNREACHABLE.at(
                login.address(),
                host() + " does not respond as a database server (" + product + ")",
                "check that the server is running and reachable");
    }

    public RuninkException tlsMissing() {
        return SqlError.TLS_MISSING.at(
                login.address(),
                host() + " does not offer TLS",
                "enable TLS on the server, or add tls=\"off\" if the network is trusted");
    }

    public RuninkException untrusted() {
        return SqlError.TLS_UNTRUSTED.at(
                login.address(),
                "the certificate of %s is not trusted:".formatted(host())
                        + " it must match the host name and be issued by a known authority",
                "specify the authority's certificate with ca=\"FILE.pem\"" + TrustStoreHint.text());
    }

    public RuninkException authorityUnreadable() {
        return SqlError.OPTION.at(
                login.address(),
                "the 'ca' file of %s cannot be read as PEM certificates",
                "specify the file that contains the authority's certificate");
    }

    /** Reports a rejected login, with advice about the server's own access rules. */
    public RuninkException rejected(String advice) {
        return SqlError.LOGIN.at(
                login.address(),
                "%s rejected the login of user '" + login.user() + "'",
                "check 'user' and the secret, " + advice);
    }

    public RuninkException databaseMissing() {
        return SqlError.DATABASE_MISSING.at(
                login.address(),
                host() + " has no database '" + login.address().database() + "'",
                "correct the URI; names can be case-sensitive");
    }
}
