/** Measures the rate and the brokers' CPU time per message with Kafka's performance tools. */
import type { Figures } from './measureInTurns.ts';
import { type PerformanceTools, payloads } from './performanceTools.ts';
import { cpuSeconds } from './processes.ts';
import { withTopic } from './withTopic.ts';

/** Returns figures such as `produce 1 KB` and `cpu of consume 100 B`. */
export async function measureRates(
  tools: PerformanceTools,
  servers: string,
  processIds: readonly number[],
): Promise<Figures> {
  const figures: Record<string, number> = {};
  for (const { label, bytes, messages } of payloads) {
    await withTopic(servers, async (topic) => {
      const idle = cpuSeconds(processIds);
      const { messagesPerSecond } = await tools.produce(servers, { topic, messages, bytes });
      const produced = cpuSeconds(processIds);
      figures[`produce ${label}`] = messagesPerSecond;
      figures[`cpu of produce ${label}`] = (produced - idle) / messages;
      figures[`consume ${label}`] = await tools.consume(servers, topic, messages);
      figures[`cpu of consume ${label}`] = (cpuSeconds(processIds) - produced) / messages;
    });
  }
  return figures;
}
