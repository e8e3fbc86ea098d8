import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.PrintStream;
import java.util.HexFormat;
import java.util.Map;
import org.apache.flink.avro.shaded.org.apache.avro.Schema;
import org.apache.flink.avro.shaded.org.apache.avro.generic.GenericData;
import org.apache.flink.avro.shaded.org.apache.avro.generic.GenericRecord;
import org.apache.flink.formats.avro.registry.confluent.ConfluentRegistryAvroDeserializationSchema;
import org.apache.flink.formats.avro.registry.confluent.ConfluentRegistryAvroSerializationSchema;
import org.apache.flink.shaded.jackson2.com.fasterxml.jackson.databind.ObjectMapper;

/** Flink's Avro format, which calls Confluent's Java client. registryClients.test.ts describes the lines in and out. */
public class RegistryClient {
  public static void main(String[] args) throws Exception {
    String url = args[1];
    Schema schema = new Schema.Parser().parse(new File(args[2], "order.avsc"));
    PrintStream out = new PrintStream(System.out, true, UTF_8);
    for (String line : new String(System.in.readAllBytes(), UTF_8).split("\n")) {
      String[] parts = line.split("\t");
      if (args[0].equals("write")) {
        var serializer = ConfluentRegistryAvroSerializationSchema.forGeneric(parts[1] + "-value", schema, url);
        GenericRecord record = recordOf(schema, new ObjectMapper().readValue(parts[2], Map.class));
        out.println(HexFormat.of().formatHex(serializer.serialize(record)));
      } else {
        var deserializer = ConfluentRegistryAvroDeserializationSchema.forGeneric(schema, url);
        out.println(deserializer.deserialize(HexFormat.of().parseHex(parts[2])));
      }
    }
  }

  private static GenericRecord recordOf(Schema schema, Map<?, ?> values) {
    GenericRecord record = new GenericData.Record(schema);
    for (Schema.Field field : schema.getFields()) {
      Object value = values.get(field.name());
      boolean isRecord = field.schema().getType() == Schema.Type.RECORD;
      record.put(field.name(), isRecord ? recordOf(field.schema(), (Map<?, ?>) value) : value);
    }
    return record;
  }
}
