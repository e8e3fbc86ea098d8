/** Tests that tabs of `eddy ui` in different time zones do not affect each other. */
import assert from 'node:assert/strict';
import { Readable } from 'node:stream';
import { createFormattingLocalizer } from '../../../../src/base/formattingLocalizer.ts';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { findTimeZone } from '../../../../src/base/time/timeZone.ts';
import { createActions } from '../../../../src/views/dashboard/createActions.ts';
import { eventually } from '../../../conformance/support.ts';
import { ScriptedHost } from '../../../unit/views/dashboard/host/scriptedHost.ts';
import { useFolderFixture } from './folderFixture.ts';

const message = '{"key":"k","value":"v","timestamp":"2025-06-01 12:00"}';
const files = {
  'lines.jsonl': `${message}\n`,
  'document.json': `[\n${message}\n]`,
  'text.csv': 'timestamp,key,value\n2025-06-01 12:00,k,v\n',
  'binary.csv': 'timestamp,key,value\n2025-06-01 12:00,k,"{""base64"":""/w==""}"\n',
};

describe('tabs in different time zones', () => {
  const fixture = useFolderFixture();

  for (const [name, text] of Object.entries(files))
    it(`publish ${name} at the same time, each in its own zone`, async () => {
      const { client, profile } = await fixture.startEddy();
      const { cluster, project } = await fixture.open(profile);
      const { service } = await eventually('the connection', async () => cluster.access.current);
      const sentTimes: Record<string, string> = {};
      service.produce = (records, options) => {
        for (const { topic, timestamp = 0 } of records) sentTimes[topic] = new Date(timestamp).toISOString();
        return client.produce(records, options);
      };
      const publish = async (topic: string, zoneName: string): Promise<void> => {
        const configs = { 'retention.ms': '-1' };
        await client.createTopic({ name: topic, partitions: 1, replicationFactor: 1, configs });
        const zone = findTimeZone(zoneName);
        const zones = { getLocalZone: () => zone, getShownZone: () => zone };
        const host = Object.assign(new ScriptedHost('Publish'), {
          l10n: createFormattingLocalizer(englishLocalizer, 'en', zones),
        });
        const read = () => Readable.from([Buffer.from(text)]);
        host.openFile = async () => ({ name, path: undefined, sizeBytes: text.length, read });
        await createActions({ host, cluster, project, show: () => {} }).publishFile(topic);
      };
      await Promise.all([publish('seoul', 'Asia/Seoul'), publish('berlin', 'Europe/Berlin')]);
      assert.deepEqual(sentTimes, { seoul: '2025-06-01T03:00:00.000Z', berlin: '2025-06-01T10:00:00.000Z' });
    });
});
