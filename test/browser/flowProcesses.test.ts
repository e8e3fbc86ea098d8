/** Tests the names of two running programs that share a folder and a default client ID. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { Kafka, logLevel } from 'kafkajs';
import { button, openView } from './controls.ts';
import { TestBed } from './testBed.ts';

function createProgram(source: string, sink: string): string {
  return `const { Kafka } = require('kafkajs');
const kafka = new Kafka({ brokers: process.env.BROKERS.split(',') });
const producer = kafka.producer();
const consumer = kafka.consumer({ groupId: 'g' + process.pid });
producer.connect().then(async () => {
  for (const topic of ['${sink}', 'scans'])
    await producer.send({ topic, messages: [{ key: 'parcel-1', value: 'first' }] });
  await consumer.subscribe({ topic: '${source}' });
  await consumer.run({ eachMessage: async () => {} });
});`;
}

describe('programs in the Flow view', () => {
  const files = {
    'package.json': '{ "dependencies": { "kafkajs": "2" } }',
    'sorter.js': createProgram('parcels', 'labels'),
    'printer.js': createProgram('labels', 'receipts'),
  };
  const bed = new TestBed({ files });

  it('shows each program as a service, also in Groups, Messages and Trace, and after its exit', async function () {
    // Windows does not report the program.
    if (process.platform === 'win32') this.skip();
    const { page, brokers } = await bed.startCluster();
    const admin = new Kafka({ brokers, logLevel: logLevel.NOTHING }).admin();
    await admin.createTopics({
      topics: ['parcels', 'labels', 'receipts', 'scans'].map((topic) => ({ topic })),
    });
    await admin.disconnect();
    const env = { BROKERS: brokers.join(), NODE_PATH: join(import.meta.dirname, '../../node_modules') };
    const start = (file: string): ChildProcess =>
      spawn(process.execPath, [file], { cwd: bed.folder, env, stdio: 'ignore' });
    const programs = ['sorter.js', 'printer.js'].map(start);
    const exits = programs.map((program) => once(program, 'exit'));
    try {
      await openView(page, 'Flow');
      await page.getByRole('radio', { name: 'Services' }).click();
      await page.getByRole('row', { name: /sorter .*running · consumers: 1.*parcels/ }).waitFor();
      await page.getByRole('row', { name: /printer .*running · consumers: 1.*receipts/ }).waitFor();
      await openView(page, 'Groups');
      await page.getByRole('rowheader', { name: /^(sorter|printer) / }).waitFor();
      await openView(page, 'Flow');
    } finally {
      for (const program of programs) program.kill();
      await Promise.all(exits);
    }
    await page.getByRole('row', { name: /printer .*exited/ }).waitFor();
    await page.getByText('receipts', { exact: true }).first().click();
    await page.getByRole('row', { name: /first/ }).click();
    await page.locator('dd', { hasText: /^printer$/ }).waitFor();
    await button(page, 'Trace key in all topics').click();
    const scans = page.getByRole('row', { name: /scans/ });
    for (const name of ['sorter', 'printer']) await scans.getByText(name, { exact: true }).waitFor();
    await page.getByRole('row', { name: /labels.*\(printer\)/ }).waitFor();
  });
});
