/** Publishes an input through each front end of a build, as a user who accepts every default. */
import { execFile } from 'node:child_process';
import { on } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type {
  BrowserUpdate,
  CallResult,
  HostCall,
} from '../../../src/views/dashboard/host/browserProtocol.ts';
import { connectPage } from '../../integration/cli/ui/testServer.ts';
import type { Build } from './build.ts';
import { createInput, createMessages, type Input, type InputPlan } from './inputs.ts';
import type { FrontEnd } from './situations.ts';

export interface Outcome {
  readonly isSuccess: boolean;
  /** The errors and warnings. */
  readonly output: string;
}

const timeoutMs = 60_000;

export const frontEnds: Record<FrontEnd, (build: Build, topic: string, plan: InputPlan) => Promise<Outcome>> =
  {
    file(build, topic, plan) {
      const { fileName, bytes, options } = createInput(plan);
      writeFileSync(join(build.folder, fileName), bytes);
      return runEddy(build, ['publish', topic, fileName, ...options]);
    },
    pipe(build, topic, plan) {
      const { bytes, options } = createInput(plan);
      return runEddy(build, ['publish', topic, ...options], bytes);
    },
    dashboard: (build, topic, plan) => publishInDashboard(build, topic, createInput(plan)),
    async mcp({ mcp }, topic, plan) {
      const call = { name: 'publish', arguments: { topic, messages: createMessages(plan) } };
      const { content, isError } = await mcp.client.callTool(call);
      const output = content.map((block) => (block.type === 'text' ? block.text : '')).join('');
      return {
        isSuccess: !isError,
        output: isError ? output : (JSON.parse(output).warnings ?? []).join('\n'),
      };
    },
    block(build, topic, plan) {
      writeFileSync(join(build.folder, 'input.kafka'), toBlocks(topic, plan));
      return runEddy(build, ['run', 'input.kafka']);
    },
    dataFile(build, topic, plan) {
      const { fileName, bytes } = createInput(plan);
      writeFileSync(join(build.folder, fileName), bytes);
      writeFileSync(
        join(build.folder, 'input.kafka'),
        `PRODUCER\ntopic: ${topic}\n-- @messages: ${fileName}\n`,
      );
      return runEddy(build, ['run', 'input.kafka']);
    },
    seed(build, topic, plan) {
      writeFileSync(join(build.folder, 'input.kafka'), toBlocks(topic, plan));
      return runEddy(build, ['apply', '--file', 'seeded.json', '--seed', '--yes']);
    },
  };

function runEddy(build: Build, args: readonly string[], stdin?: Buffer): Promise<Outcome> {
  const options = { cwd: build.folder, env: build.env, timeout: timeoutMs };
  return new Promise((resolve) => {
    const command = [build.cli, ...args, ...build.clusterOptions];
    const child = execFile(process.execPath, command, options, (error, stdout, stderr) => {
      // `run` reports a failed block on standard output.
      resolve({ isSuccess: error === null, output: error === null ? stderr : stderr + stdout });
    });
    // A command that stops does not read the rest of its input.
    child.stdin?.on('error', () => {}).end(stdin);
  });
}

function toBlocks(topic: string, plan: InputPlan): string {
  const blocks = createMessages(plan).map(({ key, value, headers = {} }) => {
    const lines = ['PRODUCER', `topic: ${topic}`];
    if (key !== undefined) lines.push(`key: ${key}`);
    for (const [name, text] of Object.entries(headers)) lines.push(`headers: ${name}=${text}`);
    return [...lines, value ?? '-- @tombstone'].join('\n');
  });
  return blocks.join('\n\n###\n\n');
}

/** Takes the role of the page. The result is the final notice, or a prompt that has no default. */
async function publishInDashboard(build: Build, topic: string, input: Input): Promise<Outcome> {
  const { socket, send } = await connectPage(build.dashboardLink);
  const messages = on(socket, 'message', { signal: AbortSignal.timeout(timeoutMs) });
  send({ type: 'hello' });
  send({ type: 'ready', view: 'publish' });
  send({ type: 'publishFile', topic });
  try {
    for await (const [data] of messages) {
      const update: BrowserUpdate = JSON.parse(String(data));
      if (update.type !== 'startCall') continue;
      const { id, call } = update;
      if (call.kind === 'notice' && (call.hasProgress || call.severity === 'warning')) continue;
      if (call.kind === 'notice') return { isSuccess: call.severity === 'status', output: call.message };
      const result = respond(call, topic, input);
      if (result === undefined)
        return { isSuccess: false, output: `Prompts: ${'title' in call && call.title}` };
      send({ type: 'callResult', id, result });
    }
    throw new Error('The dashboard reported no result.');
  } finally {
    socket.close();
  }
}

function respond(call: HostCall, topic: string, { fileName, bytes }: Input): CallResult | undefined {
  if (call.kind === 'openFile') return { text: fileName, sizeBytes: bytes.length };
  if (call.kind === 'readFile') return { text: bytes.toString('base64', call.from, call.to) };
  // The dashboard prompts for a topic that it has not listed yet.
  const topicIndex = call.kind === 'pick' ? call.rows.findIndex(({ label }) => label === topic) : -1;
  if (topicIndex >= 0) return { indexes: [topicIndex] };
  if (call.kind !== 'confirm') return undefined;
  return { indexes: [call.actions.findIndex((action) => /^Publish(?: Anyway)?$/.test(action))] };
}
