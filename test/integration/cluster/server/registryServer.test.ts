/** Tests the schema registry over HTTP, with brokers that fail, restart and require authentication. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type IncomingMessage, request } from 'node:http';
import { json } from 'node:stream/consumers';
import { ClusterClient } from '../../../../src/client/clusterClient.ts';
import type { JsonFields } from '../../../../src/cluster/registry/model.ts';
import type { ServerOptions } from '../../../../src/cluster/server/control.ts';
import type { KafkaServer } from '../../../../src/cluster/server/server.ts';
import { startCluster } from '../../../../src/cluster/server/startCluster.ts';
import { defaultConvention } from '../../../../src/formats/naming/convention.ts';
import { findViolation } from '../../../../src/formats/naming/policy.ts';
import { AttachedClusterMonitor } from '../../../../src/services/clusters/embedded/attachedClusterMonitor.ts';
import { findRegistry } from '../../../../src/services/clusters/embedded/probe.ts';
import { temporaryDirectory } from '../../../unit/cluster/server/storage/temporaryDirectory.ts';

describe('the embedded schema registry', () => {
  const opened: { close(): Promise<unknown> }[] = [];
  afterEach(async () => {
    for (const resource of opened.splice(0).reverse()) await resource.close();
  });
  const directory = temporaryDirectory();
  let server: KafkaServer;
  let lines: string[];
  let controller: number;

  async function start(options: Partial<ServerOptions> = {}): Promise<void> {
    const brokers = { ports: [0, 0, 0], autoCreateTopics: false, defaultPartitions: 3, topics: [] };
    const defaults = {
      ...brokers,
      defaultReplicationFactor: 1,
      memoryLimitMebibytes: 64,
      schemaRegistryPort: 0,
    };
    lines = [];
    server = await startCluster(
      { ...defaults, ...options },
      {
        createTopicPolicy: (name) => findViolation(name, { convention: defaultConvention })?.message,
        onFailure: (error) => assert.fail(String(error)),
        log: (line) => lines.push(line),
        event: (event) => {
          if (event.type === 'controller') controller = event.nodeId;
        },
        memoryChanged: () => {},
      },
    );
    opened.push(server);
  }

  async function send(method: string, path: string, body?: object, headers = {}): Promise<JsonFields> {
    const httpRequest = request(`${server.schemaRegistry?.url}${path}`, { method, headers, agent: false });
    const [response] = await once(httpRequest.end(JSON.stringify(body)), 'response');
    return (await json(response as IncomingMessage)) as JsonFields;
  }

  function register(name: string, doc = ''): Promise<JsonFields> {
    const schema = JSON.stringify({ type: 'record', name, doc, fields: [] });
    return send('POST', `/subjects/${name}/versions`, { schema });
  }

  const addresses = (): readonly string[] => server.listening.map(({ host, port }) => `${host}:${port}`);

  function connect(): ClusterClient {
    const client = new ClusterClient({
      profile: { id: 'test', name: 'test', bootstrapServers: addresses() },
    });
    opened.push(client);
    return client;
  }

  async function getSchemasPartition() {
    return (await connect().metadata()).topics.find(({ name }) => name === '_schemas')?.partitions[0];
  }

  it('creates its topic on the first write, and assigns distinct IDs to concurrently registered schemas', async () => {
    await start();
    assert.deepEqual(await send('GET', '/subjects'), []);
    assert.equal(await getSchemasPartition(), undefined);
    const ids = (await Promise.all([...'abcabc'].map((name) => register(name)))).map(({ id }) => id);
    assert.deepEqual(ids.slice(0, 3), ids.slice(3));
    assert.deepEqual(ids.slice(3).sort(), [1, 2, 3]);
    assert.equal((await getSchemasPartition())?.replicas.length, 3);
  });

  for (const failure of ['killNode', 'isolateNode'] as const) {
    it(`finishes a write on the next leader after ${failure}`, async () => {
      await start();
      await register('a');
      const leader = (await getSchemasPartition())?.leader ?? -1;
      server.isolateNode(leader);
      const pending = register('b');
      await send('GET', '/subjects');
      server[failure](leader);
      assert.partialDeepStrictEqual(await pending, { id: 2, version: 1 });
      assert.deepEqual(await send('GET', '/subjects'), ['a', 'b']);
    });

    it(`creates its topic right after ${failure} of the controller`, async () => {
      await start();
      server[failure](controller);
      assert.partialDeepStrictEqual(await register('a'), { id: 1 });
    });
  }

  it('serves reads while the brokers are down, and accepts writes when they are back', async () => {
    await start({ ports: [0] });
    await register('a');
    server.killNode(1);
    assert.equal((await send('GET', '/schemas/ids/1')).subject, 'a');
    assert.equal((await register('a')).id, 1);
    assert.equal((await register('b')).error_code, 50002);
    await server.startNode(1);
    assert.equal((await register('b')).id, 2);
  });

  it('persists schemas in the data directory of the cluster', async () => {
    const storage = { directory: directory(), flush: 'os' } as const;
    await start({ storage });
    const registered = await register('a');
    await server.close();
    await start({ storage });
    assert.deepEqual(await send('GET', '/schemas/ids/1'), registered);
    assert.equal((await register('b')).id, 2);
  });

  it('works when clients need authentication and ACLs', async () => {
    const sasl = { mechanisms: ['PLAIN'], users: [{ name: 'a', password: 'b' }], maxReauthMs: 0 } as const;
    await start({ security: { sasl, authorizer: { superUsers: [], allowsWithoutAcl: false } } });
    assert.equal((await register('a')).id, 1);
  });

  it('handles clients that write to or delete its topic', async () => {
    await start();
    await register('a');
    const client = connect();
    await client.produce([{ topic: '_schemas', key: Buffer.from('greeting'), value: Buffer.from('hello') }]);
    assert.equal((await register('b')).id, 2);
    assert.match(lines.join('\n'), /skipped offset 1 of _schemas/);
    await client.deleteTopics(['_schemas']);
    assert.deepEqual(await send('GET', '/subjects'), []);
    assert.equal((await register('c')).id, 1);
  });

  it('rejects writes if its topic is not compacted', async () => {
    await start({ topics: [{ name: '_schemas', partitions: 1 }] });
    assert.match(String((await register('a')).message), /Set its cleanup.policy to compact/);
  });

  it('rejects requests from web pages, and oversized requests', async () => {
    await start();
    for (const headers of [{ origin: 'http://page.test' }, { host: 'page.test:8081' }])
      assert.equal((await send('GET', '/subjects', undefined, headers)).error_code, 403);
    assert.equal((await register('a', 'x'.repeat(1_100_000))).error_code, 42209);
    assert.equal((await register('a', 'x'.repeat(5_000_000))).error_code, 413);
    assert.deepEqual(await send('GET', '/subjects', undefined, { host: 'localhost:8081' }), []);
  });

  it('is adopted once by an attached window, if the owner starts it later', async () => {
    await start();
    let changeCount = 0;
    const monitor = new AttachedClusterMonitor({ bootstrapServers: addresses(), owner: 'x' }, () => {
      changeCount += 1;
    });
    for (const _poll of [1, 2]) await monitor.updateRegistry(server.schemaRegistry?.url ?? '', {});
    monitor.close();
    assert.deepEqual([monitor.cluster.schemaRegistry, changeCount], [server.schemaRegistry, 1]);
  });

  it('is discoverable through the brokers, which start without it if its port is in use', async () => {
    await start();
    const first = server;
    assert.deepEqual(await findRegistry(addresses(), {}), first.schemaRegistry);
    const schemaRegistryPort = Number(new URL(first.schemaRegistry?.url ?? '').port);
    await start({ schemaRegistryPort });
    assert.deepEqual(server.schemaRegistry, { takenPort: schemaRegistryPort });
    assert.equal(await findRegistry(addresses(), {}), undefined);
    await first.close();
    await start({ schemaRegistryPort });
    assert.deepEqual(server.schemaRegistry, first.schemaRegistry);
  });
});
