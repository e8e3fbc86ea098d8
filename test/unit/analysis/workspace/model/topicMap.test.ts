/** Tests the topic map: the producers and consumers of each topic, and the services that they belong to. */
import assert from 'node:assert/strict';
import { isManifest, uniquePathSuffixes } from '../../../../../src/analysis/workspace/model/services.ts';
import { buildTopicMap, topicLocations } from '../../../../../src/analysis/workspace/model/topicMap.ts';
import { unresolvedLocations } from '../../../../../src/analysis/workspace/model/unresolvedLocations.ts';
import { isTestPath } from '../../../../../src/base/files/projectPaths.ts';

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

describe('the topic map', () => {
  it('lists code as producers and consumers, and other occurrences as references', () => {
    assert.deepEqual(
      listLocations(
        [occurrence('Topics.java'), occurrence('shop.js', 5), occurrence('application.yml', 3)],
        [use('Shop.java', 'writes'), use('shop.js', 'reads')],
      ),
      ['writes Shop.java:5', 'reads shop.js:5', 'named Topics.java:0', 'named application.yml:3'],
    );
  });

  it("omits the constant in a producer's own file, and duplicate lines", () => {
    const uses = [use('Shop.java', 'writes'), use('Shop.java', 'writes')];
    assert.deepEqual(listLocations([occurrence('Shop.java')], uses), ['writes Shop.java:5']);
  });

  it('lists tests and uses of unknown direction as references, and omits documentation', () => {
    const uses = [use('src/test/java/ShopTest.java', 'reads'), use('admin.go', undefined)];
    assert.deepEqual(listLocations([occurrence('README.md', 0, true)], uses), [
      'named src/test/java/ShopTest.java:5',
      'named admin.go:5',
    ]);
  });

  it('sorts topics by name', () => {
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

  it('decides by the source set of a JVM file, and not by its package or class', () => {
    const main = [
      'src/main/java/com/test/A.java',
      'a/src/jvmMain/kotlin/spec/OrderSpec.kt',
      'src/it/shop/A.java',
    ];
    assert.deepEqual(main.filter(isTestPath), []);
    const tests = [
      'e2e/src/main/java/A.java',
      'src/smokeTest/kotlin/A.kt',
      'src/it/java/A.java',
      'src/main/__tests__/a.ts',
    ];
    assert.deepEqual(tests.filter(isTestPath), tests);
  });

  it('recognises tests by their folders and file names', () => {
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
  it('gives services distinct names', () => {
    const paths = ['/w', '/w/orders/api', '/w/billing/api', '/w/web'];
    const names = uniquePathSuffixes(paths);
    assert.deepEqual(
      paths.map((path) => names.get(path)),
      ['w', 'orders/api', 'billing/api', 'web'],
    );
  });

  it('recognises build files', () => {
    const files = ['go.mod', 'a/build.gradle.kts', 'a/Shop.csproj', 'package-lock.json', 'a/pom.xml.bak'];
    assert.deepEqual(files.filter(isManifest), files.slice(0, 3));
  });
});
