/** Uses keywords to decide whether a configuration belongs to Kafka or to another broker that has topics. */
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
 * Systems whose settings are rarely called "topic", or that most services use for something else. They count
 * only in a key or its parent keys, not for the whole file.
 */
const incidentalKeywords =
  /rabbit|amqp|topic[-_.]?exchange$|(?<![a-z])(?:redis|fcm|firebase|ntfy|stomp|websocket|sns|nats|jms)(?![a-z])/i;

/** Returns true if a key, name or text contains a Kafka keyword. */
export function mentionsKafka(text: string): boolean {
  return kafkaKeywords.test(text);
}

/** Returns true if a key, name or text contains the keyword of another broker. */
export function mentionsOtherBroker(text: string): boolean {
  return otherBrokerKeywords.test(text) || incidentalKeywords.test(text);
}

/** Returns true if a whole file uses another broker. Redis or RabbitMQ next to Kafka does not count. */
export function usesOtherBroker(text: string): boolean {
  return otherBrokerKeywords.test(text);
}

/** Returns true for a text with Kafka's default port, such as `brokers: localhost:9092`. */
export function hasBrokerAddress(text: string): boolean {
  return /\w:[1-3]?9092\b/.test(text);
}

/**
 * Returns true if a whole text is about Kafka and no other broker, so that a plain `topic` key refers to
 * Kafka.
 */
export function isAboutKafka(text: string): boolean {
  return (mentionsKafka(text) || hasBrokerAddress(text)) && !usesOtherBroker(text);
}
