/** Measures the process look-up. Two clusters serve the same clients at the same time, one without it. */
import { spawn } from 'node:child_process';
import { connect } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import { preciseCpuSeconds, startEddy } from './processes.ts';
import { findLeaderPort, produceRequest, topic } from './requests.ts';
import { printHeading, printRow } from './resultTable.ts';

const durationSeconds = 30;
const frame = produceRequest(1);
const cases = [
  { label: '20 kcat processes start and read', intervalMs: 500, count: 20, addClient: startReader },
  { label: '20 new connections per second', intervalMs: 50, count: 560, addClient: publishOnce },
];

printHeading('Process look-up: share of one core', 'on', 'off');
for (const { label, intervalMs, count, addClient } of cases) {
  const measurements = [[], ['--no-process-lookup']].map(async (flags) => {
    const eddy = await startEddy(['--topic', `${topic}:1`, ...flags]);
    const port = await findLeaderPort(eddy.ready);
    const before = preciseCpuSeconds(eddy.processIds);
    for (let index = 0; index < count; index++) setTimeout(addClient, index * intervalMs, port);
    await delay(durationSeconds * 1_000);
    const seconds = preciseCpuSeconds(eddy.processIds) - before;
    await eddy.end();
    return `${((seconds / durationSeconds) * 100).toFixed(1)} %`;
  });
  printRow(label, ...(await Promise.all(measurements)));
}

function startReader(port: number): void {
  spawn('kcat', ['-C', '-b', `127.0.0.1:${port}`, '-t', topic], {
    stdio: 'ignore',
    timeout: durationSeconds * 1_000,
  });
}

/** The connection stays open for long enough to be looked up. */
function publishOnce(port: number): void {
  const socket = connect(port, '127.0.0.1').resume();
  socket.write(frame);
  setTimeout(() => socket.destroy(), 200);
}
