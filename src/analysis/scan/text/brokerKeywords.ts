/**
 * Uses keywords to decide whether a configuration is for Kafka or for another messaging system that has
 * topics, such as MQTT. In this folder, "other broker" means such a system, not another Kafka broker.
 */
import { containsAny } from '../patterns.ts';

const kafkaKeywords =
  /kafka|redpanda|ksql|strimzi|debezium|confluent|\bkcat\b|schema[._-]?registry|bootstrap[._-]?servers?|AWS::MSK|aws[_-]msk|^msk$/im;
const otherBrokerKeywords = containsAny(
  {
    mqtt: /mqtt|mosquitto/,
    cloud: /pub[-_/ ]?sub|\bsns\b|\bsqs\b|service[-_]?bus/,
    brokers: /pulsar|\bnats\b|jetstream|\bjms\b|activemq|artemis/,
    cloudStreams: /event[-_]?grid|kinesis/,
    others: /\bros\b|zeromq|\bnsq\b|solace|rocketmq/,
    topicKeys: /(?:amqp|jms|nats|rabbitmq|redis|ros|sns)[-_]topic/,
  },
  'i',
);
/**
 * Weak signs of another messaging system. These systems rarely call a setting "topic", or are mostly used for
 * other purposes. They therefore count only in a key or its parent keys, and not for the whole file.
 */
const incidentalKeywords =
  /rabbit|amqp|topic[-_.]?exchange$|(?<![a-z])(?:redis|fcm|firebase|ntfy|stomp|websocket|sns|nats|jms)(?![a-z])/i;

/** Returns true if a key, name or text contains a Kafka keyword. */
export function mentionsKafka(text: string): boolean {
  return kafkaKeywords.test(text);
}

/** Returns true if a key, name or text mentions a messaging system other than Kafka. */
export function mentionsOtherBroker(text: string): boolean {
  return otherBrokerKeywords.test(text) || incidentalKeywords.test(text);
}

/**
 * Returns true if a file uses a messaging system other than Kafka. Redis and RabbitMQ do not count here (see
 * `incidentalKeywords`).
 */
export function usesOtherBroker(text: string): boolean {
  return otherBrokerKeywords.test(text);
}

/** Returns true for a text with Kafka's default port, such as `brokers: localhost:9092`. */
export function hasBrokerAddress(text: string): boolean {
  return /\w:[1-3]?9092\b/.test(text);
}

/**
 * Returns true if a text indicates Kafka and no other messaging system. A plain `topic` key in such a text
 * refers to Kafka.
 */
export function isAboutKafka(text: string): boolean {
  return (mentionsKafka(text) || hasBrokerAddress(text)) && !usesOtherBroker(text);
}
