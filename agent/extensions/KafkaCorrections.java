package ballast;

import java.io.File;
import java.io.IOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.security.ProtectionDomain;

/** A Java agent that replaces one instruction in each of two classes of Kafka. */
public final class KafkaCorrections implements ClassFileTransformer {
    /** This system property is set if Kafka's cache of SASL principals was turned off. */
    static final String UNCACHED = "ballast.principal.uncached";

    private static final int ANY = -1;

    private final String target;
    private final int[] instructions;
    private final byte[] newBeginning;
    private boolean isApplied;

    private KafkaCorrections(String target, int[] instructions, byte[] newBeginning) {
        this.target = target;
        this.instructions = instructions;
        this.newBeginning = newBeginning;
    }

    public static void premain(String unused, Instrumentation instrumentation) {
        keepScramUsers(instrumentation);
        askForEachPrincipal(instrumentation);
    }

    /**
     * A KRaft node can lose all SCRAM users when it replays the deletion of one. While
     * ScramDelta.apply goes through the changes, it drops a mechanism that has no user yet, and then
     * adds the other users to the dropped map. This keeps the empty mechanism.
     */
    private static void keepScramUsers(Instrumentation instrumentation) {
        // invokeinterface isEmpty, ifeq past the removal, aload_1, aload_3, invokeinterface getKey
        final int[] testForEmpty = {0xb9, ANY, ANY, 1, 0, 0x99, 0, 16, 0x2b, 0x2d, 0xb9};
        // pop, iconst_0, nop, nop, nop
        final byte[] neverEmpty = {0x57, 0x03, 0, 0, 0};
        final String target = "org/apache/kafka/image/ScramDelta";
        // Ballast's agent looks for this file in the working directory.
        final File uncorrected = new File("scram-uncorrected");
        if (new KafkaCorrections(target, testForEmpty, neverEmpty).apply(instrumentation)) {
            uncorrected.delete();
            return;
        }
        System.err.println("This Kafka has other code in " + target + ", so Ballast does not correct it.");
        try {
            uncorrected.createNewFile();
        } catch (IOException e) {
            System.err.println(e);
        }
    }

    /**
     * Kafka 4.4 asks the principal builder only once for each SASL connection, which would leave the
     * connections of a revoked user open. This makes it ask for every request, as 3.9 and 4.0 do.
     */
    private static void askForEachPrincipal(Instrumentation instrumentation) {
        // aload_0, getfield, ifnull past the return, aload_0, getfield, areturn
        final int[] returnCached = {0x2a, 0xb4, ANY, ANY, 0xc6, 0, 8, 0x2a, 0xb4, ANY, ANY, 0xb0};
        // aconst_null, nop, nop, nop
        final byte[] neverCached = {0x01, 0, 0, 0};
        final String target = "org/apache/kafka/common/security/authenticator/SaslServerAuthenticator";
        if (new KafkaCorrections(target, returnCached, neverCached).apply(instrumentation)) {
            System.setProperty(UNCACHED, "true");
        }
    }

    private boolean apply(Instrumentation instrumentation) {
        // It is removed at once, because a transformer slows down the loading of every class.
        instrumentation.addTransformer(this);
        try {
            Class.forName(target.replace('/', '.'), false, ClassLoader.getSystemClassLoader());
            return isApplied;
        } catch (ClassNotFoundException e) {
            return false;
        } finally {
            instrumentation.removeTransformer(this);
        }
    }

    /** Returns null, which changes nothing, unless the class has the instructions exactly once. */
    @Override
    public byte[] transform(ClassLoader loader, String name, Class<?> redefined,
            ProtectionDomain domain, byte[] bytes) {
        final int at = target.equals(name) ? find(bytes, 0) : -1;
        if (at < 0 || find(bytes, at + 1) >= 0) {
            return null;
        }
        final byte[] corrected = bytes.clone();
        System.arraycopy(newBeginning, 0, corrected, at, newBeginning.length);
        isApplied = true;
        return corrected;
    }

    private int find(byte[] bytes, int from) {
        for (int at = from; at + instructions.length <= bytes.length; at++) {
            int same = 0;
            while (same < instructions.length && (instructions[same] == ANY
                    || instructions[same] == (bytes[at + same] & 0xff))) {
                same++;
            }
            if (same == instructions.length) {
                return at;
            }
        }
        return -1;
    }
}
