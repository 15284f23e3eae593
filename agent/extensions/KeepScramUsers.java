package ballast;

import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.security.ProtectionDomain;

/**
 * A Java agent that keeps a KRaft node from losing all SCRAM users when it replays the deletion of
 * one. While ScramDelta.apply goes through the changes, it drops a mechanism that has no user yet,
 * and then adds the other users to the dropped map. This agent keeps the empty mechanism.
 */
public final class KeepScramUsers implements ClassFileTransformer {
    private static final String TARGET = "org/apache/kafka/image/ScramDelta";
    private static final int ANY = -1;
    // invokeinterface isEmpty, ifeq past the removal, aload_1, aload_3, invokeinterface getKey
    private static final int[] TEST_FOR_EMPTY = {0xb9, ANY, ANY, 1, 0, 0x99, 0, 16, 0x2b, 0x2d, 0xb9};
    // pop, iconst_0, nop, nop, nop
    private static final byte[] NEVER_EMPTY = {0x57, 0x03, 0, 0, 0};

    private KeepScramUsers() {}

    public static void premain(String unused, Instrumentation instrumentation) {
        // It is removed at once, because a transformer slows down the loading of every class.
        final KeepScramUsers transformer = new KeepScramUsers();
        instrumentation.addTransformer(transformer);
        try {
            Class.forName(TARGET.replace('/', '.'), false, ClassLoader.getSystemClassLoader());
        } catch (ClassNotFoundException e) {
            System.err.println("This Kafka has no class " + TARGET + ", so Ballast does not correct it.");
        } finally {
            instrumentation.removeTransformer(transformer);
        }
    }

    /** Returns null, which changes nothing, unless the class has these instructions exactly once. */
    @Override
    public byte[] transform(ClassLoader loader, String name, Class<?> redefined,
            ProtectionDomain domain, byte[] bytes) {
        if (!TARGET.equals(name)) {
            return null;
        }
        final int at = find(bytes, 0);
        if (at < 0 || find(bytes, at + 1) >= 0) {
            System.err.println("This Kafka has other code in " + TARGET + ", so Ballast does not correct it.");
            return null;
        }
        final byte[] corrected = bytes.clone();
        System.arraycopy(NEVER_EMPTY, 0, corrected, at, NEVER_EMPTY.length);
        return corrected;
    }

    private static int find(byte[] bytes, int from) {
        for (int at = from; at + TEST_FOR_EMPTY.length <= bytes.length; at++) {
            int same = 0;
            while (same < TEST_FOR_EMPTY.length && (TEST_FOR_EMPTY[same] == ANY
                    || TEST_FOR_EMPTY[same] == (bytes[at + same] & 0xff))) {
                same++;
            }
            if (same == TEST_FOR_EMPTY.length) {
                return at;
            }
        }
        return -1;
    }
}
