/** Who writes to a topic and who reads it, as far as the files tell, and which service they belong to. */
import assert from 'node:assert/strict';
import { isManifest, ServiceResolver } from '../../../src/naming/services.ts';
import { buildTopicMap, isTestPath, topicLocations } from '../../../src/naming/topicMap.ts';
import { unresolvedLocations } from '../../../src/naming/unresolvedLocations.ts';

const occurrence = (path: string, line = 0, mention = false) => ({ name: 'orders', path, line, mention });
const use = (path: string, role: 'writes' | 'reads' | undefined, line = 5) => ({
  name: 'orders',
  path,
  line,
  role,
});

function listLocations(...args: Parameters<typeof topicLocations>): readonly string[] {
  return topicLocations(...args).map(({ act, path, line }) => `${act} ${path}:${line}`);
}

describe('the map of topics', () => {
  it('has programs by what they do, and configuration as what names a topic', () => {
    assert.deepEqual(
      listLocations(
        [occurrence('Topics.java'), occurrence('shop.js', 5), occurrence('application.yml', 3)],
        [use('Shop.java', 'writes'), use('shop.js', 'reads')],
      ),
      ['writes Shop.java:5', 'reads shop.js:5', 'named Topics.java:0', 'named application.yml:3'],
    );
  });

  it('does not list the constant of a program that writes to the topic, nor the same line twice', () => {
    const uses = [use('Shop.java', 'writes'), use('Shop.java', 'writes')];
    assert.deepEqual(listLocations([occurrence('Shop.java')], uses), ['writes Shop.java:5']);
  });

  it('takes tests, and uses that do not tell, for references; leaves out documentation', () => {
    const uses = [use('src/test/java/ShopTest.java', 'reads'), use('admin.go', undefined)];
    assert.deepEqual(listLocations([occurrence('README.md', 0, true)], uses), [
      'named src/test/java/ShopTest.java:5',
      'named admin.go:5',
    ]);
  });

  it('has the topics in the order of their names', () => {
    const locations = topicLocations([{ ...occurrence('b.yml'), name: 'parcels' }, occurrence('a.yml')], []);
    assert.deepEqual(
      buildTopicMap(locations.map((location) => ({ ...location, service: 'shop' }))).map(
        ({ name, named }) => [name, named.length],
      ),
      [
        ['orders', 1],
        ['parcels', 1],
      ],
    );
  });

  it('shows an unknown direction for code and configuration, but not for tests or topic management', () => {
    const shown = ['src/Relay.java', 'src/infrastructure/bus.ts', 'src/main/resources/application.yml'];
    const hidden = [
      'RelayTest.java',
      'KafkaTopicConfig.java',
      'init.sh',
      'docker-compose.yml',
      'k8s/topics.yaml',
      'main.tf',
    ];
    const locations = unresolvedLocations([...shown, ...hidden].map((path) => use(path, undefined)));
    assert.deepEqual(
      locations.map(({ path }) => path),
      shown,
    );
  });

  it('knows tests by their folders and names', () => {
    const tests = [
      'src/test/java/A.java',
      'a/__tests__/b.ts',
      'a.spec.ts',
      'b_test.go',
      'tests/test_a.py',
      'test_a.py',
      'Shop.Tests/A.cs',
      'ATest.kt',
      'src/integration-test/A.java',
    ];
    assert.deepEqual(tests.filter(isTestPath), tests);
    const others = ['src/main/Latest.java', 'contest/a.ts', 'testimony.ts', 'attest/A.java', 'ab-test/a.ts'];
    assert.deepEqual(others.filter(isTestPath), []);
  });
});

describe('services', () => {
  it('are the nearest folders with a build file, else the folder that is looked through', () => {
    const services = new ServiceResolver(['/work/shop', '/work/shop/services/orders', '/work/shop/web']);
    const serviceOf = (path: string) => services.serviceForFile(`/work/shop/${path}`);
    assert.deepEqual(
      [
        serviceOf('services/orders/src/A.java'),
        serviceOf('web/a.js'),
        serviceOf('services/a.py'),
        serviceOf('a.py'),
      ],
      ['orders', 'web', 'shop', 'shop'],
    );
  });

  it('have names that tell them apart', () => {
    const services = new ServiceResolver(['/w', '/w/orders/api', '/w/billing/api', '/w/web']);
    const names = ['/w/orders/api/a', '/w/billing/api/a', '/w/web/a'].map((file) =>
      services.serviceForFile(file),
    );
    assert.deepEqual(names, ['orders/api', 'billing/api', 'web']);
  });

  it('are made by build files', () => {
    const files = ['go.mod', 'a/build.gradle.kts', 'a/Shop.csproj', 'package-lock.json', 'a/pom.xml.bak'];
    assert.deepEqual(files.filter(isManifest), files.slice(0, 3));
  });
});
