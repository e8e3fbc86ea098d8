/**
 * Builds a cluster that many teams share: three Apache Kafka brokers with logins and ACLs, filled topics, and
 * stopped and running groups. Partitions have one replica, so that the idle cluster needs little CPU time.
 */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ClusterClient } from '../../../src/client/clusterClient.ts';
import type { RecordToSend } from '../../../src/formats/messages/message.ts';
import { createTopicsApi } from '../../../src/formats/protocol/messages/createTopics.ts';
import { connectClient } from '../../bench/idleGroups.ts';
import { connectRaw, type RawConnection, requestOnce } from '../../bench/rawConnection.ts';
import { eventually } from '../../conformance/support.ts';
import { type ApacheKafka, startApacheKafka } from '../apacheKafka.ts';
import { type CommittingMember, joinCommittingMember } from './committingMember.ts';
import {
  listRunningGroups,
  listStoppedGroups,
  listTeamTopics,
  minuteGroup,
  ownTeam,
  partitionIndexes,
  stuckGroup,
  teamTopic,
} from './teams.ts';

/**
 * `wide` has every permission. On the prefix of the user's team, `narrow` has Read and Describe, and `look` has
 * only Describe. Each password equals the user name.
 */
const users = ['wide', 'narrow', 'look'] as const;
const loginModule = 'org.apache.kafka.common.security.plain.PlainLoginModule required';
export const companySettings = {
  'sasl.enabled.mechanisms': 'PLAIN',
  'listener.name.login.plain.sasl.jaas.config': `${loginModule} ${users.map((user) => `user_${user}="${user}"`).join(' ')};`,
  'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
  'super.users': 'User:ANONYMOUS;User:wide',
  'auto.create.topics.enable': 'false',
  'group.initial.rebalance.delay.ms': '0',
  'offsets.topic.replication.factor': '1',
  'log.index.size.max.bytes': '65536',
  'log.cleaner.dedupe.buffer.size': '8388608',
  // A busy machine must not cause elections or failed commits.
  'broker.session.timeout.ms': '120000',
  'controller.quorum.fetch.timeout.ms': '20000',
  'offsets.commit.timeout.ms': '60000',
};
const initialMessages = 100;
const value = Buffer.from(JSON.stringify({ status: 'SORTED', label: randomBytes(480).toString('hex') }));
const setUpTimeoutMs = 120_000;
const tickMs = 2_500;

interface RunningGroup {
  readonly groupId: string;
  readonly topic: string;
  readonly member: CommittingMember;
}

export class CompanyKafka {
  readonly kafka: ApacheKafka;
  readonly #client: ClusterClient;
  readonly #brokers: readonly RawConnection[];
  readonly #groups: RunningGroup[] = [];
  #isStopped = false;
  #traffic: Promise<void> | undefined;

  static async start(teams: readonly string[]): Promise<CompanyKafka> {
    const company = new CompanyKafka(await startApacheKafka({ logins: true, settings: companySettings }));
    await company.#createAcls();
    await company.#addTeams(teams);
    return company;
  }

  private constructor(kafka: ApacheKafka) {
    this.kafka = kafka;
    this.#client = connectClient(kafka.bootstrapServers);
    this.#brokers = kafka.bootstrapServers.split(',').map((address) => connectRaw(address, 'service'));
  }

  async #addTeams(teams: readonly string[]): Promise<void> {
    for (const team of teams) await this.#createTopics(listTeamTopics(team));
    for (const team of teams) await this.#createStoppedGroups(team);
    const groups = teams.flatMap(listRunningGroups);
    groups.push(
      { groupId: minuteGroup, topic: teamTopic(ownTeam, 0) },
      { groupId: stuckGroup, topic: teamTopic(ownTeam, 1) },
    );
    for (const { groupId, topic } of groups)
      this.#groups.push({
        groupId,
        topic,
        member: await joinCommittingMember(this.#brokers, groupId, topic),
      });
    await this.#publishAndCommit(0);
    this.#traffic = this.#runTraffic();
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#traffic;
    for (const broker of this.#brokers) broker.close();
    await this.#client.close();
    await this.kafka.stop();
  }

  async #createAcls(): Promise<void> {
    for (const type of ['topic', 'group'] as const) {
      const target = { type, name: ownTeam, isPrefix: true, host: '*', isDenied: false };
      await this.#client.admin.createAcls({ ...target, principal: 'User:narrow' }, ['Read', 'Describe']);
      await this.#client.admin.createAcls({ ...target, principal: 'User:look' }, ['Describe']);
    }
  }

  async #createTopics(names: readonly string[]): Promise<void> {
    const topics = names.map((name) => ({
      name,
      numPartitions: partitionIndexes.length,
      replicationFactor: 1,
    }));
    const [address = ''] = this.kafka.bootstrapServers.split(',');
    const response = await requestOnce(address, createTopicsApi, 7, { topics });
    assert.deepEqual(
      response?.topics.filter(({ errorCode }) => errorCode !== 0),
      [],
    );
    const hasLeaders = async (): Promise<true | undefined> =>
      (await this.#client.offsets(names)).length === names.length * partitionIndexes.length || undefined;
    await eventually('the leaders of the new topics', hasLeaders, setUpTimeoutMs);
    const now = Date.now();
    const timestamps = Array.from(
      { length: initialMessages },
      (_, index) => now - (initialMessages - index) * 60_000,
    );
    await this.#client.produce(timestamps.flatMap((timestamp) => createRecords(names, timestamp)));
  }

  /** Every second group has a lag. */
  async #createStoppedGroups(team: string): Promise<void> {
    for (const [index, { groupId, topics }] of listStoppedGroups(team).entries()) {
      const offset = index % 2 === 0 ? initialMessages : 10 * index;
      const offsets = topics.flatMap((topic) =>
        partitionIndexes.map((partition) => ({ topic, partition, offset })),
      );
      const commit = async (): Promise<true | undefined> =>
        (await this.#client.admin.alterGroupOffsets(groupId, offsets)).failures.length === 0 || undefined;
      await eventually(`the offsets of ${groupId}`, commit, setUpTimeoutMs);
    }
  }

  async #runTraffic(): Promise<void> {
    await sleep(tickMs);
    for (let tick = 1; !this.#isStopped; tick += 1)
      await Promise.all([this.#publishAndCommit(tick * tickMs), sleep(tickMs)]);
  }

  async #publishAndCommit(elapsedMs: number): Promise<void> {
    const topics = [...new Set(this.#groups.map(({ topic }) => topic))];
    const sent = await this.#client.produce(createRecords(topics, Date.now()));
    for (const { groupId, topic, member } of this.#groups) {
      const commitIntervalMs = groupId === minuteGroup ? 60_000 : 5_000;
      if (elapsedMs % commitIntervalMs !== 0) continue;
      const offsets = sent.filter((record) => record.topic === topic).map(({ offset }) => offset + 1);
      if (groupId === stuckGroup) offsets[1] = initialMessages / 2;
      await member.commit(offsets);
    }
  }
}

/** Returns the text of a `client.properties`. */
export function formatClientProperties(
  servers: string,
  user: (typeof users)[number],
  password: string = user,
): string {
  return [
    `bootstrap.servers=${servers}`,
    'security.protocol=SASL_PLAINTEXT',
    'sasl.mechanism=PLAIN',
    `sasl.jaas.config=${loginModule} username="${user}" password="${password}";`,
  ].join('\n');
}

/** Returns one record for each partition. */
function createRecords(topics: readonly string[], timestamp: number): readonly RecordToSend[] {
  const key = Buffer.from(`P${timestamp}`);
  return topics.flatMap((topic) =>
    partitionIndexes.map((partition) => ({ topic, partition, key, value, timestamp })),
  );
}
