/**
 * Runs faulty, corrected and healthy programs with real clients, each on its own cluster. The
 * programs mostly wait, so all programs of a suite run at the same time.
 */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { Kafka, logLevel } from 'kafkajs';
import { englishLocalizer } from '../../../src/base/localizer.ts';
import { getFindingId } from '../../../src/cluster/diagnosis/diagnoser.ts';
import type { Explanation, Finding } from '../../../src/cluster/diagnosis/rule.ts';
import { explainFinding } from '../../../src/cluster/diagnosis/ruleTable.ts';
import type { InitialTopic } from '../../../src/cluster/server/control.ts';
import { startCluster } from '../../../src/cluster/server/startCluster.ts';

/** The time within which a faulty program must be reported. */
const observationMs = 30_000;
const startTimeoutMs = 120_000;
const pollIntervalMs = 500;

export interface ProgramContext {
  readonly isFaulty: boolean;
  readonly bootstrapServers: string;
  readonly registryUrl: string;
  /** A KafkaJS client with the default client ID. */
  readonly kafka: Kafka;
  /** Aborted when the observation has ended. */
  readonly signal: AbortSignal;
  /** Starts a process that is killed when the observation has ended. */
  spawn(command: string, args: readonly string[]): ReturnType<typeof spawn>;
  /** Registers an action that runs when the observation has ended. */
  defer(cleanUp: () => unknown): void;
  /** Resolves when a client with this ID is connected. */
  waitForClient(clientId: string): Promise<void>;
}

export interface ProgramPair {
  readonly rule: string;
  readonly client: string;
  readonly topics: readonly InitialTopic[];
  /** Starts the program. The 30 seconds begin when it resolves. */
  start(context: ProgramContext): Promise<void>;
  /** Matches the message and the fix of the finding, which are joined by a space. */
  readonly expected: RegExp;
  /** A group that must end as `caught-up`, which proves that the corrected program ran. */
  readonly caughtUpGroupId?: string;
}

export interface HealthyProgram extends Pick<ProgramPair, 'client' | 'topics' | 'start'> {
  /** The groups that must end as `caught-up`. */
  readonly groupIds: readonly string[];
}

export function testHealthyPrograms(programs: readonly HealthyProgram[]): void {
  const results = new Map<HealthyProgram, Promise<readonly Finding[]>>();
  before(() => {
    for (const program of programs) {
      const result = observe(program, false, program.groupIds);
      // The test of this program reports the error.
      result.catch(() => {});
      results.set(program, result);
    }
  });
  for (const program of programs) {
    it(`reports nothing for ${program.client}, which ends as caught-up`, async function () {
      this.timeout(2 * (startTimeoutMs + observationMs));
      assert.deepEqual(await results.get(program), []);
    });
  }
}

export function testProgramPairs(pairs: readonly ProgramPair[]): void {
  const results = new Map<string, Promise<readonly (Finding & Explanation)[]>>();
  before(() => {
    for (const [index, pair] of pairs.entries()) {
      for (const isFaulty of [true, false]) {
        const groupId = isFaulty ? undefined : pair.caughtUpGroupId;
        const result = observe(pair, isFaulty, groupId === undefined ? [] : [groupId]);
        // The test of this program reports the error.
        result.catch(() => {});
        results.set(`${index} ${isFaulty}`, result);
      }
    }
  });
  for (const [index, { rule, client, expected }] of pairs.entries()) {
    it(`${rule}: reports the faulty program with ${client}, and not the corrected one`, async function () {
      this.timeout(2 * (startTimeoutMs + observationMs));
      const findings = (await results.get(`${index} true`)) ?? [];
      assert.deepEqual([...new Set(findings.map((finding) => finding.rule))], [rule]);
      assert.match(`${findings[0]?.message} ${findings[0]?.fix}`, expected);
      assert.deepEqual(await results.get(`${index} false`), []);
    });
  }
}

/**
 * Returns every finding of the observation time, as it was first reported.
 * @param groupIds the groups that must end as `caught-up`. The observation continues until they do.
 */
async function observe(
  pair: Pick<ProgramPair, 'topics' | 'start'>,
  isFaulty: boolean,
  groupIds: readonly string[],
): Promise<readonly (Finding & Explanation)[]> {
  const failures: string[] = [];
  const server = await startCluster(
    {
      ports: [0],
      schemaRegistryPort: 0,
      autoCreateTopics: true,
      defaultPartitions: 1,
      defaultReplicationFactor: 1,
      memoryLimitMebibytes: 64,
      topics: pair.topics,
    },
    {
      log: (line) => void (line.includes('the diagnosis failed') && failures.push(line)),
      onFailure: (error) => failures.push(String(error)),
      memoryChanged: () => {},
    },
  );
  const bootstrapServers = `127.0.0.1:${server.listening[0]?.port}`;
  const end = new AbortController();
  const cleanUps: (() => unknown)[] = [];
  try {
    await pair.start({
      isFaulty,
      bootstrapServers,
      registryUrl: server.schemaRegistry?.url ?? '',
      kafka: new Kafka({ brokers: [bootstrapServers], logLevel: logLevel.NOTHING }),
      signal: end.signal,
      spawn: (command, args) =>
        spawn(command, args, {
          signal: end.signal,
          killSignal: 'SIGKILL',
          stdio: ['pipe', 'pipe', 'ignore'],
        }).on('error', (error) => end.signal.aborted || failures.push(String(error))),
      defer: (cleanUp) => cleanUps.push(cleanUp),
      async waitForClient(clientId) {
        for (
          const deadline = Date.now() + startTimeoutMs;
          !server.clients.includes(clientId);
          await sleep(100)
        )
          assert.ok(Date.now() < deadline, `${clientId} did not connect`);
      },
    });
    return await collectFindings(server, groupIds, failures);
  } finally {
    end.abort();
    // A faulty consumer may never finish its message, so its disconnect is not awaited for long.
    await Promise.race([Promise.allSettled(cleanUps.map(async (cleanUp) => cleanUp())), sleep(3_000)]);
    await server.close();
  }
}

async function collectFindings(
  { monitor }: Awaited<ReturnType<typeof startCluster>>,
  groupIds: readonly string[],
  failures: readonly string[],
): Promise<readonly (Finding & Explanation)[]> {
  const seen = new Map<string, Finding & Explanation>();
  for (const end = Date.now() + observationMs; ; await sleep(pollIntervalMs)) {
    const { findings } = monitor.diagnose();
    assert.deepEqual(failures, []);
    for (const finding of findings.filter((candidate) => !seen.has(getFindingId(candidate))))
      seen.set(getFindingId(finding), { ...finding, ...explainFinding(finding, englishLocalizer) });
    if (Date.now() < end) continue;
    const groups = groupIds.map((groupId) => ({ groupId, ...monitor.groups.readProgress(groupId)[0] }));
    const behind = groups.filter(({ status }) => status !== 'caught-up');
    if (behind.length === 0) return [...seen.values()];
    assert.ok(Date.now() < end + startTimeoutMs, `Not caught up: ${JSON.stringify(behind)}`);
  }
}
