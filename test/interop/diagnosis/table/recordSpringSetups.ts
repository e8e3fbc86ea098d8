/** `npm run record:outcomes`: records the Spring program of the outcome table again. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { Kafka, logLevel, Partitioners } from 'kafkajs';
import '../../../kafkaJsWarning.ts';
import { writeRecordingFile } from '../../../unit/cluster/diagnosis/table/recording.ts';
import {
  type HandlerAttempt,
  sentValues,
  setupNames,
  springRecordingName,
} from '../../../unit/cluster/diagnosis/table/springRecording.ts';
import { compileJava, javaFlags } from '../../javaPrograms.ts';
import { startServiceCluster, waitFor } from '../serviceRun.ts';
import { MonitorRecorder } from './monitorRecorder.ts';

/** Long enough for every retry, and for a missing commit to become overdue. */
const correctionDelayMs = 40_000;
const settleMs = 10_000;

const classPath = await compileJava('java-spring-progress');
const server = await startServiceCluster(setupNames, 1);
const address = `127.0.0.1:${server.listening[0]?.port}`;
const recorder = new MonitorRecorder(server);
const attempts: HandlerAttempt[] = [];
const producer = new Kafka({ clientId: 'eddy', brokers: [address], logLevel: logLevel.NOTHING }).producer({
  createPartitioner: Partitioners.DefaultPartitioner,
});
const program = spawn('java', [...javaFlags, '-cp', classPath, 'scale.Scale', address, setupNames.join()], {
  stdio: ['pipe', 'pipe', 'inherit'],
});
program.on('exit', () => assert.fail('The program has ended before the recording.'));
createInterface(program.stdout).on('line', addAttempt);

const [valid, invalid, corrected] = sentValues;
await producer.connect();
await publish(valid);
await waitFor('the first message in each group', () => attempts.length >= 2 * setupNames.length);
await sleep(settleMs / 2);
await publish(invalid);
await sleep(correctionDelayMs);
await publish(corrected);
await sleep(settleMs);
writeRecordingFile(springRecordingName, { ...recorder.finish(), attempts });
// The exit closes the program's input, which ends it.
process.exit();

async function publish(value: string): Promise<void> {
  const messages = [{ key: 'parcel-1', value }];
  await producer.sendBatch({ topicMessages: setupNames.map((topic) => ({ topic, messages })) });
}

function addAttempt(line: string): void {
  const [result, group = '', topic = '', value = ''] = line.split(' ');
  const offset = (sentValues as readonly string[]).indexOf(value);
  if (offset < 0) console.error(line);
  else attempts.push({ at: Date.now(), group, topic, offset, hasFailed: result === 'failed' });
}
