import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;

/** Reads lines with a reader schema, a tab and a writer schema. Prints the incompatibilities that Apache Avro finds. */
public class AvroCompatibility {
  public static void main(String[] args) throws Exception {
    for (String line : Files.readAllLines(Path.of(args[0]))) {
      String[] schemas = line.split("\t");
      System.out.println(compare(schemas[0], schemas[1]));
    }
  }

  private static String compare(String reader, String writer) {
    try {
      return SchemaCompatibility
          .checkReaderWriterCompatibility(new Schema.Parser().parse(reader), new Schema.Parser().parse(writer))
          .getResult().getIncompatibilities().stream()
          .map(found -> found.getType() + "@" + found.getLocation())
          .collect(Collectors.joining(" ", "found: ", ""));
    } catch (AvroRuntimeException error) {
      return "refused: " + error.getMessage().replaceAll("\\s+", " ");
    }
  }
}
