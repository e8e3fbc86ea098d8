/** The order in which commands find their cluster and registry. The tests open no socket. */
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  type ClusterSelection,
  resolveCluster,
  resolveRegistry,
} from '../../../../src/cli/common/resolveCluster.ts';

const project = { brokers: 2, port: 29092, schemaRegistry: { port: 28081 } };
const variables = { EDDY_BOOTSTRAP_SERVERS: 'exec:1', EDDY_SCHEMA_REGISTRY_URL: 'http://exec:2' };

describe('resolveCluster', () => {
  let root: string;
  let warnings: string[];
  const writeFile = (content: object) =>
    writeFileSync(join(root, '.eddy/cluster.json'), JSON.stringify(content));

  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), 'eddy-resolve-'));
    warnings = [];
    mkdirSync(join(root, '.eddy'));
    writeFile(project);
  });
  afterEach(() => rmSync(root, { recursive: true }));

  function createContext(environment: NodeJS.ProcessEnv, openPorts = [29092, 28081]) {
    return {
      folder: join(root, 'service'),
      environment,
      isEddyBroker: async (address: string, brokerId: number) =>
        ['127.0.0.1:9094 3', '127.0.0.1:29093 2'].includes(`${address} ${brokerId}`),
      isPortClosed: async (address: string) => !openPorts.includes(Number(address.split(':')[1])),
      warn: (message: string) => void warnings.push(message),
    };
  }

  async function resolve(
    selection: ClusterSelection,
    environment = {},
    openPorts?: number[],
  ): Promise<string> {
    const { profile } = await resolveCluster(selection, createContext(environment, openPorts));
    return `${profile.bootstrapServers} ${profile.schemaRegistry?.url ?? '-'}`;
  }

  it('prefers the options, then the variables, then the nearest cluster file, then port 9092', async () => {
    assert.equal(
      await resolve({ 'bootstrap-servers': 'a:1', 'schema-registry': 'http://a:2' }, variables),
      'a:1 http://a:2',
    );
    assert.equal(await resolve({}, variables), 'exec:1 http://exec:2');
    assert.equal(await resolve({ project }, variables), 'exec:1 http://exec:2');
    assert.equal(await resolve({}), '127.0.0.1:29092 http://127.0.0.1:28081');
    rmSync(join(root, '.eddy/cluster.json'));
    assert.equal(await resolve({}), '127.0.0.1:9092 -');
    assert.deepEqual(warnings, []);
  });

  it('uses another broker of the default cluster if the first one is down, but no other Kafka', async () => {
    rmSync(join(root, '.eddy/cluster.json'));
    assert.equal(await resolve({}, {}, [9092, 9094]), '127.0.0.1:9092 -');
    assert.equal(await resolve({}, {}, [9093, 9094]), '127.0.0.1:9094 -');
    assert.equal(await resolve({ project: {} }, {}, [9094]), '127.0.0.1:9094 -');
    assert.equal(await resolve({}, {}, [9093]), '127.0.0.1:9092 -');
  });

  it('ignores the variables of applications, and empty variables', async () => {
    const environment = {
      KAFKA_BOOTSTRAP_SERVERS: 'prod:1',
      SCHEMA_REGISTRY_URL: 'http://prod',
      EDDY_BOOTSTRAP_SERVERS: '',
    };
    assert.equal(await resolve({}, environment), '127.0.0.1:29092 http://127.0.0.1:28081');
  });

  it('does not use the registry of another cluster', async () => {
    assert.equal(await resolve({ 'bootstrap-servers': 'a:1' }, variables), 'a:1 -');
    assert.equal(await resolve({ 'bootstrap-servers': 'exec:1' }, variables), 'exec:1 http://exec:2');
    assert.equal(await resolve({}, { EDDY_BOOTSTRAP_SERVERS: 'exec:1' }), 'exec:1 -');
  });

  it("keeps the file's closed port while another cluster runs on port 9092 or on a following port", async () => {
    assert.equal(await resolve({}, {}, [9092]), '127.0.0.1:29092 -');
    writeFile({ port: 9091 });
    assert.equal(await resolve({}, {}, [9092]), '127.0.0.1:9091 -');
  });

  it('uses another broker of the file, and the closed registry of a file that the command has read', async () => {
    assert.equal(await resolve({}, {}, [29093]), '127.0.0.1:29093 -');
    assert.equal(await resolve({ project }, {}, []), '127.0.0.1:29092 http://127.0.0.1:28081');
  });

  it('uses the default port of the registry only if something listens on it', async () => {
    const selection = { project: { schemas: { 'users-value': 'user.avsc' } } };
    assert.equal(await resolve(selection, {}, [9092]), '127.0.0.1:9092 -');
    assert.equal(await resolve(selection, {}, [9092, 8081]), '127.0.0.1:9092 http://127.0.0.1:8081');
  });

  it('rejects an invalid cluster file or variable, unless an option overrides it', async () => {
    writeFile({ port: 'high' });
    await assert.rejects(resolve({}), { name: 'UsageError', message: /cluster\.json:1: .*\nFix the file/ });
    const invalid = { EDDY_BOOTSTRAP_SERVERS: 'no port' };
    await assert.rejects(resolve({}, invalid), /EDDY_BOOTSTRAP_SERVERS no port: expected host:port/);
    assert.equal(await resolve({ 'bootstrap-servers': 'a:1' }, invalid), 'a:1 -');
  });

  for (const [text, expected] of [
    ['{"port":29092,"schemaRegistry":{"port":28081},"topics":[]}', '127.0.0.1:29092 http://127.0.0.1:28081'],
    ['{"port":29092,"schemaRegistry":{"port":"x"},"schemas":{"a":"a.avsc"}}', '127.0.0.1:29092 -'],
    ['{"port":29092,"topics":{"a":{},"b":{} "c":{}}}', '127.0.0.1:29092 -'],
    ['{"brokers":0,"topcs":{}}', '127.0.0.1:9092 -'],
    ['{"topics":{', '127.0.0.1:9092 -'],
  ] as const)
    it(`warns and uses the ports of ${text}`, async () => {
      writeFileSync(join(root, '.eddy/cluster.json'), text);
      assert.equal(await resolve({}, {}, [29092, 28081, 8081]), expected);
      assert.match(warnings.join(), /cluster\.json:1: .*Continuing with port/s);
    });

  for (const text of [
    '{"prot":1}',
    '{"Port":1}',
    '{"port":1,"port":2}',
    '{"port":1, ==== "port":2}',
    '{port:1}',
    '[]',
  ])
    it(`rejects the unclear port of ${text}`, async () => {
      writeFileSync(join(root, '.eddy/cluster.json'), text);
      await assert.rejects(resolve({}), /Fix the file/);
    });

  it('finds the registry alone in the same order', async () => {
    const find = async (environment: NodeJS.ProcessEnv) =>
      (await resolveRegistry({}, createContext(environment, [])))?.url;
    assert.equal(await find(variables), 'http://exec:2');
    assert.equal(await find({ EDDY_BOOTSTRAP_SERVERS: 'exec:1' }), undefined);
    assert.equal(await find({}), 'http://127.0.0.1:28081');
  });
});
