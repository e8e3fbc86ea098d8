import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.Arrays;
import org.apache.kafka.tools.ConsumerPerformance;
import org.apache.kafka.tools.ProducerPerformance;

/**
 * Runs Kafka's performance tools in one long-lived JVM, so that every measurement uses a warmed-up client. Each input line
 * is `produce` or `consume` with the tool's arguments. The output of each run ends with the line `done`.
 */
class PerformanceTools {
    public static void main(String[] none) throws Exception {
        BufferedReader lines = new BufferedReader(new InputStreamReader(System.in));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            String[] words = line.split(" ");
            String[] arguments = Arrays.copyOfRange(words, 1, words.length);
            if (words[0].equals("produce")) ProducerPerformance.main(arguments);
            else ConsumerPerformance.main(arguments);
            System.out.println("done");
        }
    }
}
