/** Tests that Eddy knows the ports of a project's services, and leaves them free. */
import assert from 'node:assert/strict';
import { FolderScan } from '../../../../../src/analysis/workspace/folderScan.ts';
import { findConfiguredPorts } from '../../../../../src/analysis/workspace/settingsBundle.ts';
import { configRules } from '../../../../../src/cluster/server/configRules.ts';
import { importCompose } from '../../../../../src/services/project/compose/importCompose.ts';
import { installedGrammars } from '../analysis/installedGrammars.ts';
import { producerSource, TestFolder } from '../testFolder.ts';

const compose = `services:
  kafka: { image: apache/kafka, environment: { KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092" } }
  web: { build: ., environment: { BROKERS: "kafka:9092", PORT: 80 } }`;

describe('the ports of services', () => {
  const folder = new TestFolder();
  beforeEach(() => folder.create());
  afterEach(() => folder.remove());

  for (const [path, text] of [
    ['shop/src/main/resources/application-dev.yml', 'server.port: 19092'],
    ['shop/src/main/resources/application.properties', '%dev.quarkus.http.port=19092'],
    ['config-repo/shop.yml', 'management.server.port: 19092'],
  ] as const)
    it(`imports Compose without the port in ${path}`, async () => {
      folder.write({ 'compose.yaml': compose, [path]: text });
      const { content } = await importCompose(folder.root, ['compose.yaml'], configRules);
      assert.match(JSON.stringify(content.containers), /"loopbackPort":19093/);
    });

  it('lists the ports on the host, and no other settings', async () => {
    folder.write({
      'app.ts': producerSource('orders'),
      '.env': 'PORT=3000\nDB_PASSWORD=hunter',
      'compose.yaml': compose,
    });
    const result = await new FolderScan(folder.root, installedGrammars).scan();
    assert.deepEqual(findConfiguredPorts(folder.root), [3000]);
    assert.doesNotMatch(JSON.stringify(result), /hunter/);
  });
});
