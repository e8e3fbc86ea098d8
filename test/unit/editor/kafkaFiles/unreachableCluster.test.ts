/** Tests that a block reports a missing topic only after the cluster has responded. */
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { localError } from '../../../../src/client/errors.ts';
import { createRunVariables } from '../../../../src/services/run/variables.ts';
import { EventEmitter, resetUser, stub, Uri, user, withStubs, workspace } from '../fakeVscode.ts';

const { Consumers } = await import('../../../../src/editor/kafkaFiles/consumers.ts');
const { FailureNotifier } = await import('../../../../src/editor/kafkaFiles/failureNotifier.ts');
const { Producers } = await import('../../../../src/editor/kafkaFiles/producers.ts');
const { KnownTopics } = await import('../../../../src/editor/naming/knownTopics.ts');

const text = 'CONSUMER billing\ntopic: orders\nfrom: latest\n###\nPRODUCER order\ntopic: orders\nhello\n';
const uri = { path: '/orders.kafka', scheme: 'untitled', fsPath: 'orders.kafka' };
const emptyCluster = { topics: [] };
const missingText = 'The topic "orders" does not exist. The consumer starts as soon as it is created.';
const fail = () => Promise.reject(localError('NETWORK', 'Connection refused.'));

/** Each request fails unless the scenario replaces it. */
interface Scenario {
  readonly cached?: object | undefined;
  readonly refreshTopics?: () => Promise<void>;
  readonly metadata?: () => Promise<object>;
  readonly listDeniedTopics?: () => Promise<readonly string[]>;
  readonly consume?: (...args: never[]) => Promise<object>;
}

function createBlocks(scenario: Scenario, onLine: (line: string) => void) {
  const { cached, refreshTopics = fail, metadata = fail, listDeniedTopics = fail } = scenario;
  const changed = new EventEmitter<void>();
  const live = withStubs({ cluster: cached, refreshTopics, onDidChange: changed.event });
  const topics = new KnownTopics(live as never);
  changed.fire();
  const { consume = async () => onLine('consuming') } = scenario;
  const service = { profile: { name: 'local' }, metadata, admin: { listDeniedTopics }, consume };
  const connection = { service, signal: new AbortController().signal, autoCreatesTopics: false };
  const cluster = { connect: async () => connection } as never;
  const scope = { variables: createRunVariables(), definitions: [], producers: new Map() };
  const parts = [
    withStubs({ topics }) as never,
    { createScope: async () => scope } as never,
    new FailureNotifier(topics, stub),
    { getOrCreate: () => withStubs({ appendLine: onLine }) } as never,
  ] as const;
  return { cluster, consumers: new Consumers(...parts), producers: new Producers(...parts) };
}

async function readFirstLine(scenario: Scenario): Promise<string> {
  const lines = new EventEmitter<string>();
  const { cluster, consumers } = createBlocks(scenario, (line) => lines.fire(line));
  const firstLine = await new Promise<string>((resolve, reject) => {
    lines.event(resolve);
    consumers.start(cluster, { uri: 'orders.kafka', key: 'consumer billing 1' }).catch(reject);
  });
  await consumers.stopAll();
  return firstLine;
}

async function passesProducerChecks(scenario: Scenario): Promise<boolean> {
  let hasPassed = false;
  const { cluster, producers } = createBlocks(scenario, stub);
  await producers.produce(cluster, { uri: 'orders.kafka', key: 'producer order 1' }, async () => {
    hasPassed = true;
    return undefined;
  });
  return hasPassed;
}

describe('a block whose topic is not in the cached metadata', () => {
  const { openTextDocument } = workspace;

  beforeEach(() => {
    resetUser();
    workspace.openTextDocument = async () => ({ version: 1, getText: () => text, uri });
    Object.assign(Uri, { parse: () => uri });
  });
  after(() => {
    Object.assign(workspace, { openTextDocument });
    Object.assign(Uri, { parse: stub });
  });

  it('reports the connection error in the output of a consumer', async () => {
    for (const cached of [undefined, emptyCluster])
      assert.equal(await readFirstLine({ cached }), 'NETWORK: Connection refused. Retrying…');
    assert.deepEqual(user.messages, []);
  });

  it('does not treat the topic as new if the recovered cluster has it', async () => {
    const metadata = async () => ({ topics: [{ name: 'orders', partitions: [{ leader: 1 }] }] });
    assert.equal(await readFirstLine({ cached: emptyCluster, metadata }), 'consuming');
  });

  it('reports a missing or denied topic when the cluster has recovered', async () => {
    const metadata = async () => emptyCluster;
    assert.equal(await readFirstLine({ metadata, listDeniedTopics: async () => [] }), missingText);
    assert.match(await readFirstLine({ metadata, listDeniedTopics: async () => ['orders'] }), /^No Describe/);
    assert.deepEqual(user.messages, [`information: ${missingText}`]);
  });

  it('stops a consumer that is still connecting', async () => {
    const reference = { uri: 'orders.kafka', key: 'consumer billing 1' };
    const metadata = async () => ({ topics: [{ name: 'orders', partitions: [{ leader: 1 }] }] });
    const close = mock.fn(async () => {});
    const consume = async (): Promise<object> => {
      await consumers.stopAll();
      return { close };
    };
    const { cluster, consumers } = createBlocks({ metadata, consume }, stub);
    await consumers.start(cluster, reference);
    assert.deepEqual([consumers.state(reference), close.mock.callCount()], ['stopped', 1]);
  });

  it('ignores a late error of a stopped attempt after the block has started again', async () => {
    const reference = { uri: 'orders.kafka', key: 'consumer billing 1' };
    const metadata = async () => ({ topics: [{ name: 'orders', partitions: [{ leader: 1 }] }] });
    let attemptCount = 0;
    const consume = async (
      _options: unknown,
      { onError }: { onError(error: Error): void },
    ): Promise<object> => {
      if (++attemptCount === 1) {
        await consumers.stopAll();
        await consumers.start(cluster, reference);
        onError(localError('CLOSED', 'The connection was closed.'));
      }
      return { close: async () => {} };
    };
    const { cluster, consumers } = createBlocks({ metadata, consume }, stub);
    await consumers.start(cluster, reference);
    assert.equal(consumers.state(reference), 'running');
  });

  it('rejects a producer only if the metadata is current', async () => {
    assert.equal(await passesProducerChecks({ cached: emptyCluster }), true);
    assert.equal(await passesProducerChecks({ cached: emptyCluster, refreshTopics: async () => {} }), false);
    assert.deepEqual(user.messages, ['error: Topic "orders" does not exist.']);
  });
});
