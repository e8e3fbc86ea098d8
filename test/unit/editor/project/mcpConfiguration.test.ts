/** The offer of the MCP configuration. `test/e2e/mcp.test.ts` starts a server with the copied text. */
import assert from 'node:assert/strict';
import { env, resetUser, stub, user, workspace } from '../fakeVscode.ts';

const { copyMcpConfiguration, offerMcpConfiguration } = await import(
  '../../../../src/editor/project/mcpConfiguration.ts'
);

/** Reports one status change for each connection, and returns the number of notifications. */
function countOffers(uriScheme: string, connections: readonly (object | undefined)[]): number {
  resetUser();
  Object.assign(env, { uriScheme });
  const values = new Map<string, unknown>();
  const globalState = { get: values.get.bind(values), update: values.set.bind(values) };
  for (const connection of connections) {
    const local = { connection, onDidChangeStatus: (listener: () => void) => listener() };
    offerMcpConfiguration(local as never, globalState as never);
  }
  return user.messages.length;
}

describe('the MCP configuration', () => {
  beforeEach(() => {
    Object.assign(workspace, {
      isTrusted: true,
      workspaceFolders: [{ uri: { scheme: 'file', fsPath: '/shop' } }],
    });
  });
  afterEach(() => {
    Object.assign(workspace, { isTrusted: stub, workspaceFolders: undefined });
    Object.assign(env, { uriScheme: stub });
  });

  it('is offered once, for a running cluster, in an editor that ignores the registration', () => {
    assert.equal(countOffers('cursor', [undefined]), 0);
    assert.equal(countOffers('cursor', [undefined, {}, {}]), 1);
    assert.equal(countOffers('vscode', [{}]), 0);
  });

  it('requires a trusted folder', async () => {
    Object.assign(workspace, { isTrusted: false });
    assert.equal(countOffers('kiro', [{}]), 0);
    await assert.rejects(copyMcpConfiguration(stub), /Open a folder and trust it/);
  });
});
