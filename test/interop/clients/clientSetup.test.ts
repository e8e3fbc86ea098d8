/**
 * Checks that Java, Spring Boot, Node.js and Python clients can connect with the unmodified setup that Eddy
 * generates, in each security mode of the embedded cluster.
 */
import assert from 'node:assert/strict';
import { mkdir, mkdtemp, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Kafka } from 'kafkajs';
import { ClusterClient } from '../../../src/client/clusterClient.ts';
import { startCluster } from '../../../src/cluster/server/startCluster.ts';
import {
  createClientAccess,
  createEmbeddedSecurity,
  sanitizeSecuritySettings,
} from '../../../src/services/clusters/embedded/embeddedSecurity.ts';
import { KeyStore } from '../../../src/services/clusters/embedded/keyStore.ts';
import { toServerOptions } from '../../../src/services/clusters/embedded/serverOptions.ts';
import {
  generateClientSetup,
  type SetupFormat,
  setupFormats,
} from '../../../src/services/savedClusters/clientSetup.ts';
import { cleanUp } from '../../conformance/support.ts';
import { compileJava, runJava } from '../javaPrograms.ts';
import { pythonFolder, pythonWithClients } from '../pythonEnvironment.ts';
import { run, splitLines } from './command.ts';

const topic = 'shop.orders';
const user = 'anna "ü"';
const fileNames = {
  java: 'client.properties',
  spring: 'application.yml',
  node: 'kafka.mjs',
  python: 'config.py',
};

const securityModes = {
  'no security': {},
  'TLS and client certificates': { protocol: 'SSL', clientCertificates: true },
  'TLS and PLAIN': { protocol: 'SASL_SSL', mechanisms: ['PLAIN'] },
  'TLS, client certificates and SCRAM-SHA-256': {
    protocol: 'SASL_SSL',
    mechanisms: ['SCRAM-SHA-256'],
    clientCertificates: true,
  },
  'SCRAM-SHA-512': { protocol: 'SASL_PLAINTEXT', mechanisms: ['SCRAM-SHA-512'] },
  OAUTHBEARER: { protocol: 'SASL_PLAINTEXT', mechanisms: ['OAUTHBEARER'], users: ['anna'] },
};

describe('the generated client setup', function () {
  this.timeout(300_000);
  const clean = cleanUp();
  let [classPath, python] = ['', ''];

  before(async () => {
    classPath = await compileJava('java-setup');
    python = await pythonWithClients();
  });

  for (const [mode, modeSettings] of Object.entries(securityModes)) {
    it(`connects every client with ${mode}`, async () => {
      const directory = await mkdtemp(join(tmpdir(), 'eddy-setup-'));
      clean.defer(() => rm(directory, { recursive: true }));
      const secrets = new Map<string, string>();
      const storage = {
        get: async (key: string) => secrets.get(key),
        store: async (key: string, value: string) => void secrets.set(key, value),
      };
      const keys = new KeyStore(storage, join(directory, 'certificates'));
      const settings = sanitizeSecuritySettings({
        users: [user],
        authorizer: true,
        allowsWithoutAcl: true,
        ...modeSettings,
      });
      const security = createEmbeddedSecurity(settings, await keys.loadKeys(settings), Date.now());
      const server = await startCluster(
        { ...toServerOptions(oneBroker, directory), security: security.listener },
        { onFailure: (error) => assert.fail(String(error)), log: () => {}, memoryChanged: () => {} },
      );
      clean.defer(() => server.close());
      const bootstrapServers = server.listening.map(({ host, port }) => `${host}:${port}`);
      const client = new ClusterClient({
        profile: { id: 'x', name: 'x', bootstrapServers, security: security.internalClient },
      });
      clean.defer(() => client.close());
      await client.createTopic({ name: topic, partitions: 1, replicationFactor: 1 });

      const [name = '', mechanism = 'PLAIN'] = [settings.users[0], settings.mechanisms[0]];
      const files = { caFile: keys.caFile, clientFile: keys.clientFile(name) };
      const access = { bootstrapServers, ...createClientAccess(security, { user: name, mechanism }, files) };
      const getPath = (format: SetupFormat): string => join(directory, fileNames[format]);
      for (const format of setupFormats)
        await writeFile(getPath(format), generateClientSetup(format, access));
      const expected = [`topics=${topic}`];
      const [java, pythonOutput] = await Promise.all([
        runJava(classPath, 'Setups', [getPath('java'), getPath('spring')]),
        run(python, [join(pythonFolder, 'setups.py'), getPath('python')]),
      ]);
      // Spring logs to standard output as well.
      const printed = splitLines(java).filter((line) => line.startsWith('topics='));
      assert.deepEqual(printed, [...expected, ...expected]);
      assert.deepEqual(splitLines(pythonOutput), expected);
      assert.deepEqual(await listTopicsWithKafkaJs(directory, getPath('node')), [topic]);
    });
  }
});

const oneBroker = {
  brokers: 1,
  port: 0,
  schemaRegistryPort: 0,
  autoCreateTopics: false,
  fastRejoin: false,
  defaultPartitions: 1,
  defaultReplicationFactor: 1,
  memoryLimit: 64,
  persistence: 'none',
  flush: 'os',
} as const;

/**
 * Links KafkaJS into the directory, so that the generated module resolves it as it would in an application.
 */
async function listTopicsWithKafkaJs(directory: string, file: string): Promise<readonly string[]> {
  await mkdir(join(directory, 'node_modules'));
  const modules = join(import.meta.dirname, '../../../node_modules');
  await symlink(join(modules, 'kafkajs'), join(directory, 'node_modules', 'kafkajs'));
  // KafkaJS closes its connections shortly after `disconnect` resolves, and would log errors if the cluster
  // has stopped by then.
  process.env.KAFKAJS_LOG_LEVEL = 'NOTHING';
  const { kafka } = (await import(file)) as { readonly kafka: Kafka };
  const admin = kafka.admin();
  await admin.connect();
  try {
    return await admin.listTopics();
  } finally {
    await admin.disconnect();
  }
}
