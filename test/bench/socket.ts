/**
 * Compares Eddy, with acks=all and three replicas, with a bare Node.js server that only splits its stream
 * into frames. Both are single-threaded, so the measure is CPU time per request. Elapsed time would also
 * include the client and other load on the machine.
 */
import { join } from 'node:path';
import { measureInTurns } from './measureInTurns.ts';
import { options } from './options.ts';
import { preciseCpuSeconds, startEddy, startProcess } from './processes.ts';
import { replay } from './replay.ts';
import { fetchRequest, findLeaderPort, produceRequest, topic } from './requests.ts';
import { microseconds, printHeading, printRow } from './resultTable.ts';

const rounds = options.rounds ?? 5;
const kibibyte = 1_024;
/** The default of the Java producer. */
const maxInFlight = 5;
const produceResponseBytes = 56;
const cases = [
  {
    label: 'Produce of 1 KB',
    frame: produceRequest(1),
    responseBytes: produceResponseBytes,
    requests: 10_000,
  },
  {
    label: 'Produce of 16 KB',
    frame: produceRequest(16),
    responseBytes: produceResponseBytes,
    requests: 3_000,
  },
  {
    label: 'Produce of 1 MB',
    frame: produceRequest(1_000),
    responseBytes: produceResponseBytes,
    requests: 50,
  },
  {
    label: 'Fetch of 16 KB',
    frame: fetchRequest(17 * kibibyte),
    responseBytes: 16 * kibibyte,
    requests: 5_000,
  },
  { label: 'Fetch of 1 MB', frame: fetchRequest(kibibyte ** 2), responseBytes: kibibyte ** 2, requests: 200 },
];

printHeading('CPU time per request, acks=all, 3 replicas', 'Eddy', 'Node socket', 'Eddy’s rate');
for (const scenario of cases) await compare(scenario);

async function compare({ label, frame, responseBytes, requests }: (typeof cases)[number]): Promise<void> {
  const eddy = await startEddy(['--topic', `${topic}:1`]);
  const socket = await startProcess(join(import.meta.dirname, 'rawSocket.ts'), String(responseBytes));
  const eddyPort = await findLeaderPort(eddy.ready);
  await replay({ port: eddyPort, frame: produceRequest(16), requests: 100, maxInFlight });
  const eddyPeer = { processIds: eddy.processIds, port: eddyPort };
  const socketPeer = { processIds: socket.processIds, port: Number(socket.ready) };
  const medianOf = await measureInTurns([eddyPeer, socketPeer], rounds, async ({ processIds, port }) => {
    const before = preciseCpuSeconds(processIds);
    await replay({ port, frame, requests, maxInFlight });
    return { seconds: (preciseCpuSeconds(processIds) - before) / requests };
  });
  const [eddySeconds, socketSeconds] = [medianOf(eddyPeer, 'seconds'), medianOf(socketPeer, 'seconds')];
  printRow(
    label,
    microseconds(eddySeconds),
    microseconds(socketSeconds),
    (socketSeconds / eddySeconds).toFixed(2),
  );
  await eddy.end();
  await socket.end();
}
