/** Publishes the same messages in each way that Eddy offers, for `publishFrontEnds.test.ts`. */

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { createReadStream, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { errorMessage } from '../../src/base/errors.ts';
import { englishFormatter as l10n } from '../../src/base/formattingLocalizer.ts';
import { cloneTopic } from '../../src/client/admin/cloneTopic.ts';
import { describeCloneResult } from '../../src/client/admin/describeClone.ts';
import { planClone } from '../../src/client/admin/planClone.ts';
import type { ClusterClient } from '../../src/client/clusterClient.ts';
import { sampleTopic } from '../../src/client/formats/loadTopicShape.ts';
import { followTopic } from '../../src/client/produce/send/sendSettings.ts';
import { fetchTopicLimits } from '../../src/client/produce/stages/topicLimits.ts';
import type { RegistryClient } from '../../src/client/schemas/registryClient.ts';
import { planProducerText } from '../../src/formats/kafkaFile/producerText.ts';
import type { StoredRecord } from '../../src/formats/messages/message.ts';
import { seedCluster } from '../../src/services/project/seedCluster.ts';
import type { Draft } from '../../src/views/dashboard/dashboardProtocol.ts';
import { createSendBackDialogs } from '../../src/views/dashboard/messages/dialogs/sendBackDialogs.ts';
import { sendBack } from '../../src/views/dashboard/messages/sendBack.ts';
import { type FileDialogTarget, publishFile } from '../../src/views/dashboard/publish/publishFile.ts';
import { PublishHistory } from '../../src/views/dashboard/publish/publishHistory.ts';
import { publish } from '../../src/views/dashboard/publish/publishing.ts';
import { publishText } from '../../src/views/dashboard/publish/publishText.ts';
import { ScriptedHost } from '../unit/views/dashboard/host/scriptedHost.ts';
import { cliPath, type McpSession } from './mcpClient.ts';

export interface InputMessage {
  readonly key?: string;
  readonly value: string | null;
  readonly headers?: Readonly<Record<string, string>>;
  readonly timestamp?: number;
}

export interface WayInput {
  readonly folder: string;
  readonly mcp: McpSession;
  readonly client: ClusterClient;
  readonly registry?: RegistryClient | undefined;
  readonly topic: string;
  readonly configs: Readonly<Record<string, string>>;
  readonly messages: readonly InputMessage[];
  readonly isRejected: boolean;
}

interface PublishWay {
  /** Returns all output. */
  publish(input: WayInput): Promise<string>;
  /** Returns the text that identifies an invalid message, whose number starts at 1. */
  formatLine?(line: number): string;
}

export type WayName =
  | 'commandLine'
  | 'kafkaFile'
  | 'packageSeed'
  | 'mcp'
  | 'mcpRun'
  | 'form'
  | 'fileDialog'
  | 'openFile'
  | 'sendBack'
  | 'clone';

export const publishWays: Readonly<Record<WayName, PublishWay>> = {
  commandLine: {
    publish: (input) => runEddy(input, 'publish', input.topic, writeRows(input)),
    formatLine: (line) => `rows.jsonl:${line}:`,
  },
  kafkaFile: {
    publish: (input) => runEddy(input, 'run', writeKafkaFile(input)),
    formatLine: (line) => `rows.jsonl:${line}:`,
  },
  packageSeed: { publish: publishSeed, formatLine: (line) => `rows.jsonl:${line}:` },
  mcp: {
    async publish({ mcp, topic, messages, isRejected }) {
      const call = isRejected ? mcp.fail : mcp.call;
      return JSON.stringify(await call('publish', { topic, messages }));
    },
    formatLine: (line) => `messages[${line - 1}]:`,
  },
  mcpRun: {
    publish: async (input) => JSON.stringify(await input.mcp.call('run', { path: writeKafkaFile(input) })),
    formatLine: (line) => `rows.jsonl:${line}:`,
  },
  form: { publish: publishWithForm },
  fileDialog: { publish: publishWithDialog, formatLine: (line) => `rows.jsonl, line ${line}:` },
  openFile: { publish: publishOpenFile, formatLine: (line) => `Untitled-1, line ${line}:` },
  sendBack: { publish: publishWithSendBack, formatLine: (line) => `partition 0, offset ${line - 1}:` },
  clone: { publish: publishWithClone },
};

export async function readStored(client: ClusterClient, topic: string): Promise<readonly StoredRecord[]> {
  // Another process can have created the topic since the client has cached its metadata.
  await client.metadata();
  const records = await sampleTopic(client, topic, { readTimeoutMs: 30_000 });
  return records.toSorted((left, right) => left.offset - right.offset);
}

export function runEddy({ client, folder }: WayInput, ...args: readonly string[]): Promise<string> {
  const command = [cliPath, ...args, '--bootstrap-servers', client.profile.bootstrapServers.join()];
  return new Promise((resolve) => {
    execFile(process.execPath, command, { cwd: folder }, (_error, stdout, stderr) =>
      resolve(stdout + stderr),
    );
  });
}

function toJsonLines({ messages }: WayInput): string {
  return messages.map((message) => JSON.stringify(message)).join('\n');
}

/** Returns the name of the file. */
function writeRows(input: WayInput): string {
  writeFileSync(join(input.folder, 'rows.jsonl'), toJsonLines(input));
  return 'rows.jsonl';
}

/** Returns the name of the file. */
export function writeKafkaFile(input: WayInput): string {
  const [first] = input.messages;
  assert.ok(first);
  const lines = ['PRODUCER', `topic: ${input.topic}`, `-- @messages: ${writeRows(input)}`];
  if (first.key !== undefined) lines.push('key: {{row.key}}');
  if (first.timestamp !== undefined) lines.push(`-- @timestamp: ${first.timestamp}`);
  for (const header of Object.entries(first.headers ?? {}))
    lines.push(`-- @header: ${JSON.stringify(header)}`);
  lines.push(first.value === null ? '-- @tombstone' : '{{row.value}}');
  writeFileSync(join(input.folder, 'rows.kafka'), lines.join('\n'));
  return 'rows.kafka';
}

/** The npm package publishes only the seed files of a cluster file. */
function publishSeed(input: WayInput): Promise<string> {
  const root = input.folder;
  const file = { root, path: join(root, '.eddy/cluster.json'), content: { seed: [writeKafkaFile(input)] } };
  return seedCluster(file, { service: input.client }).then(String, errorMessage);
}

/** The form holds one message, so it is submitted once for each. Returns the last result. */
async function publishWithForm({ client, topic, messages }: WayInput): Promise<string> {
  let output = '';
  for (const message of messages) {
    const draft = toDraft(topic, message);
    const planned = planProducerText(draft, undefined);
    assert.ok('plan' in planned);
    const outcome = await publish(client, {
      id: topic,
      draft,
      plan: planned.plan,
      settings: followTopic(client),
      limits: fetchTopicLimits(client, topic),
      l10n,
      functions: undefined,
      partitions: 1,
      signal: new AbortController().signal,
      now: Date.now,
      seed: () => 1,
      problemText: ({ code }) => code,
      onProgress: () => {},
    });
    output = JSON.stringify(outcome);
  }
  return output;
}

export function toDraft(topic: string, { key = '', value, headers = {}, timestamp }: InputMessage): Draft {
  return {
    topic,
    key,
    value: value ?? '',
    tombstone: value === null,
    headers: Object.entries(headers).map(([name, text]) => ({ key: name, value: text })),
    timestamp: String(timestamp ?? ''),
    partition: null,
    copies: 1,
    keyFormat: '',
    valueFormat: '',
    acks: '',
    every: '',
    stopAfter: null,
  };
}

async function publishWithDialog(input: WayInput): Promise<string> {
  const host = new ScriptedHost('Publish', 'Publish Anyway');
  const name = writeRows(input);
  const path = join(input.folder, name);
  host.openFile = async () => ({
    name,
    path,
    sizeBytes: statSync(path).size,
    read: () => createReadStream(path),
  });
  await publishFile(toFileTarget(host, input));
  return formatDialogs(host);
}

async function publishOpenFile(input: WayInput): Promise<string> {
  const host = new ScriptedHost('Messages with their own keys and headers', 'Publish', 'Publish Anyway');
  await publishText(host, {
    name: 'Untitled-1',
    texts: [toJsonLines(input)],
    last: undefined,
    chooseTarget: async () => toFileTarget(host, input),
    saveChoices: async () => {},
  });
  return formatDialogs(host);
}

function toFileTarget(host: ScriptedHost, { client, registry, topic, folder }: WayInput): FileDialogTarget {
  return {
    host,
    topic,
    service: client,
    registry,
    project: { folders: () => [folder] },
    publishHistory: new PublishHistory(),
    findPayloads: async () => undefined,
  };
}

function formatDialogs({ confirmations, messages }: ScriptedHost): string {
  return JSON.stringify([confirmations, messages]);
}

async function publishWithSendBack(input: WayInput): Promise<string> {
  const host = new ScriptedHost(input.topic, 'Send Back');
  const records = await readStored(input.client, await createSourceTopic(input));
  const selection = { records, isPartial: false, createSentCheck: () => () => undefined, mark: () => {} };
  await sendBack(
    selection,
    input.client,
    createSendBackDialogs(host, () => true),
  );
  return formatDialogs(host);
}

/** The copy gets the configs of the test case, like the topics of the other ways. */
async function publishWithClone(input: WayInput): Promise<string> {
  const { client: service, topic, configs } = input;
  const source = { service, registry: undefined, topic: await createSourceTopic(input) };
  const options = { source, target: { ...source, topic }, l10n };
  const plan = await planClone(options);
  const result = await cloneTopic({ ...plan, newTopic: { ...plan.newTopic, configs } }, options);
  return describeCloneResult(result, topic, l10n).text;
}

/** Stores the messages in a topic that accepts all of them, and returns its name. */
async function createSourceTopic({ client, topic, messages }: WayInput): Promise<string> {
  const name = `source-${topic}`;
  const configs = { 'max.message.bytes': '5000000', 'retention.ms': '-1' };
  await client.createTopic({ name, partitions: 1, replicationFactor: 1, configs });
  await client.produce(
    messages.map(({ key, value, headers = {}, timestamp }) => ({
      topic: name,
      key: key === undefined ? undefined : Buffer.from(key),
      value: value === null ? null : Buffer.from(value),
      headers: Object.entries(headers).map(([header, text]) => ({ key: header, value: Buffer.from(text) })),
      timestamp,
    })),
  );
  return name;
}
