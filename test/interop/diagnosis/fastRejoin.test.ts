/**
 * Tests that the successor of a killed consumer gets its partitions without waiting for the session timeout.
 */
import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { GroupEvent } from '../../../src/cluster/server/control.ts';
import type { KafkaServer } from '../../../src/cluster/server/server.ts';
import { startCluster } from '../../../src/cluster/server/startCluster.ts';
import { compileJava, javaFlags } from '../javaPrograms.ts';

const topic = 'orders';
/** A third of the shortest session timeout. A machine without other load needs less than two seconds. */
const maxWaitMs = 10_000;

describe('fast rejoin', function () {
  this.timeout(300_000);
  const events: GroupEvent[] = [];
  const logLines: string[] = [];
  const children: ChildProcess[] = [];
  let server: KafkaServer;

  before(async () => {
    server = await startCluster(
      {
        ports: [0],
        fastRejoin: true,
        autoCreateTopics: false,
        defaultPartitions: 1,
        defaultReplicationFactor: 1,
        memoryLimitMebibytes: 64,
        topics: [{ name: topic, partitions: 1 }],
      },
      {
        event: (event) => void (event.type === 'group' && events.push(event.event)),
        log: (line) => logLines.push(line),
        onFailure: assert.ifError,
        memoryChanged: () => {},
      },
    );
  });

  after(async () => {
    for (const child of children) child.kill('SIGKILL');
    await server.close();
  });

  /** Runs a program until all its consumers have partitions, and kills it. Returns the times by group. */
  async function runAndKill(command: readonly string[], groupCount: number): Promise<Map<string, number>> {
    const [program = '', ...args] = [...command, `127.0.0.1:${server.listening[0]?.port}`, topic];
    const child = spawn(program, args, { stdio: ['ignore', 'pipe', 'inherit'] });
    children.push(child);
    const exit = once(child, 'exit');
    const assignedAt = new Map<string, number>();
    for await (const groupId of createInterface(child.stdout)) {
      if (assignedAt.set(groupId, Date.now()).size === groupCount) break;
    }
    child.kill('SIGKILL');
    await exit;
    assert.equal(assignedAt.size, groupCount, `${program} exited`);
    return assignedAt;
  }

  async function checkRestart(command: readonly string[], groupIds: readonly string[]): Promise<void> {
    await runAndKill(command, groupIds.length);
    const killedAt = Date.now();
    for (const [groupId, assignedAt] of await runAndKill(command, groupIds.length)) {
      // The first event after the kill is caused by the successor's request to join.
      const joined = events.find((event) => event.groupId === groupId && event.at > killedAt);
      const waitMs = Math.round(assignedAt - (joined?.at ?? 0));
      process.stdout.write(`      ${groupId}: partitions ${waitMs} ms after joining\n`);
      assert.ok(waitMs < maxWaitMs, `${groupId} waited ${waitMs} ms`);
      const removals = logLines.filter((line) => line.startsWith(`group ${groupId}: fast rejoin removed`));
      assert.equal(removals.length, 1);
      assert.match(removals[0] ?? '', /Kafka would have waited [1-9]\d* s longer$/);
    }
  }

  it('replaces a killed KafkaJS consumer', async () => {
    await checkRestart([process.execPath, join(import.meta.dirname, 'restartedConsumer.ts')], ['kafkajs']);
  });

  it('replaces killed Java consumers with the classic and the consumer protocol', async () => {
    const classPath = await compileJava('java-client');
    await checkRestart(
      ['java', ...javaFlags, '-cp', classPath, 'RestartedConsumer'],
      ['classic', 'consumer'],
    );
  });
});
