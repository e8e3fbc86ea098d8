import java.io.IOException;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;

/** The version of the client on the class path. */
class ClientVersion {
    static String read() throws IOException {
        var properties = new Properties();
        try (var stream = Admin.class.getResourceAsStream("/kafka/kafka-version.properties")) {
            properties.load(stream);
        }
        return properties.getProperty("version");
    }
}
