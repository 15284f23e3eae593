import ballast.ClientPrincipalBuilder;
import java.io.FileInputStream;
import java.lang.reflect.Proxy;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Map;
import javax.net.ssl.SSLSession;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.security.auth.SslAuthenticationContext;

/**
 * RevokedSubject CERTIFICATE...: plays a broker that sees these clients under three mapping rules. It
 * prints the principal that each gets, or "refused".
 */
public class RevokedSubject {
    public static void main(String[] files) throws Exception {
        for (String rules : new String[] {"DEFAULT", "RULE:^.*CN=(.*)$/$1/", "RULE:^.*$/team/"}) {
            for (String file : files) {
                var builder = new ClientPrincipalBuilder();
                builder.configure(Map.of("ssl.principal.mapping.rules", rules));
                try {
                    System.out.println(builder.build(new SslAuthenticationContext(session(file), null, "CERTS")));
                } catch (AuthenticationException refused) {
                    System.out.println("refused");
                }
            }
        }
    }

    private static SSLSession session(String file) throws Exception {
        try (var in = new FileInputStream(file)) {
            var certificate = (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
            return (SSLSession) Proxy.newProxyInstance(RevokedSubject.class.getClassLoader(),
                    new Class<?>[] {SSLSession.class},
                    (proxy, method, arguments) -> method.getName().equals("getPeerPrincipal")
                            ? certificate.getSubjectX500Principal()
                            : new Certificate[] {certificate});
        }
    }
}
