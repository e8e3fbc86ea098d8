/** Tests that `eddy broker --dev` holds a Spring listener in a real debugger, and no other process. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { ClusterClient } from '../../../src/client/clusterClient.ts';
import { FindingsReader } from '../../../src/client/diagnosis/findingsReader.ts';
import { toPlainFinding } from '../../../src/cluster/diagnosis/plainFinding.ts';
import { findIdleReason, type GroupProgress } from '../../../src/cluster/diagnosis/progress/groupProgress.ts';
import { needsAttention } from '../../../src/cluster/diagnosis/progress/needsAttention.ts';
import { PersistentCluster } from '../../conformance/eddy/persistentCluster.ts';
import { run } from '../../conformance/eddy/terminal.ts';
import { cleanUp, eventually } from '../../conformance/support.ts';
import { buildSpringSorter } from '../diagnosis/sorters.ts';
import { compileJava, javaFlags } from '../javaPrograms.ts';

const waitMs = 120_000;
/** See ScriptedDebugger.java. Each wait exceeds the session timeout. The first makes the commit overdue. */
const script = ['17000+7000,7000', 'sorter.Sorter#handle'];
const env = {
  ...process.env,
  SORTER_START: 'earliest',
  SPRING_KAFKA_CONSUMER_PROPERTIES_SESSION_TIMEOUT_MS: '6000',
  SPRING_KAFKA_CONSUMER_HEARTBEAT_INTERVAL: '1000',
};

describe('a Spring listener at a breakpoint, with --dev', function () {
  this.timeout(400_000);
  const clean = cleanUp();

  it('has no duplicate and no warning, while a frozen consumer times out', async () => {
    const cluster = await PersistentCluster.start(clean, '--dev', '--brokers', '1', '--topic', 'parcels:1');
    const address = cluster.servers.join();
    const client = new ClusterClient({ profile: { id: 'x', name: 'x', bootstrapServers: [address] } });
    clean.defer(() => client.close());
    const findingsReader = new FindingsReader(client);
    const warnings = new Set<string>();
    const handled: string[] = [];

    async function startSorter(groupId: string, launcher: readonly string[], stopSignal: NodeJS.Signals) {
      const [java, ...args] = (await buildSpringSorter([groupId], cluster.directory)).command;
      const child = spawn(java, [...launcher, ...args, address], { env, stdio: ['pipe', 'pipe', 'inherit'] });
      clean.defer(async () => child.kill(stopSignal));
      createInterface(child.stdout).on('line', (line) => handled.push(line));
      return child;
    }

    /** Also collects the warnings about the debugged group. */
    function waitForGroup(groupId: string, state: string, isMet: (group: GroupProgress) => boolean) {
      const check = async () => {
        const response = await (await client.eddy())?.request({ type: 'readProgress' }, 'progress');
        const debugged = response?.groups.find((group) => group.groupId === 'records');
        if (needsAttention(debugged)) warnings.add(`${debugged?.status} ${debugged?.fact?.type}`);
        for (const finding of (await findingsReader.read()).findings.map(toPlainFinding))
          if (finding.groupId !== 'batches') warnings.add(finding.message);
        return response?.groups.find((group) => group.groupId === groupId && isMet(group));
      };
      return eventually(`the state "${state}" of ${groupId}`, check, waitMs);
    }

    const launcher = [...javaFlags, '-cp', await compileJava('java-client'), 'ScriptedDebugger', ...script];
    // SIGTERM lets the debugger end its program.
    await startSorter('records', launcher, 'SIGTERM');
    const frozen = await startSorter('batches', [], 'SIGKILL');
    for (const groupId of ['records', 'batches'])
      await waitForGroup(groupId, 'ready', ({ isFine }) => isFine);

    frozen.kill('SIGSTOP');
    await run(['publish', 'parcels', '--bootstrap-servers', address, '--key-separator', ':'], 'a:20\nb:20\n');
    await waitForGroup('records', 'paused', ({ fact }) => findIdleReason(fact) === 'paused');
    await waitForGroup('batches', 'removed', ({ fact }) => findIdleReason(fact) === 'session-timeout');
    assert.equal(handled.length, 0, 'The listener must still be at its first message.');

    await waitForGroup('records', 'committed', ({ waiting }) => waiting === 0 && handled.length >= 2);
    assert.deepEqual(handled, ['records a', 'records b']);
    assert.deepEqual([...warnings], []);
    assert.match(cluster.stderr, /consumer-records-.*Kafka would have/);
  });
});
