/**
 * How much of what a Node socket can do is left once it speaks Kafka: requests at acks=all on three replicas
 * beside a server that only cuts its stream into frames. Both have one thread, so what counts is its
 * processor time a request; a clock would also measure the client, and whatever else the machine does.
 */
import { join } from 'node:path';
import { cpuSeconds, startEddy, startProcess } from './processes.ts';
import { replay } from './replay.ts';
import { fetchRequest, leaderPort, produceRequest, topic } from './requests.ts';
import { heading, median, say } from './say.ts';

const rounds = 5;
const kibibyte = 1_024;
/** As many as a Java producer has on the way. */
const onTheWay = 5;
const produceAnswerBytes = 56;
const cases = [
  { what: 'Produce of 1 KB', frame: produceRequest(1), answerBytes: produceAnswerBytes, requests: 10_000 },
  { what: 'Produce of 16 KB', frame: produceRequest(16), answerBytes: produceAnswerBytes, requests: 3_000 },
  { what: 'Produce of 1 MB', frame: produceRequest(1_000), answerBytes: produceAnswerBytes, requests: 50 },
  {
    what: 'Fetch of 16 KB',
    frame: fetchRequest(17 * kibibyte),
    answerBytes: 16 * kibibyte,
    requests: 5_000,
  },
  { what: 'Fetch of 1 MB', frame: fetchRequest(kibibyte ** 2), answerBytes: kibibyte ** 2, requests: 200 },
];

heading('CPU time per request, acks=all, 3 replicas', 'Eddy', 'Node socket', 'Eddy’s rate');
for (const each of cases) await compare(each);

async function compare({ what, frame, answerBytes, requests }: (typeof cases)[number]): Promise<void> {
  const eddy = await startEddy(['--topic', `${topic}:1`]);
  const socket = await startProcess(join(import.meta.dirname, 'rawSocket.ts'), String(answerBytes));
  const eddyPort = await leaderPort(eddy.ready);
  await replay({ port: eddyPort, frame: produceRequest(16), requests: 100, onTheWay });
  const costs = { eddy: [] as number[], socket: [] as number[] };
  for (let round = 0; round <= rounds; round += 1) {
    const [ours, theirs] = [
      await cost(eddy.processIds, { port: eddyPort, frame, requests, onTheWay }),
      await cost(socket.processIds, { port: Number(socket.ready), frame, requests, onTheWay }),
    ];
    // The first round only warms up.
    if (round === 0) continue;
    costs.eddy.push(ours);
    costs.socket.push(theirs);
  }
  const [ours, theirs] = [median(costs.eddy), median(costs.socket)];
  say(what, microseconds(ours), microseconds(theirs), (theirs / ours).toFixed(2));
  await eddy.end();
  await socket.end();
}

/** @returns seconds a request */
async function cost(processIds: readonly number[], requests: Parameters<typeof replay>[0]): Promise<number> {
  const before = cpuSeconds(processIds);
  await replay(requests);
  return (cpuSeconds(processIds) - before) / requests.requests;
}

function microseconds(seconds: number): string {
  return `${(seconds * 1e6).toFixed(0)} µs`;
}
