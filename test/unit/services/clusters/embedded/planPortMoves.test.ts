/** Tests the search for a workspace's own service on Eddy's default ports. */
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { planPortMoves } from '../../../../../src/services/clusters/embedded/planPortMoves.ts';

const resources = 'services/pay/src/main/resources';
const compose = (image: string, ports: string) =>
  `services:\n  a:\n    image: ${image}\n    ports: ["${ports}"]\n`;

const cases: readonly (readonly [title: string, path: string, text: string, isFound: boolean])[] = [
  ['a Spring property', `${resources}/application.properties`, 'server.port=8081\r\n', true],
  ['a nested YAML key', 'application-dev.yml', 'server:\n  ssl:\n    enabled: false\n  port: 8081\n', true],
  ['the default of a placeholder', 'application.yaml', `server.port: \${PORT:8081}`, true],
  ['a variable', '.env', 'export API_PORT="8081"', true],
  ['a published port', 'docker/compose.yaml', compose('shop', '8081:80'), true],
  ['a port inside a container', 'compose.yaml', compose('shop', '80:8081'), false],
  ['a registry container', 'compose.yaml', compose('confluentinc/cp-schema-registry', '8081:8081'), false],
  ['a registry variable', '.env', 'SCHEMA_REGISTRY_PORT=8081', false],
  ['the port of another server', 'application.yml', 'server:\n  port: 80\nregistry:\n  port: 8081\n', false],
  ['a comment', 'application.properties', '#server.port=8081', false],
  ['a longer number', 'application.properties', 'server.port=18081', false],
  ['an invalid Compose file', 'compose.yaml', 'services: [8081', false],
  ['a dependency', 'node_modules/a/.env', 'PORT=8081', false],
];

describe('planPortMoves', () => {
  let root = '';
  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), 'eddy-ports-'));
  });
  afterEach(() => rmSync(root, { recursive: true }));

  it('moves each port to a fallback that no service uses', async () => {
    writeFileSync(join(root, '.env'), 'PORT=8081\nADMIN_PORT=18081\nGRPC_PORT=9094\nCONTROLLER_PORT=9093');
    const moves = await planPortMoves([root], [9093, 9094, 8081]);
    assert.deepEqual(
      [...moves].map(([port, { newPort }]) => `${port} ${newPort}`),
      ['8081 28081', '9094 19094'],
    );
  });

  for (const [title, name, text, isFound] of cases) {
    it(`${isFound ? 'finds' : 'ignores'} ${title}`, async () => {
      const path = join(root, name);
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, text);
      assert.equal((await planPortMoves([root], [8081])).get(8081)?.path, isFound ? path : undefined);
    });
  }
});
