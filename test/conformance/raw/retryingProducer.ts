/**
 * An idempotent producer that resends a batch to the current leader until all in-sync replicas have
 * acknowledged it, as the Java client does when a leader fails. It never drops or reorders records.
 */
import { initProducerIdApi } from '../../../src/formats/protocol/messages/initProducerId.ts';
import { bootstrapServers } from '../cluster.ts';
import { type CleanUp, eventually } from '../support.ts';
import { connectTo, type RawConnection } from './connection.ts';
import { batchOf, describeTopic, produce, type RawTopic } from './topics.ts';

const deliveryTimeoutMs = 60_000;

export interface RetryingProducer {
  /** Sends one record to the first partition, and resolves with its offset. */
  send(value: string): Promise<number>;
}

/** @param servers returns `host:port` of each broker, by default those of the shared cluster */
export async function createRetryingProducer(
  clean: CleanUp,
  topicName: string,
  servers: () => readonly string[] = bootstrapServers,
): Promise<RetryingProducer> {
  const { producerId } = await eventually('a producer id', async () => {
    const connection = await connectAny(clean, servers());
    const request = { transactionalId: null, transactionTimeoutMs: 60_000 };
    const response = await connection.request(initProducerIdApi, 4, request);
    return response.errorCode === 0 ? response : undefined;
  });
  let leader: { readonly topic: RawTopic; readonly connection: RawConnection } | undefined;
  let sequence = 0;
  return {
    async send(value) {
      const batch = batchOf([value], { producerId, producerEpoch: 0, baseSequence: sequence });
      const offset = await eventually(
        `an acknowledgement of ${value}`,
        async () => {
          try {
            leader ??= await findLeader(clean, topicName, servers());
            const result = await produce(leader.connection, leader.topic, batch);
            if (result.errorCode === 0) return result.baseOffset;
          } catch {
            // The connection was lost. Only the next leader knows whether the batch was written.
          }
          leader = undefined;
          return undefined;
        },
        deliveryTimeoutMs,
      );
      sequence += 1;
      return offset;
    },
  };
}

async function findLeader(clean: CleanUp, topicName: string, servers: readonly string[]) {
  const topic = await describeTopic(await connectAny(clean, servers), topicName, 1);
  if (topic === undefined) throw new Error(`no leader for ${topicName}`);
  return { topic, connection: await connectTo(clean, topic.partitions[0]?.leader ?? '') };
}

/** Connects to the first broker that is reachable. */
async function connectAny(clean: CleanUp, servers: readonly string[]): Promise<RawConnection> {
  for (const address of servers) {
    const connection = await connectTo(clean, address).catch(() => undefined);
    if (connection !== undefined) return connection;
  }
  throw new Error('no broker accepts connections');
}
