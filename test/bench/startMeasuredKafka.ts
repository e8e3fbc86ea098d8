/** Starts Apache Kafka with the settings of a normal installation. */
import { startApacheKafka } from '../interop/apacheKafka.ts';

/** The JVM flags of `kafka-server-start.sh`. */
const javaFlags = [
  ...['-Xms1g', '-Xmx1g', '-XX:+UseG1GC', '-XX:MaxGCPauseMillis=20'],
  ...['-XX:InitiatingHeapOccupancyPercent=35', '-XX:+ExplicitGCInvokesConcurrent'],
];
/**
 * Restores Kafka's default thread counts, which the conformance tests lower. The short delete delay keeps
 * deleted logs from filling the memory for a minute.
 */
const settings = { 'num.network.threads': '3', 'num.io.threads': '8', 'file.delete.delay.ms': '1000' };

export function startMeasuredKafka() {
  return startApacheKafka({ javaFlags, settings });
}
