package ballast;

import java.security.cert.X509Certificate;
import java.util.Map;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.security.auth.AuthenticationContext;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SaslAuthenticationContext;
import org.apache.kafka.common.security.auth.SslAuthenticationContext;

/**
 * The principal builder of client listeners. It names clients as Kafka does, except that an
 * authenticated client cannot have a reserved name: Kafka's super users apply on every listener.
 *
 * <p>Kafka creates a builder for each connection and calls it for each request, on one thread. If
 * the builder throws, Kafka drops the request and closes the connection, which ends a revoked user's
 * access.
 */
public final class ClientPrincipalBuilder extends GatedPrincipalBuilder {
    static {
        RevocationList.start();
    }

    private final long openedAt = System.nanoTime();
    private KafkaPrincipal principal;
    private Map<String, Revocation> passed;

    @Override
    public KafkaPrincipal build(AuthenticationContext context) {
        if (principal == null) {
            principal = withoutReservedName(super.build(context));
        }
        final Map<String, Revocation> revocations = RevocationList.current;
        if (revocations != passed) {
            if (isLoginRevoked(context, revocations) || isCertificateRevoked(context, revocations)) {
                // It has no stack trace. agent/logs/refusal_limit.cpp looks for these words.
                throw new AuthenticationException("Ballast has revoked these credentials of " + principal);
            }
            passed = revocations;
        }
        return principal;
    }

    /** A Kerberos or OAuth connection would also outlive its account, so it must log in again too. */
    private boolean isLoginRevoked(AuthenticationContext context, Map<String, Revocation> revocations) {
        final Revocation entry = revocations.get(principal.getName());
        return entry != null && context instanceof SaslAuthenticationContext
                && openedAt - entry.closesBefore < 0;
    }

    private boolean isCertificateRevoked(AuthenticationContext context, Map<String, Revocation> revocations) {
        if (!(context instanceof SslAuthenticationContext)) {
            return false;
        }
        final X509Certificate certificate;
        try {
            certificate = (X509Certificate)
                    ((SslAuthenticationContext) context).session().getPeerCertificates()[0];
        } catch (SSLPeerUnverifiedException withoutCertificate) {
            return false;
        }
        // Mapping rules can give the certificate of a user another principal than the user's name.
        // The subjects that Ballast issues to users begin with "OU=none,".
        final String subject = certificate.getSubjectX500Principal().getName().replaceFirst("^OU=none,", "");
        return isOperatorRevoked(subject, revocations)
                || revokes(revocations.get(principal.getName()), certificate)
                || revokes(revocations.get(certificate.getSubjectX500Principal().getName()), certificate)
                || (subject.startsWith("CN=") && revokes(revocations.get(subject.substring(3)), certificate));
    }

    /** common/cluster/operator_access.hpp explains these subjects. Java escapes their "#". */
    private static boolean isOperatorRevoked(String subject, Map<String, Revocation> revocations) {
        final String prefix = "OU=operator,CN=";
        if (subject.equals(prefix + "operator")) {
            for (String name : revocations.keySet()) {
                if (name.startsWith("operator#")) {
                    return true;
                }
            }
        }
        return subject.startsWith(prefix) && subject.contains("#")
                && revocations.containsKey(subject.substring(prefix.length()).replace("\\", ""));
    }

    private static boolean revokes(Revocation entry, X509Certificate certificate) {
        return entry != null && certificate.getNotBefore().getTime() / 1000 <= entry.certificatesUntilSeconds;
    }

    private static KafkaPrincipal withoutReservedName(KafkaPrincipal principal) {
        // Kafka returns this very object for a client that did not authenticate.
        if (principal == KafkaPrincipal.ANONYMOUS || !isReserved(principal.getName())) {
            return principal;
        }
        return new KafkaPrincipal(KafkaPrincipal.USER_TYPE, "client/".concat(principal.getName()));
    }

    private static boolean isReserved(String name) {
        return name.equals("ballast-agent") || name.equals("ballast-broker")
                || name.equals("ANONYMOUS");
    }
}
