import java.util.TreeSet;
import org.apache.kafka.common.metadata.RemoveUserScramCredentialRecord;
import org.apache.kafka.common.metadata.UserScramCredentialRecord;
import org.apache.kafka.image.ScramDelta;
import org.apache.kafka.image.ScramImage;

/** For each user, replays the creation of all and its deletion at once, and prints who is left. */
public final class ReplayDeletedUser {
    private static final byte SCRAM_SHA_512 = 2;

    public static void main(String[] users) {
        for (String deleted : users) {
            final ScramDelta delta = new ScramDelta(ScramImage.EMPTY);
            for (String user : users) {
                delta.replay(new UserScramCredentialRecord().setName(user).setMechanism(SCRAM_SHA_512));
            }
            delta.replay(new RemoveUserScramCredentialRecord().setName(deleted).setMechanism(SCRAM_SHA_512));
            final TreeSet<String> left = new TreeSet<>();
            delta.apply().mechanisms().values().forEach(known -> left.addAll(known.keySet()));
            System.out.println(left);
        }
    }
}
