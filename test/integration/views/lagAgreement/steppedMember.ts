/**
 * A group member that sends KafkaJS's requests only when the test calls it. A running consumer would rejoin
 * and fetch at unpredictable times, so a seed would not repeat its history.
 */
import assert from 'node:assert/strict';
import kafkajs, { type Broker, type Cluster, type Kafka } from 'kafkajs';
import type { LogRange } from './expectLag.ts';

/** The requests that the type declarations of KafkaJS omit. */
interface GroupBroker extends Broker {
  joinGroup(request: object): Promise<{ readonly memberId: string; readonly generationId: number }>;
  syncGroup(request: object): Promise<unknown>;
  leaveGroup(request: object): Promise<unknown>;
}

const { MemberMetadata, MemberAssignment } = kafkajs.AssignerProtocol;
/** Longer than any test, because the member sends no heartbeats. */
const sessionTimeoutMs = 600_000;

export class SteppedMember {
  readonly groupId: string;
  readonly topics: readonly string[];
  assignment: Record<string, number[]> = {};
  readonly #cluster: Cluster;
  #memberId = '';
  #generationId = -1;

  constructor(kafka: Kafka, groupId: string, topics: readonly string[]) {
    this.groupId = groupId;
    this.topics = topics;
    this.#cluster = createCluster(kafka, groupId);
  }

  async join(): Promise<void> {
    // A follower starts a rebalance only if its metadata has changed.
    const userData = Buffer.from(String(this.#generationId));
    const metadata = MemberMetadata.encode({ version: 0, topics: [...this.topics], userData });
    const broker = await this.#connect();
    const { memberId, generationId } = await broker.joinGroup({
      ...this.#identity,
      sessionTimeout: sessionTimeoutMs,
      rebalanceTimeout: sessionTimeoutMs,
      groupProtocols: [{ name: 'roundrobin', metadata }],
    });
    this.#memberId = memberId;
    this.#generationId = generationId;
  }

  /** The coordinator ignores the assignments unless this member is the leader. */
  async sync(members: readonly SteppedMember[]): Promise<void> {
    const groupAssignment = members.map((member) => ({
      memberId: member.#memberId,
      memberAssignment: MemberAssignment.encode({
        version: 0,
        assignment: member.assignment,
        userData: Buffer.alloc(0),
      }),
    }));
    const broker = await this.#connect();
    await broker.syncGroup({ ...this.#identity, generationId: this.#generationId, groupAssignment });
  }

  /** Fetches its partitions from their commits, like a new owner with `auto.offset.reset=earliest`. */
  async fetch(ranges: readonly LogRange[]): Promise<void> {
    const broker = await this.#connect();
    for (const { topic, partition, start } of ranges) {
      if (!this.assignment[topic]?.includes(partition)) continue;
      const topics = [{ topic, partitions: [{ partition, offset: '' }] }];
      const { responses } = await broker.offsetFetch({ groupId: this.groupId, topics });
      const fetchOffset = String(Math.max(Number(responses[0]?.partitions[0]?.offset), start));
      const partitions = [{ partition, fetchOffset, maxBytes: 65_536 }];
      await broker.fetch({ maxWaitTime: 0, topics: [{ topic, partitions }] });
    }
  }

  /** Before `join`, this is the commit of an administration tool. */
  async commit(topic: string, partition: number, offset: number): Promise<void> {
    const topics = [{ topic, partitions: [{ partition, offset: String(offset) }] }];
    const broker = await this.#connect();
    await broker.offsetCommit({ ...this.#identity, groupGenerationId: this.#generationId, topics });
  }

  async leave(): Promise<void> {
    const broker = await this.#connect();
    await broker.leaveGroup(this.#identity);
    await this.disconnect();
  }

  disconnect(): Promise<void> {
    return this.#cluster.disconnect();
  }

  get #identity(): { readonly groupId: string; readonly memberId: string } {
    return { groupId: this.groupId, memberId: this.#memberId };
  }

  async #connect(): Promise<GroupBroker> {
    await this.#cluster.connect();
    await this.#cluster.refreshMetadataIfNecessary();
    return (await this.#cluster.findGroupCoordinator({ groupId: this.groupId })) as GroupBroker;
  }
}

/** KafkaJS exposes its connections only to a partition assigner. */
function createCluster(kafka: Kafka, groupId: string): Cluster {
  let cluster: Cluster | undefined;
  const assigner: kafkajs.PartitionAssigner = (context) => {
    cluster = context.cluster;
    return kafkajs.PartitionAssigners.roundRobin(context);
  };
  kafka.consumer({ groupId, partitionAssigners: [assigner], allowAutoTopicCreation: false });
  return cluster ?? assert.fail('KafkaJS did not create the assigner');
}
