/**
 * Exactly-once processing by group members. Each assignment has its own transactional ID, so only group
 * membership prevents a previous owner from committing (KIP-447).
 */
import type { NewTopic } from './admin.ts';
import type { AssignedPartitionsOptions, AssignedWork, WorkFactory } from './assignedPartitions.ts';
import { type ClientHost, randomInt } from './clientHost.ts';
import { Processor } from './processor.ts';

/** @param topic The output topic. */
export function createExactlyOnceWork(topic: NewTopic): WorkFactory {
  let count = 0;
  return (host, assignment) => {
    const { group, name, partitions: reads, topic: source, memberId } = assignment;
    const processor = new Processor(host, `${name}/processor`, {
      transactionalId: `${group}/${count++}`,
      topic: topic.name,
      partitions: topic.partitions,
      group,
      source,
      reads,
      member: () => ({ memberId, generation: assignment.generation }),
      pause: (ms) => assignment.pause(ms),
    });
    return new MemberProcessing(host, assignment, processor);
  };
}

class MemberProcessing implements AssignedWork {
  readonly partitions: readonly number[];
  readonly #host: ClientHost;
  readonly #processor: Processor;

  constructor(host: ClientHost, { partitions }: AssignedPartitionsOptions, processor: Processor) {
    this.partitions = partitions;
    this.#host = host;
    this.#processor = processor;
  }

  start(): void {
    this.#processor.start();
  }

  /** Stops cleanly or crashes, at random. After a crash, the transaction stays open until it times out. */
  close(): void {
    if (randomInt(this.#host, 2) === 0) this.#processor.stop();
    else this.#processor.crash();
  }
}
