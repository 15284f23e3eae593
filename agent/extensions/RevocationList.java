package ballast;

import java.io.IOException;
import java.lang.reflect.Field;
import java.math.BigInteger;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.authenticator.SaslServerAuthenticator;

/**
 * Follows the file "revocations" beside this class, and tells the agent in "revocations-enforced"
 * which list this JVM enforces. If the file is missing or damaged, the last list stays in effect.
 */
final class RevocationList implements Runnable {
    private static final long POLL_MS = 200;
    private static final String HEADER = "ballast-revocations 1";
    private static final String CHECKSUM = "sha256 ";

    /** Every change puts a new map here, so a connection needs to check each map only once. */
    static volatile Map<String, Revocation> current = new HashMap<>();

    private final Path list;
    private final Path proof;
    private final String identity;
    private Object seenFile;
    private String digest = "none";

    private RevocationList() throws IOException, URISyntaxException {
        final Path self = Paths.get(RevocationList.class.getResource("RevocationList.class").toURI());
        list = self.resolveSibling("revocations");
        proof = self.resolveSibling("revocations-enforced");
        // The process ID and the start time tell this JVM's proof from that of an earlier one.
        final String stat =
                new String(Files.readAllBytes(Paths.get("/proc/self/stat")), StandardCharsets.UTF_8);
        identity = stat.substring(0, stat.indexOf(' ')) + ":"
                + stat.substring(stat.lastIndexOf(')') + 2).split(" ")[19]
                + (isPrincipalCached() ? " cached " : " asked ");
    }

    /** The list is in effect when this returns. */
    static void start() {
        final RevocationList follower;
        try {
            follower = new RevocationList();
        } catch (IOException | URISyntaxException e) {
            throw new IllegalStateException("cannot follow the list of revoked users", e);
        }
        ScramCredentials.install();
        // This loads the class now, because a logout can empty the folder on tmpfs.
        new Revocation(0);
        follower.poll();
        final Thread thread = new Thread(follower, "ballast-revocations");
        thread.setDaemon(true);
        thread.start();
    }

    private static boolean isPrincipalCached() {
        for (Field field : SaslServerAuthenticator.class.getDeclaredFields()) {
            if (field.getType() == KafkaPrincipal.class) {
                return !Boolean.getBoolean(KafkaCorrections.UNCACHED);
            }
        }
        return false;
    }

    @Override
    public void run() {
        final WatchService watcher = watchFolder();
        try {
            while (true) {
                awaitChange(watcher);
                poll();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns null if the folder cannot be watched, as when the user has no inotify instance left. */
    private WatchService watchFolder() {
        try {
            final WatchService watcher = list.getFileSystem().newWatchService();
            try {
                // The agent renames a new list into place, which counts as a creation.
                list.getParent().register(watcher, StandardWatchEventKinds.ENTRY_CREATE);
                return watcher;
            } catch (IOException e) {
                watcher.close();
                throw e;
            }
        } catch (IOException | RuntimeException e) {
            return null;
        }
    }

    /** Waits for one period, or until a new list arrives. */
    private void awaitChange(WatchService watcher) throws InterruptedException {
        if (watcher == null) {
            Thread.sleep(POLL_MS);
            return;
        }
        final long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(POLL_MS);
        // Other files are ignored, so that writing the proof does not start the next poll.
        for (boolean hasArrived = false; !hasArrived && end - System.nanoTime() > 0; ) {
            final WatchKey key = watcher.poll(end - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (key == null) {
                return;
            }
            for (WatchEvent<?> event : key.pollEvents()) {
                hasArrived |= list.getFileName().equals(event.context());
            }
            key.reset();
        }
    }

    private void poll() {
        try {
            load();
        } catch (IOException | NoSuchAlgorithmException | RuntimeException e) {
            // The proof still names the last list, so the agent writes the file again.
        }
        boolean hasChanged = false;
        for (Map.Entry<String, Revocation> entry : current.entrySet()) {
            hasChanged |= entry.getValue().followPassword(entry.getKey());
        }
        if (hasChanged) {
            current = new HashMap<>(current);
        }
        try {
            prove();
        } catch (IOException e) {
            // The agent reports that the proof is missing, and the next poll tries again.
        }
    }

    private void load() throws IOException, NoSuchAlgorithmException {
        final BasicFileAttributes facts = Files.readAttributes(list, BasicFileAttributes.class);
        final Object file = Arrays.asList(facts.fileKey(), facts.lastModifiedTime());
        if (file.equals(seenFile)) {
            return;
        }
        final byte[] bytes = Files.readAllBytes(list);
        seenFile = file;
        final MessageDigest sha256 = MessageDigest.getInstance("SHA-256");
        sha256.update(bytes, 0, bytes.length - (CHECKSUM.length() + 64 + 1));
        final String sum = String.format("%064x", new BigInteger(1, sha256.digest()));
        final String[] lines = new String(bytes, StandardCharsets.UTF_8).split("\n");
        if (!lines[0].equals(HEADER) || !lines[lines.length - 1].equals(CHECKSUM + sum)) {
            return;
        }
        final Map<String, Revocation> entries = new HashMap<>();
        for (int i = 1; i < lines.length - 1; i++) {
            final String[] fields = lines[i].split(" ", 4);
            final long number = Long.parseLong(fields[0]);
            Revocation entry = current.get(fields[3]);
            if (entry == null || entry.number != number) {
                entry = new Revocation(number);
            }
            entry.certificatesUntilSeconds = Long.parseLong(fields[1]);
            entries.put(fields[3], entry);
        }
        current = entries;
        digest = sum;
    }

    private void prove() throws IOException {
        final byte[] content = (identity + digest).getBytes(StandardCharsets.UTF_8);
        if (proof.toFile().exists() && Arrays.equals(Files.readAllBytes(proof), content)) {
            return;
        }
        final Path draft = proof.resolveSibling(".revocations-enforced");
        Files.write(draft, content);
        Files.move(draft, proof, StandardCopyOption.ATOMIC_MOVE);
    }
}
