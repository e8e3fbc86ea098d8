/** Tests that `.eddy/services.json` changes the scan, which all front ends use. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { FolderScan } from '../../../../src/analysis/workspace/folderScan.ts';
import { servicesFilePath } from '../../../../src/analysis/workspace/model/servicesFile.ts';
import { buildWorkspaceModel } from '../../../../src/analysis/workspace/model/workspaceModel.ts';
import { runLintCommand, type Scanner } from '../../../../src/services/lint/command.ts';
import { installedGrammars } from './analysis/installedGrammars.ts';
import { TestFolder } from './testFolder.ts';

const imports = `import org.springframework.kafka.annotation.KafkaListener;
import org.apache.kafka.clients.admin.NewTopic;\n`;
const resources = 'shop/src/main/resources';
const placeholder = (key: string): string => `\${${key}}`;
const listener = (topic: string, annotation = ''): string =>
  `${imports}${annotation} class Desk { @KafkaListener(topics = "${topic}") void on(String text) {} }`;
const script = (read: string, published: string): string => `const { Kafka } = require('kafkajs');
const kafka = new Kafka({ clientId: '${read}-client' });
const consumer = kafka.consumer({ groupId: '${read}-group' });
consumer.subscribe({ topic: '${read}' });
kafka.producer().send({ topic: '${published}', messages: [] });`;

const folder = new TestFolder();
let folderScan: FolderScan;

function createProject(files: Readonly<Record<string, string>>): void {
  folder.create();
  folder.write(files);
  folderScan = new FolderScan(folder.root, installedGrammars);
}

async function scan(corrections: object) {
  folder.write({ [servicesFilePath]: JSON.stringify(corrections) });
  const model = buildWorkspaceModel([{ ...(await folderScan.scan()), root: folder.root }]);
  const uses = model.references.filter(({ act }) => act !== 'named');
  return {
    ...model,
    arrows: uses.map(({ service, act, name }) => `${service} ${act} ${name}`).sort(),
    names: [...new Set(model.references.map(({ name }) => name))].sort(),
  };
}

async function lint(path: string, ...args: readonly string[]) {
  const scanner: Scanner = {
    scan: (root, options) => new FolderScan(root, installedGrammars).scan(options),
    close: async () => {},
  };
  const output: string[] = [];
  const write = (text: string): void => void output.push(text);
  const code = await runLintCommand([join(folder.root, path), ...args], () => scanner, '1', {
    writeOutput: write,
    writeError: write,
  });
  return { code, output: output.join('') };
}

describe('corrections', () => {
  beforeEach(() =>
    createProject({
      'shop/package.json': '{}',
      'shop/src/main.js': script('orders', 'orders'),
      'shop/worker/main.js': script('jobs', 'not valid'),
      'legacy/run.txt': '',
    }),
  );
  afterEach(() => folder.remove());

  it('removes one direction, and restores it in the next scan', async () => {
    const { arrows } = await scan({});
    const denied = await scan({ ignore: { publishes: { shop: ['orders'] } } });
    assert.deepEqual(
      arrows.filter((arrow) => !denied.arrows.includes(arrow)),
      ['shop writes orders'],
    );
    assert.deepEqual((await scan({})).arrows, arrows);
  });

  it('removes a name from the model, from an unsaved text, and from each lint target', async () => {
    assert.equal((await lint('.')).code, 1);
    assert.deepEqual((await scan({ ignore: { topics: ['not valid'] } })).names, ['jobs', 'orders']);
    const { names, uses } = await folderScan.scanText('shop/worker/main.js', script('jobs', 'not valid'));
    assert.deepEqual(
      [...names, ...uses].map(({ name }) => name),
      ['jobs', 'jobs'],
    );
    for (const path of ['.', 'shop', 'shop/worker/main.js']) assert.equal((await lint(path)).code, 0, path);
  });

  it('removes a service, also from the diagram of a subfolder', async () => {
    await scan({ ignore: { services: ['.'] } });
    assert.match((await lint('shop/src', '--format=mermaid')).output, /orders/);
    const model = await scan({ ignore: { services: ['shop'] }, groups: { mail: 'shop' } });
    assert.deepEqual([model.names, model.services, model.assignmentProblems], [[], [], []]);
    assert.doesNotMatch((await lint('shop/src', '--format=mermaid')).output, /orders/);
    assert.deepEqual((await scan({ ignore: { services: ['shop/worker'] } })).names, ['orders']);
  });

  it('gives a folder its uses and IDs', async () => {
    const { arrows, services } = await scan({ services: { 'shop/worker': {} } });
    assert.deepEqual(
      arrows.filter((arrow) => arrow.includes('reads')),
      ['shop reads orders', 'worker reads jobs'],
    );
    const clients = services.filter(({ clientIds }) => JSON.stringify(clientIds).includes('jobs-client'));
    const owners = services.filter(({ groupIds }) => JSON.stringify(groupIds).includes('jobs-group'));
    assert.deepEqual(clients, owners);
    assert.deepEqual(
      owners.map(({ name }) => name),
      ['worker'],
    );
  });

  it('has the same lint result with and without assignments', async () => {
    folder.write({ 'legacy/shop/run.txt': '' });
    await scan({});
    const before = await lint('.', '--format=mermaid');
    await scan({ groups: { a: 'shop/worker', b: 'legacy/shop', c: '.', d: 'missing' } });
    assert.deepEqual(await lint('.', '--format=mermaid'), before);
  });

  it('does not enforce the convention because a denial leaves fewer violations', async () => {
    const names = [...'abcdefghijklmnopqrst'].map((letter) => letter.repeat(5));
    folder.write({ 'shop/worker/main.js': script('orders', 'shop.order.event.created.v1') });
    for (const name of names) folder.write({ [`shop/${name}.js`]: script(name, name) });
    assert.equal((await lint('.')).code, 0);
    await scan({ ignore: { topics: ['aaaaa'] } });
    assert.equal((await lint('.')).code, 0);
  });

  it('removes findings about a missing side, but adds none', async () => {
    const listCodes = async () => (await lint('.')).output.match(/never-\w+/g);
    folder.write({ 'shop/worker/main.js': script('jobs', 'jobs'), 'shop/a.js': script('mail', 'mail') });
    await scan({ ignore: { reads: { shop: ['orders'] } } });
    assert.equal(await listCodes(), null);
    folder.write({ 'shop/b.js': script('audit', 'mail') });
    await scan({});
    assert.deepEqual(await listCodes(), ['never-written']);
    await scan({ services: { legacy: { publishes: ['audit'] } } });
    assert.equal(await listCodes(), null);
  });

  it('does not report a mismatch with a stated arrow', async () => {
    folder.write({ 'shop/worker/main.js': script('invoice-sent', 'orders') });
    await scan({ services: { legacy: { publishes: ['invoices-sent'] } } });
    assert.doesNotMatch((await lint('.')).output, /mismatched-topics/);
  });

  it('accepts a folder without code, and reports a missing or outside one', async () => {
    const model = await scan({ groups: { a: 'legacy', b: 'old', c: '..' }, services: { moved: {} } });
    assert.deepEqual(
      model.assignments.map(({ service }) => service),
      ['legacy'],
    );
    assert.equal(model.assignmentProblems.length, 3);
    const { code, output } = await lint('shop/src');
    assert.equal(code, 0);
    assert.match(output, /services\.json:1: The project has no folder "moved"/);
  });

  it('adds the stated arrows, which remain while the file is open', async () => {
    const { arrows } = await scan({ services: { legacy: { publishes: ['jobs'], reads: ['audit'] } } });
    assert.deepEqual(arrows.slice(0, 2), ['legacy reads audit', 'legacy writes jobs']);
    assert.equal((await folderScan.scanText(servicesFilePath, '{}')).uses.length, 2);
    assert.deepEqual((await folderScan.findTopicPayloads('audit')).payloads, []);
  });
});

describe('selected profiles', () => {
  const base = 'app.topic: base-orders\n---\nspring.config.activate.on-profile: eu\napp.topic: eu-orders\n';
  const select = (...profiles: readonly string[]) => scan({ services: { shop: { profiles } } });
  beforeEach(() =>
    createProject({
      'shop/build.gradle': '',
      'shop/src/main/java/Desk.java': listener(placeholder('app.topic')),
      'shop/src/main/java/audit/Desk.java': listener('prod-audit', '@Profile("prod")'),
      'shop/src/main/java/Topics.java': `${imports}class Topics { @Value("${placeholder('app.topic')}") String name;
        @Bean NewTopic orders() { return new NewTopic(name, 3, (short) 1); } }`,
      [`${resources}/application.yml`]: base,
      [`${resources}/application-prod.yml`]: 'app.topic: prod-orders',
      [`${resources}/application-test.yml`]: 'app.topic: test-orders',
    }),
  );
  afterEach(() => folder.remove());

  it('leaves only the topics of those profiles', async () => {
    assert.ok((await scan({})).names.length >= 4);
    assert.deepEqual((await select()).names, ['base-orders']);
    assert.deepEqual((await select('prod')).names, ['prod-audit', 'prod-orders']);
    const { names, arrows, declaredTopics } = await select('eu');
    assert.deepEqual([names, arrows], [['eu-orders'], ['shop reads eu-orders']]);
    assert.deepEqual(
      declaredTopics.map(({ name }) => name),
      ['eu-orders'],
    );
  });

  it('retains a shared file until all of its services have selected other profiles', async () => {
    const build = "dependencies { implementation project(':common') }";
    const main = '@SpringBootApplication class App {}';
    folder.write({
      'settings.gradle': "include 'shop', 'mail', 'common'",
      'shop/build.gradle': build,
      'shop/src/main/java/App.java': main,
      'mail/build.gradle': build,
      'mail/src/main/java/App.java': main,
      'common/build.gradle': '',
      'common/src/main/resources/application-us.yml': 'app.topic: us-orders',
    });
    assert.deepEqual((await select('eu')).names, ['eu-orders', 'us-orders']);
    const services = { shop: { profiles: ['eu'] }, mail: { profiles: [] } };
    assert.deepEqual((await scan({ services })).names, ['eu-orders']);
  });

  it('reports a profile that neither the settings nor a bean mention', async () => {
    folder.write({ 'shop/src/main/java/demo/Desk.java': listener('demo-audit', '@Profile("!demo")') });
    assert.deepEqual((await select('eu', 'prod', 'test', 'demo', 'default')).assignmentProblems, []);
    assert.equal((await select('pord')).assignmentProblems.length, 1);
    const { code, output } = await lint('.');
    assert.equal(code, 0);
    assert.match(output, /services\.json:1: .* the profile "pord"/);
    await select('prod');
    folder.write({ 'tool.js': '' });
    for (const path of ['tool.js', 'shop/src/main/java/demo'])
      assert.doesNotMatch((await lint(path)).output, /the profile/);
  });

  it('uses the lines of an unsaved text', async () => {
    await select('eu');
    const { names } = await folderScan.scanText(`${resources}/application.yml`, `\n\n\n${base}`);
    assert.deepEqual(
      names.map(({ name }) => name),
      ['eu-orders'],
    );
  });

  it('removes the declaration of a denied topic', async () => {
    assert.deepEqual((await scan({ ignore: { topics: ['base-orders'] } })).declaredTopics, []);
  });
});
