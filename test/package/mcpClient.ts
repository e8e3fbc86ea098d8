/** Connects the official MCP client to the built `eddy mcp`, over standard input and output. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';

interface McpOptions {
  /** The entry point. By default, it is the bundle. */
  readonly cli?: string;
  readonly args?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  /** If this is set, the client negotiates the version with its standard transport. */
  readonly protocolVersion?: string;
}

export type McpSession = Awaited<ReturnType<typeof connectMcp>>;
type Json = ReturnType<typeof JSON.parse>;

export const cliPath = join(import.meta.dirname, '../../dist/cli.cjs');

/** On a busy machine, the first code scan exceeds its time limit. The result then contains this instruction. */
const unfinishedScan = /The code scan did not finish within \d+ s\. Repeat the call to continue it/;
const scanningTools: readonly string[] = ['describe', 'diagnose'];
const maxScanCalls = 6;

/**
 * With its own transport class, the client starts a second server only to negotiate the protocol version.
 * With a subclass, it negotiates on the session's connection.
 */
class SingleProcessTransport extends StdioClientTransport {}

/** The server's state is in the workspace, so that it never joins the cluster of a real editor. */
export async function connectMcp(folder: string, options: McpOptions = {}) {
  const { cli = cliPath, args = [], env, protocolVersion = '2026-07-28' } = options;
  const client = new Client(
    { name: 'test', version: '1.0.0' },
    protocolVersion.startsWith('2025')
      ? { supportedProtocolVersions: [protocolVersion] }
      : { versionNegotiation: { mode: { pin: protocolVersion } } },
  );
  const { NODE_COMPILE_CACHE = '' } = process.env;
  const Transport = options.protocolVersion === undefined ? SingleProcessTransport : StdioClientTransport;
  await client.connect(
    new Transport({
      command: process.execPath,
      args: [cli, 'mcp', ...args],
      cwd: folder,
      env: { EDDY_STATE_DIR: join(folder, '.state'), NODE_COMPILE_CACHE, ...env },
      stderr: 'ignore',
    }),
  );
  const callForText = async (name: string, input: Record<string, unknown>, expectsError: boolean) => {
    for (let count = 0; count < maxScanCalls; count++) {
      const { content, isError = false } = await client.callTool({ name, arguments: input });
      const text = content.map((block) => (block.type === 'text' ? block.text : '')).join('');
      if (scanningTools.includes(name) && unfinishedScan.test(text)) continue;
      assert.equal(isError, expectsError, `${name}: ${text}`);
      return text;
    }
    throw new Error(`${name}: the code scan did not finish in ${maxScanCalls} calls.`);
  };
  return {
    client,
    /** Returns the parsed result of a call that must succeed. */
    call: async (name: string, input = {}): Promise<Json> =>
      JSON.parse(await callForText(name, input, false)),
    /** Returns the error text of a call that must fail. */
    fail: (name: string, input = {}) => callForText(name, input, true),
    close: () => client.close(),
  };
}
