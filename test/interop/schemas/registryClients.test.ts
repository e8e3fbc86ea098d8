/**
 * Tests Python, Java and JavaScript serializers with the embedded registry, with Eddy's `read` and `publish`,
 * and with each other. Each program takes the arguments `write|read URL FOLDER`, and reads tab-separated
 * lines of format, topic and text. `write` prints the encoding of each JSON text in hex, followed by that of
 * a header if there is one. `read` does the reverse.
 */
import assert from 'node:assert/strict';
import { cp, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { KafkaServer } from '../../../src/cluster/server/server.ts';
import { startCluster } from '../../../src/cluster/server/startCluster.ts';
import { run, splitLines } from '../clients/command.ts';
import { compileJava, javaFlags } from '../javaPrograms.ts';
import { installNodePackages } from '../nodePackages.ts';
import { pythonFolder, pythonForSchemas } from '../pythonEnvironment.ts';

/**
 * `header` is Avro with the schema's GUID in a header. `nested` is a Protobuf message that is declared inside
 * another.
 */
type MessageFormat = 'avro' | 'header' | 'json' | 'protobuf' | 'nested';

interface Client {
  readonly forms: readonly MessageFormat[];
  command(): Promise<readonly string[]>;
}

interface Line {
  readonly form: MessageFormat;
  readonly topic: string;
  readonly text: string;
}

const clients: Readonly<Record<string, Client>> = {
  python: {
    forms: ['avro', 'header', 'json', 'protobuf', 'nested'],
    command: async () => [await pythonForSchemas(), join(pythonFolder, 'registry_client.py')],
  },
  flink: {
    forms: ['avro'],
    command: async () => ['java', ...javaFlags, '-cp', await compileJava('java-registry'), 'RegistryClient'],
  },
  confluentjs: { forms: ['avro', 'json', 'protobuf', 'nested'], command: () => nodeClient('confluent') },
  kafkajs: { forms: ['avro', 'json', 'protobuf'], command: () => nodeClient('kafkajs') },
};

/**
 * Topics that the other clients cannot read, with any registry. KafkaJS writes no message indexes, and
 * Confluent's JavaScript client does not count map entry types in them.
 */
const incompatibleTopics = new Set(['kafkajs-protobuf', 'confluentjs-nested']);

const cli = join(
  import.meta.dirname,
  '../../..',
  process.env.EDDY_CLUSTER === 'dist' ? 'dist/cli.cjs' : 'src/cli/cli.ts',
);
const order = { id: 7, customer: { name: '안나' }, items: { apple: 3 }, note: 'Ring twice' };

describe('clients of the embedded schema registry', function () {
  this.timeout(300_000);
  let server: KafkaServer;
  let folder: string;
  let url: string;
  /** The encoded messages, by client name. */
  const written = new Map<string, readonly Line[]>();

  before(async () => {
    folder = await mkdtemp(join(tmpdir(), 'eddy-registry-'));
    await cp(join(import.meta.dirname, 'orders'), folder, { recursive: true });
    const protoc = '-m grpc_tools.protoc -I. --python_out=. -oorder.pb people/customer.proto order.proto';
    await run(await pythonForSchemas(), protoc.split(' '), { cwd: folder });
    const topics = { autoCreateTopics: true, defaultPartitions: 1, defaultReplicationFactor: 1, topics: [] };
    server = await startCluster(
      { ...topics, ports: [0], schemaRegistryPort: 0, memoryLimitMebibytes: 64 },
      { onFailure: (error) => assert.fail(String(error)), log: () => {}, memoryChanged: () => {} },
    );
    url = server.schemaRegistry?.url ?? '';
    for (const [name, client] of Object.entries(clients)) {
      const lines = client.forms.map((form) => ({
        form,
        topic: `${name}-${form}`,
        text: JSON.stringify(order),
      }));
      written.set(name, await runClient(client, 'write', lines));
      await server.createTopics(lines.map(({ topic }) => ({ name: topic, partitions: 1 })));
    }
  });

  after(async () => {
    await server?.close();
    await rm(folder, { recursive: true });
  });

  async function runClient(
    client: Client,
    mode: 'write' | 'read',
    lines: readonly Line[],
  ): Promise<readonly Line[]> {
    const [program = '', ...args] = await client.command();
    const input = lines.map(({ form, topic, text }) => `${form}\t${topic}\t${text}\n`).join('');
    const texts = splitLines(await run(program, [...args, mode, url, folder], { input }));
    return lines.map((line, index) => ({ ...line, text: texts[index] ?? '' }));
  }

  async function assertReads(client: Client, lines: readonly Line[]): Promise<void> {
    const read = await runClient(client, 'read', lines);
    assert.deepEqual(
      read.map(({ topic, text }) => [topic, JSON.parse(text)]),
      lines.map(({ topic }) => [topic, order]),
    );
  }

  function eddy(args: readonly string[], input?: object): Promise<string> {
    const connectionArgs = [
      '--bootstrap-servers',
      `127.0.0.1:${server.listening[0]?.port}`,
      '--schema-registry',
      url,
    ];
    return run(process.execPath, [cli, ...args, ...connectionArgs], { input: JSON.stringify(input) ?? '' });
  }

  /**
   * Checks that Eddy decodes the client's message, and publishes the same value with the client's schema.
   * Returns Eddy's message.
   */
  async function roundTripThroughEddy({ form, topic, text }: Line): Promise<Line> {
    const [value, ...headers] = text
      .split(' ')
      .map((hex) => ({ base64: Buffer.from(hex, 'hex').toString('base64') }));
    await eddy(['publish', topic, '--format', 'json'], {
      value,
      headers: headers.map((id) => ['__value_schema_id', id]),
    });
    const message = form === 'nested' ? ['--value-message', 'shop.Order.Copy'] : [];
    await eddy(['publish', topic, '--value-schema', `${topic}-value`, ...message], order);
    const [theirs, ours] = splitLines(await eddy(['read', topic, '--format', 'json']))
      .slice(-2)
      .map((line) => JSON.parse(line));
    assert.deepEqual([topic, theirs.value, ours.value], [topic, order, order]);
    const { exactValue } = ours;
    const bytes =
      typeof exactValue === 'string' ? Buffer.from(exactValue) : Buffer.from(exactValue.base64, 'base64');
    return { form, topic, text: bytes.toString('hex') };
  }

  for (const form of ['avro', 'json', 'protobuf']) {
    it(`assigns all clients the same schema ID for ${form}`, () => {
      const lines = [...written.values()]
        .flat()
        .filter((line) => line.form === form && !incompatibleTopics.has(line.topic));
      assert.equal(new Set(lines.map(({ text }) => text.slice(0, 10))).size, 1, JSON.stringify(lines));
    });
  }

  for (const [name, client] of Object.entries(clients)) {
    it(`${name} reads the messages of all clients`, async () => {
      const isReadable = ({ form, topic }: Line): boolean =>
        incompatibleTopics.has(`${name}-${form}`)
          ? topic === `${name}-${form}`
          : client.forms.includes(form) && !incompatibleTopics.has(topic);
      await assertReads(client, [...written.values()].flat().filter(isReadable));
    });

    it(`${name} and Eddy read each other's messages`, async () => {
      const published = await Promise.all((written.get(name) ?? []).map(roundTripThroughEddy));
      // Eddy counts message indexes as the Python client does.
      await assertReads(
        client,
        published.filter(({ topic }) => topic !== 'confluentjs-nested'),
      );
    });
  }
});

async function nodeClient(name: string): Promise<readonly string[]> {
  const source = join(import.meta.dirname, '..', 'node-registry');
  const installed = await installNodePackages(source);
  return [process.execPath, join(source, 'clients.mjs'), installed, name];
}
