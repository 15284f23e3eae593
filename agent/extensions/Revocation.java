package ballast;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** One user's entry in the list; common/cluster/revocations.hpp explains its numbers. */
final class Revocation {
    final long number;
    volatile long certificatesUntilSeconds;
    /** SASL connections that began before this System.nanoTime() are closed. */
    volatile long closesBefore = System.nanoTime();

    private final byte[][] salts = new byte[ScramCredentials.MECHANISMS.length][];

    Revocation(long number) {
        this.number = number;
    }

    /**
     * The list can arrive before the change of the password does, and a client can log in again in
     * between. A network fault can delay that change for any time, so the loss of a password from
     * before the revocation closes the user's connections once more. Returns whether that has just
     * happened.
     */
    boolean followPassword(String user) {
        boolean isReplaced = false;
        for (int i = 0; i < salts.length; i++) {
            final byte[] salt = ScramCredentials.salt(ScramCredentials.MECHANISMS[i], user);
            isReplaced |= salts[i] != null && !Arrays.equals(salts[i], salt) && !isNewer(salts[i]);
            salts[i] = salt;
        }
        if (isReplaced) {
            closesBefore = System.nanoTime();
        }
        return isReplaced;
    }

    /** coordinator/admin/users/user_directory.cpp marks the salts that follow a revocation. */
    private boolean isNewer(byte[] salt) {
        return new String(salt, StandardCharsets.ISO_8859_1)
                .startsWith(Long.toHexString(number & 0xffffff).concat("-"));
    }
}
