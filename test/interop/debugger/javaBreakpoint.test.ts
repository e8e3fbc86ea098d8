/** Tests that Java consumers keep their memberships while a real debugger suspends all their threads. */
import assert from 'node:assert/strict';
import { PersistentCluster } from '../../conformance/eddy/persistentCluster.ts';
import { cleanUp } from '../../conformance/support.ts';
import { compileJava, javaFlags, runJava } from '../javaPrograms.ts';

const sessionTimeoutMs = 1_000;
const brokerConfigs = [
  'group.initial.rebalance.delay.ms=0',
  `group.min.session.timeout.ms=${sessionTimeoutMs}`,
  `group.consumer.min.session.timeout.ms=${sessionTimeoutMs}`,
  `group.consumer.session.timeout.ms=${sessionTimeoutMs}`,
  'group.consumer.min.heartbeat.interval.ms=300',
  'group.consumer.heartbeat.interval.ms=300',
];
/** See ScriptedDebugger.java. The wait after the last step exceeds the grace period for a reconnect. */
const pauses = [...Array<string>(15).fill('1300'), ...Array<string>(14).fill('1300+600'), '1300+6500'];

describe('Java consumers at a breakpoint', function () {
  this.timeout(400_000);
  const clean = cleanUp();

  it('stay in their groups through Continue and Step Over, with both protocols', async () => {
    const classPath = await compileJava('java-client');
    const cluster = await PersistentCluster.start(
      clean,
      ...['--brokers', '1', '--topic', 'orders:1', '--hold-paused-clients', '--fast-rejoin'],
      ...brokerConfigs.flatMap((config) => ['--set', config]),
    );
    const script = [pauses.join(), 'DebuggedConsumers#process'];
    const program = [...javaFlags, '-cp', classPath, 'DebuggedConsumers'];
    const args = [cluster.servers.join(), 'orders', `${sessionTimeoutMs}`, `${pauses.length}`];
    const output = await runJava(classPath, 'ScriptedDebugger', [...script, ...program, ...args], {
      timeoutMs: 220_000,
    });
    for (const groupId of ['classic', 'consumer']) {
      const memberships = output.split('\n').filter((line) => line.startsWith(`${groupId} `));
      assert.equal(memberships.length, pauses.length);
      assert.equal(new Set(memberships).size, 1, output);
      assert.match(cluster.stderr, new RegExp(`consumer-${groupId}-.*Kafka would have`));
    }
  });
});
