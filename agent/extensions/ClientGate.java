package ballast;

import java.util.concurrent.TimeUnit;

/**
 * Makes new client connections wait until the agent removes the file "clients-wait" beside this
 * class. The gate also opens after a time limit and when the JVM shuts down. It never closes again.
 */
final class ClientGate implements Runnable {
    private static final long OPENS_AT = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
    private static volatile boolean isOpen;

    static {
        try {
            Runtime.getRuntime().addShutdownHook(new Thread(new ClientGate(), "client-gate"));
        } catch (IllegalStateException shuttingDown) {
            isOpen = true;
        }
    }

    @Override
    public void run() {
        isOpen = true;
    }

    static void await() {
        try {
            while (!isOpen && System.nanoTime() - OPENS_AT < 0
                    && ClientGate.class.getResource("clients-wait") != null) {
                Thread.sleep(20);
            }
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
        }
        isOpen = true;
    }
}
