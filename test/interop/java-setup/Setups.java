/** Connects with each given client.properties or application.yml file, and prints the topics. */
import java.io.FileInputStream;
import java.io.InputStream;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.KafkaAdmin;

@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
public class Setups {
    public static void main(String[] files) throws Exception {
        for (String file : files) {
            try (Admin admin = file.endsWith(".yml") ? ofSpring(file) : ofClient(file)) {
                System.out.println("topics=" + String.join(",", admin.listTopics().names().get(30, TimeUnit.SECONDS)));
            }
        }
    }

    private static Admin ofClient(String file) throws Exception {
        Properties settings = new Properties();
        try (InputStream text = new FileInputStream(file)) {
            settings.load(text);
        }
        return Admin.create(settings);
    }

    private static Admin ofSpring(String file) {
        SpringApplication application = new SpringApplication(Setups.class);
        application.setWebApplicationType(WebApplicationType.NONE);
        var context = application.run("--spring.config.location=file:" + file, "--spring.main.banner-mode=off", "--logging.level.root=ERROR");
        Map<String, Object> settings = context.getBean(KafkaAdmin.class).getConfigurationProperties();
        context.close();
        return Admin.create(settings);
    }
}
