/**
 * Measures what the diagnosis rules add to a Produce request. Two clusters take turns, one with all rules and
 * one with none, so that other load on the machine affects both.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { rules } from '../../src/diagnosis/ruleTable.ts';
import { cpuSeconds, startEddy } from './processes.ts';
import { replay } from './replay.ts';
import { findLeaderPort, produceRequest, topic } from './requests.ts';
import { median, printHeading, printRow } from './resultTable.ts';

const rounds = 11;
const cases = [
  { label: 'Produce of 1 KB', frame: produceRequest(1), requests: 20_000 },
  { label: 'Produce of 16 KB', frame: produceRequest(16), requests: 10_000 },
];

const folder = mkdtempSync(join(tmpdir(), 'eddy-bench-'));
process.once('exit', () => rmSync(folder, { recursive: true, force: true }));

printHeading('Diagnosis: CPU time per request, acks=all, 3 replicas', 'rules on', 'rules off', 'cost');
for (const { label, frame, requests } of cases) {
  const clusters = [await start([]), await start(rules.map(({ id }) => id))];
  for (let round = 0; round <= rounds; round += 1) {
    for (const { eddy, port, costs } of round % 2 === 0 ? clusters : clusters.toReversed()) {
      const before = cpuSeconds(eddy.processIds);
      await replay({ port, frame, requests, maxInFlight: 5 });
      // The first round is a warm-up.
      if (round > 0) costs.push(((cpuSeconds(eddy.processIds) - before) / requests) * 1e6);
    }
  }
  const [on = 0, off = 0] = clusters.map(({ costs }) => median(costs));
  printRow(label, `${on.toFixed(1)} µs`, `${off.toFixed(1)} µs`, `${((on / off - 1) * 100).toFixed(1)} %`);
  for (const { eddy } of clusters) await eddy.end();
}

async function start(disabledRules: readonly string[]) {
  const file = join(folder, 'cluster.json');
  writeFileSync(file, JSON.stringify({ disabledRules, topics: { [topic]: { partitions: 1 } } }));
  const eddy = await startEddy(['--file', file]);
  return { eddy, port: await findLeaderPort(eddy.ready), costs: [] as number[] };
}
