/** Tests what `eddy ui` reads from the current folder. */
import assert from 'node:assert/strict';
import { homedir } from 'node:os';
import { join } from 'node:path';
import type { FolderScanner } from '../../../../src/analysis/workspace/workspaceIndex.ts';
import type { DashboardProject } from '../../../../src/views/dashboard/dashboardInputs.ts';
import { eventually } from '../../../conformance/support.ts';
import { producerSource } from '../../../unit/analysis/workspace/testFolder.ts';
import { useFolderFixture } from './folderFixture.ts';

const springService = {
  'billing/pom.xml': '<project/>',
  'billing/src/main/resources/application.properties':
    'spring.kafka.consumer.key-deserializer=org.apache.kafka.common.serialization.LongDeserializer\n',
  'billing/src/main/java/Billing.java': `import org.springframework.kafka.annotation.KafkaListener;
    import org.springframework.kafka.config.TopicBuilder;
    class Billing {
      record Order(String id, int amount) {}
      @KafkaListener(topics = "orders", groupId = "invoices") void bill(Order order) {}
      NewTopic topic() { return TopicBuilder.name("orders").partitions(7).build(); }
    }`,
};

function waitForTopics({ flowCode }: DashboardProject, topics: string) {
  return eventually(`the topics ${topics}`, () => {
    const code = flowCode.read();
    return [...new Set(code.locations.map(({ name }) => name))].join() === topics ? code : undefined;
  });
}

describe('the folder of eddy ui', () => {
  const { startEddy, open, folder, defer } = useFolderFixture();

  it('supplies services, partition counts, message types and serializers', async () => {
    folder.write(springService);
    const { project } = await open((await startEddy()).profile);
    const { locations, serviceIds } = await waitForTopics(project, 'orders');
    assert.equal(locations.find(({ act }) => act === 'reads')?.service, 'billing');
    assert.match(JSON.stringify(serviceIds), /invoices/);
    assert.partialDeepStrictEqual(project.flowCode.getDeclarations().declaredTopics, [
      { name: 'orders', partitions: { value: 7 } },
    ]);
    assert.match(JSON.stringify(await project.findPayloads('orders')), /amount/);
    const { keyFormat, file } = (await project.findPayloads('orders'))?.serializers ?? {};
    assert.deepEqual([keyFormat, file], ['long', 'billing/src/main/resources/application.properties']);
  });

  it('follows an edit of the code', async () => {
    folder.write({ 'app.ts': producerSource('orders') });
    const { project } = await open((await startEddy()).profile);
    await waitForTopics(project, 'orders');
    folder.write({ 'app.ts': producerSource('payments') });
    await waitForTopics(project, 'payments');
  });

  it('shows the cluster and the progress while the scan is running', async () => {
    const never = () => new Promise<never>(() => {});
    const scan: FolderScanner['scan'] = (_root, options) => {
      options?.progress?.({ finished: 3, total: 10 });
      return never();
    };
    const scanner = { scan, findPayloads: never, checkTypeId: never, close: async () => {} };
    const { openTab, project } = await open((await startEddy()).profile, { scanner });
    const { session, last } = openTab();
    await session.receive({ type: 'ready', view: 'flow' });
    await eventually(
      'the topic',
      () => /"name":"orders"/.exec(JSON.stringify(last('flow') ?? '')) ?? undefined,
    );
    assert.equal(project.flowCode.read().status, 'reading');
    await session.pollLocal();
    assert.partialDeepStrictEqual(last('flowScanProgress'), { finished: 3, total: 10 });
  });

  it('does not scan the home folder, and reports that once', async () => {
    const scanner = {
      scan: () => assert.fail(),
      checkTypeId: () => assert.fail(),
      findPayloads: () => assert.fail(),
      close: async () => {},
    };
    const { project, warnings } = await open((await startEddy()).profile, { scanner, folder: homedir() });
    await eventually('the status', () => project.flowCode.read().status === 'unavailable' || undefined);
    assert.equal(await project.findPayloads('orders'), undefined);
    assert.equal(warnings.filter((warning) => /contains your home folder/.test(warning)).length, 1);
  });

  it('offers the test messages of a folder whose code is not read', async () => {
    folder.write({ 'test-messages.kafka': 'PRODUCER kept-orders\ntopic: orders\n1' });
    const fail = () => Promise.reject(new Error('unreadable'));
    const scanner = { scan: fail, checkTypeId: fail, findPayloads: fail, close: async () => {} };
    const { project } = await open((await startEddy()).profile, { scanner });
    assert.equal((await project.findPayloads('orders'))?.saved?.[0]?.label, 'kept-orders');
  });

  it('enforces the naming convention, and keeps it while its file is invalid', async () => {
    folder.write({ '.eddy/naming.json': '{ "enforce": true }' });
    const { project, warnings } = await open((await startEddy()).profile);
    assert.equal(project.nameRules.check('Orders', ['Orders'])?.blocking, false);
    assert.ok(project.nameRules.validateCreation('Orders', []));
    folder.write({ '.eddy/naming.json': '{ "enforce": 1 }' });
    await eventually('a warning', () => warnings.find((warning) => /naming\.json/.test(warning)));
    assert.ok(project.nameRules.validateCreation('Orders', []));
  });

  it('warns in the form only while the code follows the convention', async () => {
    folder.write({ 'app.ts': producerSource('orders') });
    const { project } = await open((await startEddy()).profile);
    await waitForTopics(project, 'orders');
    assert.equal(project.nameRules.check('orders', []), null);
    assert.equal(project.nameRules.check('new orders', [])?.blocking, true);
    assert.equal(project.nameRules.check('new.orders', ['new_orders'])?.blocking, true);
    folder.write({ 'app.ts': producerSource('shop.order.event.paid.v1') });
    await waitForTopics(project, 'shop.order.event.paid.v1');
    assert.equal(project.nameRules.check('orders', ['orders'])?.blocking, false);
  });

  it("lets the cluster's names decide whether a folder without code follows the convention", async () => {
    const { nameRules } = (await open((await startEddy()).profile)).project;
    assert.equal(nameRules.check('orders', ['orders']), null);
    assert.ok(nameRules.check('orders', ['orders', 'shop.order.event.paid.v1']));
    assert.ok(nameRules.check('orders', ['__consumer_offsets']));
  });

  it('lists the schema files and reports an edit', async () => {
    folder.write({ 'a/order.avsc': '"string"', 'node_modules/b.avsc': '"string"', 'c.json': '{}' });
    const { project } = await open((await startEddy()).profile);
    const file = join(folder.root, 'a', 'order.avsc');
    assert.deepEqual(await project.findSchemaFiles(), [file]);
    const saved: string[] = [];
    const subscription = project.onDidSaveFile((path) => saved.push(path));
    defer(async () => subscription.dispose());
    // The watcher may not have read the first modification time yet.
    await eventually('the edit', () => {
      folder.write({ 'a/order.avsc': '"long"' });
      return saved[0];
    });
    assert.equal(saved[0], file);
  });
});
