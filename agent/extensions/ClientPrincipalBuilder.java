package ballast;

import org.apache.kafka.common.security.auth.AuthenticationContext;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * The principal builder of client listeners. It names clients as Kafka does, except that an
 * authenticated client cannot have a reserved name: Kafka's super users apply on every listener.
 */
public final class ClientPrincipalBuilder extends GatedPrincipalBuilder {
    @Override
    public KafkaPrincipal build(AuthenticationContext context) {
        final KafkaPrincipal principal = super.build(context);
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
