/** Runs dashboard sessions on the services of `eddy ui`, with real brokers and without a browser. */
import assert from 'node:assert/strict';
import { FolderScan } from '../../../../src/analysis/workspace/folderScan.ts';
import type { FolderScanner } from '../../../../src/analysis/workspace/workspaceIndex.ts';
import { createFormattingLocalizer } from '../../../../src/base/formattingLocalizer.ts';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { type FolderServicesOptions, openFolderServices } from '../../../../src/cli/ui/folderServices.ts';
import { ClusterClient } from '../../../../src/client/clusterClient.ts';
import type { ClusterProfile } from '../../../../src/client/model.ts';
import type { ServerOptions } from '../../../../src/cluster/server/control.ts';
import { startCluster } from '../../../../src/cluster/server/startCluster.ts';
import { createDashboardSession } from '../../../../src/views/dashboard/createDashboardSession.ts';
import type { DashboardUpdate } from '../../../../src/views/dashboard/dashboardProtocol.ts';
import type { DashboardHost, PickEntry } from '../../../../src/views/dashboard/host/dashboardHost.ts';
import { cleanUp, eventually } from '../../../conformance/support.ts';
import { installedGrammars } from '../../../unit/analysis/workspace/analysis/installedGrammars.ts';
import { TestFolder } from '../../../unit/analysis/workspace/testFolder.ts';
import { imitateOtherMachine } from '../../imitateOtherMachine.ts';

interface OpenOptions extends Partial<FolderServicesOptions> {
  /** Unlike a real tab, a test's session does not poll by itself, so it would miss a late connection. */
  readonly waitsForProbe?: boolean;
}

/** Starts a cluster that reports another machine, like one behind a tunnel. */
export async function onOtherMachine<Result>(start: () => Promise<Result>): Promise<Result> {
  const restore = imitateOtherMachine('staging');
  try {
    return await start();
  } finally {
    restore();
  }
}

export const draft = {
  ...{ topic: 'orders', key: '', value: 'new', tombstone: false, headers: [], partition: null, copies: 1 },
  ...{ keyFormat: 'string', valueFormat: 'string', timestamp: '', acks: '', every: '', stopAfter: null },
};

/** Call it inside `describe`. Everything that it opens is closed after each test. */
export function useFolderFixture() {
  const { defer } = cleanUp();
  const folder = new TestFolder();
  beforeEach(() => folder.create());
  afterEach(() => folder.remove());
  const stateFolder = new TestFolder();
  const originalStateFolder = process.env.EDDY_STATE_DIR ?? '';
  beforeEach(async () => {
    await stateFolder.create();
    process.env.EDDY_STATE_DIR = stateFolder.root;
  });
  afterEach(async () => {
    process.env.EDDY_STATE_DIR = originalStateFolder;
    await stateFolder.remove();
  });
  return {
    folder,
    defer,
    async startEddy(options: Partial<ServerOptions> = {}) {
      const defaults = { autoCreateTopics: false, defaultPartitions: 1, defaultReplicationFactor: 1 };
      const topics = [{ name: 'orders', partitions: 1 }];
      const server = await startCluster(
        { ...defaults, memoryLimitMebibytes: 64, ports: [0], topics, ...options },
        { onFailure: assert.ifError, log: () => {}, memoryChanged: () => {} },
      );
      const port = server.nodes[0]?.port ?? 0;
      const profile = { id: 'terminal', name: '', bootstrapServers: [`127.0.0.1:${port}`] };
      const client = new ClusterClient({ profile });
      let closing: Promise<unknown> | undefined;
      const close = () => (closing ??= client.close().then(() => server.close()));
      defer(close);
      return { server, port, profile, client, close };
    },
    async open(profile: ClusterProfile, { waitsForProbe = true, ...options }: OpenOptions = {}) {
      const warnings: string[] = [];
      const services = await openFolderServices({
        ...{ profile, allowsWrites: false, folder: folder.root, scanner: createScanner(folder.root) },
        warn: (message) => warnings.push(message),
        ...options,
      });
      defer(() => services.close());
      const openTab = () => {
        const output: unknown[] = [];
        const updates: DashboardUpdate[] = [];
        const host = createAgreeingHost(output);
        const session = createDashboardSession({
          host,
          ...services.getInputs(host),
          post: (update) => void (output.push(update) && updates.push(update)),
          largeValueStore: { read: async () => '', write: async () => {} },
        });
        defer(() => session.close());
        const last = <Type extends DashboardUpdate['type']>(type: Type) =>
          updates.findLast(
            (update): update is Extract<DashboardUpdate, { type: Type }> => update.type === type,
          );
        return { session, host, last, getOutput: () => JSON.stringify(output) };
      };
      const inputs = services.getInputs(createAgreeingHost([]));
      if (waitsForProbe)
        await eventually('the first probe', () => !inputs.cluster.access.isConnecting || undefined);
      return { ...inputs, warnings, openTab };
    },
  };
}

function createScanner(folder: string): FolderScanner {
  const scan = new FolderScan(folder, installedGrammars);
  return {
    scan: (_folder, options) => scan.scan(options),
    checkTypeId: (query) => scan.checkTypeId(query),
    findPayloads: (_folder, topic, options) => scan.findTopicPayloads(topic, options?.preferred),
    close: async () => {},
  };
}

/** Confirms every dialog, and selects the first item of every picker. Records all texts in `output`. */
function createAgreeingHost(output: unknown[]): DashboardHost {
  const state = new Map<string, unknown>();
  const listValues = <Value>(entries: readonly PickEntry<Value>[]): readonly Value[] => {
    output.push(entries);
    return entries.flatMap((entry) => ('value' in entry && entry.value !== undefined ? [entry.value] : []));
  };
  const upload = Buffer.from('{"value":"from a file"}\n');
  return {
    language: 'en',
    translations: {},
    l10n: createFormattingLocalizer(englishLocalizer, 'en'),
    showDiff: async () => {},
    state: { get: (key) => state.get(key), update: async (key, value) => void state.set(key, value) },
    async confirm(options) {
      output.push(options);
      return options.actions[0];
    },
    notify: async (_severity, message) => void output.push(message),
    withProgress: (_title, work) => work(new AbortController().signal, { report: () => {} }),
    pick: async (entries) => listValues(entries)[0],
    loadForPrompt: (load) => load,
    pickMany: async (entries) => listValues(entries),
    input: async ({ value }) => value ?? '1',
    openFile: async () => ({
      ...{ name: 'messages.jsonl', path: undefined, sizeBytes: upload.length },
      async *read() {
        yield upload;
      },
    }),
    saveFile: async () => undefined,
    copyText: async (text) => void output.push(text),
  };
}
