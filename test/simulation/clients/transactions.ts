/**
 * Transactions in a simulated cluster: producers take turns with one transactional id, others work beside
 * them, and what both have committed is processed further, once by processes that take turns with a
 * transactional id, once by the members of a group.
 */
import { zeroUuid } from '../../../src/protocol/schema.ts';
import type { ClusterEye } from '../checkers/clusterEye.ts';
import { TransactionChecker } from '../checkers/transactionChecker.ts';
import type { Climate } from '../climates.ts';
import type { Admin, NewTopic } from './admin.ts';
import { after, below, type ClientHost } from './clientHost.ts';
import { ConsumerGroup, type Protocol } from './consumerGroup.ts';
import { processInto } from './memberProcessing.ts';
import { Processing, type Workers } from './processing.ts';
import { Takeovers } from './takeovers.ts';
import { Transactor, type TransactorOptions } from './transactor.ts';

const partitions = 2;
/** Longest time until another producer takes an id over. */
const takeoverMs = 5_000;

/** What the members of a group speak: one protocol or the other, or the group goes over. */
const consumers: readonly (readonly Protocol[])[] = [['classic'], ['consumer'], ['classic', 'consumer']];
/** An application with `exactly_once_v2`. */
const streams: readonly (readonly Protocol[])[] = [['streams']];

interface Work {
  readonly options: TransactorOptions;
  current: Transactor | undefined;
  /** Those that were taken over and do not know it. */
  readonly old: Transactor[];
}

export class Transactions {
  readonly #host: ClientHost;
  readonly #eye: ClusterEye;
  readonly #topics: readonly NewTopic[];
  readonly #works: readonly Work[];
  readonly #chain: readonly Processing[];
  #names = 0;
  #finishing = false;

  /** @param withStreams whether the group that processes is an application of Kafka Streams */
  constructor(host: ClientHost, eye: ClusterEye, { nodes }: Climate, withStreams = false) {
    this.#host = host;
    this.#eye = eye;
    const replicas = Math.min(3, nodes);
    const minInsyncReplicas = Math.min(2, replicas);
    const topicOf = (name: string): NewTopic => ({ name, partitions, replicas, minInsyncReplicas });
    this.#topics = ['transfers', 'refunds'].map(topicOf);
    const [receipts, repayments] = ['receipts', 'repayments'].map(topicOf) as [NewTopic, NewTopic];
    const kinds = withStreams ? streams : consumers;
    this.#chain = [
      new Processing(host, eye, 'transfers', receipts, takeoversInto(host, 'transfers', receipts)),
      new Processing(host, eye, 'refunds', repayments, groupInto(host, 'refunds', repayments, kinds)),
    ];
    this.#works = this.#topics.map(({ name }) => ({
      options: {
        transactionalId: name,
        topic: name,
        partitions,
        group: `group of ${name}`,
        source: name,
        checker: new TransactionChecker(eye, host.transactions, name, partitions),
      },
      current: undefined,
      old: [],
    }));
  }

  start(admin: Admin): void {
    this.#works.forEach((work, index) => {
      const topic = this.#topics[index];
      if (topic !== undefined) admin.ensure(topic, () => this.#takeOver(work));
    });
    for (const processing of this.#chain) processing.start(admin);
  }

  finish(): void {
    this.#finishing = true;
    for (const processing of this.#chain) processing.finish();
    for (const { current, old } of this.#works) for (const one of [...old, current]) one?.finish();
  }

  get isSettled(): boolean {
    return (
      this.#works.every(({ current }) => current?.isIdle !== false) &&
      this.#topics.every(({ name }) => this.#isStable(name)) &&
      this.#chain.every((processing) => processing.isSettled)
    );
  }

  endsWell(): void {
    for (const { options } of this.#works) {
      options.checker.endsWell(this.#committedOffset(options));
      this.#host.note(`${options.checker.committed} transactions of ${options.topic} were committed`);
    }
    for (const processing of this.#chain) processing.endsWell();
  }

  close(): void {
    for (const processing of this.#chain) processing.close();
    for (const { current, old } of this.#works) for (const one of [...old, current]) one?.crash();
  }

  /** A new producer begins; the old one may go on for a while, or be gone. */
  #takeOver(work: Work): void {
    if (this.#finishing) return;
    const { current } = work;
    if (current !== undefined && below(this.#host, 2) === 0) current.crash();
    else if (current !== undefined) work.old.push(current);
    for (const one of work.old) one.finish();
    work.current = new Transactor(this.#host, `transactor${this.#names++}`, work.options);
    work.current.start();
    after(this.#host, 1 + below(this.#host, takeoverMs), () => this.#takeOver(work));
  }

  /** No transaction is open any more. */
  #isStable(topic: string): boolean {
    return Array.from({ length: partitions }, (_, index) => this.#eye.leading(topic, index)).every(
      (partition) => partition?.lastStableOffset === partition?.log.logEndOffset,
    );
  }

  #committedOffset({ group, topic }: TransactorOptions): number {
    let found = -1;
    for (const nodeId of this.#eye.cluster.nodeIds) {
      const { shard } = this.#eye.cluster.broker(nodeId)?.groups.find(group) ?? {};
      const asked = {
        groupId: group,
        memberId: null,
        memberEpoch: -1,
        topics: [{ name: topic, topicId: zeroUuid, partitionIndexes: [0] }],
      };
      shard?.fetchOffsets(asked, { apiVersion: 8, requireStable: false }, ({ topics }) => {
        found = topics[0]?.partitions[0]?.committedOffset ?? -1;
      });
    }
    return found;
  }
}

function takeoversInto(host: ClientHost, source: string, topic: NewTopic): Workers {
  const { name, partitions } = topic;
  const reads = Array.from({ length: partitions }, (_, index) => index);
  const group = `group of ${name}`;
  return new Takeovers(host, { transactionalId: name, topic: name, partitions, group, source, reads });
}

/** @param kinds of groups, of which it becomes one */
function groupInto(
  host: ClientHost,
  source: string,
  topic: NewTopic,
  kinds: readonly (readonly Protocol[])[],
): Workers {
  const protocols = kinds[below(host, kinds.length)] ?? [];
  const group = `group of ${topic.name}`;
  return new ConsumerGroup(host, { group, topic: source, partitions, protocols, work: processInto(topic) });
}
