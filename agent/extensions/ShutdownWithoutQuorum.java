package ballast;

import java.util.Map;

/**
 * A Java agent that ends a KRaft broker's wait for the approval of its controlled shutdown. Kafka
 * then goes on as it does after its own timeout: it closes its logs and exits.
 */
public final class ShutdownWithoutQuorum {
    private ShutdownWithoutQuorum() {}

    public static void agentmain(String unused) {
        for (Map.Entry<Thread, StackTraceElement[]> entry : Thread.getAllStackTraces().entrySet()) {
            if (waitsForApproval(entry.getValue())) {
                entry.getKey().interrupt();
            }
        }
    }

    // At any other step of the shutdown, an interrupt could close a log before it is flushed.
    private static boolean waitsForApproval(StackTraceElement[] stack) {
        for (int i = 0; i + 1 < stack.length; i++) {
            if (is(stack[i], "java.util.concurrent.CompletableFuture", "get")
                    && is(stack[i + 1], "kafka.server.BrokerServer", "shutdown")) {
                return true;
            }
        }
        return false;
    }

    private static boolean is(StackTraceElement frame, String className, String method) {
        return frame.getClassName().equals(className) && frame.getMethodName().equals(method);
    }
}
