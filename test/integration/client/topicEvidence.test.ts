/** Tests when publishing reads a topic's recent messages. */
import assert from 'node:assert/strict';
import { englishLocalizer as l10n } from '../../../src/base/localizer.ts';
import { ClusterClient } from '../../../src/client/clusterClient.ts';
import { planPublishing } from '../../../src/client/produce/planPublishing.ts';
import { PublishPipeline } from '../../../src/client/produce/publishPipeline.ts';
import { partitionForKey } from '../../../src/client/produce/send/partitioner.ts';
import { createSendSettings } from '../../../src/client/produce/send/sendSettings.ts';
import { noChoices } from '../../../src/client/schemas/topicChoices.ts';
import { cleanUp } from '../../conformance/support.ts';
import { useFolderFixture } from '../cli/ui/folderFixture.ts';

const topic = 'members';
const key = Buffer.from('ada');
const storedPartition = (partitionForKey(key, 3) + 1) % 3;

describe("a topic's evidence", () => {
  const clean = cleanUp();
  const fixture = useFolderFixture();

  async function start() {
    const { client: service, profile } = await fixture.startEddy();
    const application = new ClusterClient({ profile, clientId: 'club' });
    clean.defer(() => application.close());
    const configs = { 'cleanup.policy': 'compact' };
    const create = () =>
      application.createTopic({ name: topic, partitions: 3, replicationFactor: 1, configs });
    const store = () =>
      application.produce([{ topic, partition: storedPartition, key, value: Buffer.from('{"age":36}') }]);
    const target = { service, topic, registry: undefined, choices: noChoices, folder: '.', l10n };
    /** Plans the deletion of the key. The returned function sends it, and returns its partition. */
    async function planDeletion(): Promise<() => Promise<number | undefined>> {
      const { sendSettings } = await planPublishing({ ...target, onWarning: () => {} }, {});
      return async () => {
        let partition: number | undefined;
        await new PublishPipeline({
          ...target,
          keepsPartition: false,
          produceOptions: sendSettings,
          onWarning: () => {},
          onAcknowledged: (_, result) => {
            partition = result.partition;
          },
        }).send(() => [[{ line: 1, key, value: null }]]);
        return partition;
      };
    }
    return { service, create, store, planDeletion };
  }

  it('is read once for the schema, the partition and the warnings', async () => {
    const { service, create, store, planDeletion } = await start();
    await create();
    await store();
    const read = service.read.bind(service);
    let readCount = 0;
    service.read = (...args) => {
      readCount++;
      return read(...args);
    };
    assert.equal(await (await planDeletion())(), storedPartition);
    assert.equal(readCount, 1);
  });

  it('includes a key that an application has written since the previous publish', async () => {
    const { create, store, planDeletion } = await start();
    await create();
    assert.equal(await (await planDeletion())(), partitionForKey(key, 3));
    await store();
    assert.equal(await (await planDeletion())(), storedPartition);
  });

  it('is read again for the partition if the first read has failed', async () => {
    const { service, create, store, planDeletion } = await start();
    await create();
    await store();
    const read = service.read.bind(service);
    service.read = () => Promise.reject(new Error('The broker is down.'));
    const send = await planDeletion();
    service.read = read;
    assert.equal(await send(), storedPartition);
  });

  it('is complete for a topic that is newer than the cached metadata', async () => {
    const { service, create } = await start();
    await service.offsets([topic]);
    await create();
    const warnings: string[] = [];
    await createSendSettings(service, {}, (text) => warnings.push(text)).choosePartitioner?.(topic, 3);
    assert.deepEqual(warnings, []);
  });
});
