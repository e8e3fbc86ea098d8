/**
 * Tests settings files with sections and blocks: INI, TOML, HOCON, HCL and the configuration of log shippers.
 */
import { itFinds } from './markedNames.ts';

describe('topic names in an INI file', () => {
  itFinds([
    [
      'in a section named after Kafka topics',
      'app.ini',
      '[kafka-topics]\nletters = «a1»\nparcels: «a2»\n\n[mqtt-topics]\nletters = b1\n',
    ],
    [
      'in several lines, but not in comments',
      'app.cfg',
      '[kafka]\n; topic = b1\ntopics =\n    «a1»\n    «a2»\ngroup = b2\n',
    ],
    [
      'for Fluent Bit, with blanks between key and value',
      'fluent-bit.conf',
      '[OUTPUT]\n    Name   kafka\n    Match  *\n    Topics «a1»,«a2»\n[INPUT]\n    Name   mqtt\n    Topic  b1\n',
    ],
  ]);
});

describe('topic names in TOML', () => {
  itFinds([
    [
      'in lists, tables and sections',
      'settings.toml',
      `# topic = "b1"
[kafka]
topic = "«a1»" # "b2"
topics = ["«a2»", '«a3»',
  "«a4»"]
[kafka.topics]
letters = "«a5»"
[[producers]]
type = "kafka"
topic = """«a6»"""
out = { kafka = { topic = "«a7»" } }`,
    ],
    [
      'but not those of another broker, nor in a file that only depends on Kafka',
      'pyproject.toml',
      `[project]
keywords = ["kafka", "topics"]
dependencies = ["kafka-python"]
[tool.mqtt]
topic = "b1"
[tool.forum]
topics = ["b2"]`,
    ],
    [
      'for Vector',
      'vector.toml',
      `[sources.in]
type = "kafka"
topics = ["«a1»"]
[sinks.out]
type = "mqtt"
topic = "b1"`,
    ],
    [
      'for Telegraf',
      'telegraf.conf',
      `[[inputs.kafka_consumer]]
  topics = ["«a1»", "«a2»"]
[[inputs.mqtt_consumer]]
  topics = ["b1", "b2/#"]
[[outputs.kafka]]
  topic = "«a3»"
  topic_tag = "b3"`,
    ],
  ]);
});

describe('topic names in HOCON', () => {
  itFinds([
    [
      'in lists and blocks, with quotes and without',
      'application.conf',
      `include "other"
shop.kafka {
  url = "http://kafka:9092" // topic = "b1"
  topics = ["«a1»", «a2»]
  more.topics = [{ name = "«a3»", partitions = 3 }]
  topic = «a4»
  in-topic : "«a5»"
  out-topic = \${?TOPIC}
  old-topic = "b2"\${suffix}
}
shop.mqtt.topic = "b3"`,
    ],
  ]);
});

describe('topic names in HCL', () => {
  itFinds([
    [
      'in Terraform variables, including keys whose value is a number or a block',
      'prod.tfvars',
      `kafka_topic = "«a1»"
kafka_topics = ["«a2»"]
kafka_counts = { "b1" = 3 }
kafka_sized_topics = { "«a3»" = 3, «a4» = 6 }
kafka_shop_topics = {
  «a5» = { partitions = 3 }
}
sns_topics = ["b2"]`,
    ],
    ['for Terragrunt', 'terragrunt.hcl', 'inputs = {\n  kafka_topics = ["«a1»"]\n  mqtt_topics = ["b1"]\n}'],
    [
      'for Alloy',
      'config.alloy',
      `loki.source.kafka "in" {
  topics = ["«a1»"]
  forward_to = [loki.write.out.receiver]
}
otelcol.exporter.kafka "out" {
  logs { topic = "«a2»" }
  metrics { topic = env("TOPIC") }
}`,
    ],
  ]);
});

describe('topic names in the pipelines of log shippers', () => {
  itFinds([
    [
      'Logstash',
      'pipeline.conf',
      `input {
  kafka { bootstrap_servers => "kafka:9092" topics => ["«a1»", "«a2»"] codec => json }
}
output {
  if [type] == "letter" and "x" in [tags] {
    kafka { topic_id => "«a3»" }
  } else {
    kafka { topic_id => "%{type}-b1" }
  }
  mqtt { topic => "b2" }
}`,
    ],
    [
      'rsyslog',
      'rsyslog.conf',
      `module(load="omkafka")
*.* action(type="omkafka" broker=["kafka:9092"] topic="«a1»" confParam=["a=b"])
action(
  type="omkafka"
  Topic="«a2»"
)`,
    ],
    [
      'syslog-ng',
      'syslog-ng.conf',
      `destination d_kafka {
  kafka-c(config(metadata.broker.list("kafka:9092")) topic("«a1»") message("$(format-json)"));
};
destination d_mqtt { mqtt(topic("b1")); };`,
    ],
  ]);
});
