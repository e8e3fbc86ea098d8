package shop;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Runs Eddy's commands on the cluster of EDDY_BOOTSTRAP_SERVERS, which `eddy exec` sets. */
final class Eddy {
  private Eddy() {}

  static void run(String... arguments) throws IOException, InterruptedException {
    if (System.getenv("EDDY_BOOTSTRAP_SERVERS") == null) {
      throw new IllegalStateException(
          "Run the tests with `eddy exec -- mvn test`, or set EDDY_BOOTSTRAP_SERVERS in your IDE");
    }
    var command = new ArrayList<String>();
    command.add(System.getProperty("os.name").startsWith("Windows") ? "eddy.cmd" : "eddy");
    command.addAll(List.of(arguments));
    var process = new ProcessBuilder(command).redirectErrorStream(true).start();
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) throw new IllegalStateException(command + " failed: " + output);
  }
}
