package ballast;

import java.util.List;
import java.util.Map;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.plain.internals.PlainServerCallbackHandler;
import org.apache.kafka.common.utils.Utils;

/** Lets the inter-broker user log in with either of two passwords while its password is rotated. */
public final class RotatedPasswordCheck extends PlainServerCallbackHandler {
    private Map<String, ?> options;

    @Override
    public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {
        options = entries.get(0).getOptions();
    }

    @Override
    protected boolean authenticate(String user, char[] password) {
        return options.get("username").equals(user)
                && (matches("password", password) | matches("second_password", password));
    }

    private boolean matches(String option, char[] password) {
        Object expected = options.get(option);
        return expected != null && Utils.isEqualConstantTime(password, expected.toString().toCharArray());
    }
}
