/**
 * Measures what the diagnosis rules add to a Produce request. Two clusters take turns, one with all rules and
 * one with none, so that other load on the machine affects both.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { rules } from '../../src/cluster/diagnosis/ruleTable.ts';
import { measureInTurns } from './measureInTurns.ts';
import { options } from './options.ts';
import { cpuSeconds, startEddy } from './processes.ts';
import { replay } from './replay.ts';
import { findLeaderPort, produceRequest, topic } from './requests.ts';
import { microseconds, printHeading, printRow } from './resultTable.ts';

const rounds = options.rounds ?? 11;
const cases = [
  { label: 'Produce of 1 KB', frame: produceRequest(1), requests: 20_000 },
  { label: 'Produce of 16 KB', frame: produceRequest(16), requests: 10_000 },
];

const folder = mkdtempSync(join(tmpdir(), 'eddy-bench-'));
process.once('exit', () => rmSync(folder, { recursive: true, force: true }));

printHeading('Diagnosis: CPU time per request, acks=all, 3 replicas', 'rules on', 'rules off', 'cost');
for (const { label, frame, requests } of cases) {
  const clusters = [await start([]), await start(rules.map(({ id }) => id))];
  const medianOf = await measureInTurns(clusters, rounds, async ({ eddy, port }) => {
    const before = cpuSeconds(eddy.processIds);
    await replay({ port, frame, requests, maxInFlight: 5 });
    return { seconds: (cpuSeconds(eddy.processIds) - before) / requests };
  });
  const [on = 0, off = 0] = clusters.map((cluster) => medianOf(cluster, 'seconds'));
  printRow(label, microseconds(on), microseconds(off), `${((on / off - 1) * 100).toFixed(1)} %`);
  for (const { eddy } of clusters) await eddy.end();
}

async function start(disabledRules: readonly string[]) {
  const file = join(folder, 'cluster.json');
  writeFileSync(file, JSON.stringify({ disabledRules, topics: { [topic]: { partitions: 1 } } }));
  const eddy = await startEddy(['--file', file]);
  return { eddy, port: await findLeaderPort(eddy.ready) };
}
