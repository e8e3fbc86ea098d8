/** Tests which variables new terminals get while the local cluster starts, runs and stops. */
import assert from 'node:assert/strict';
import { provideTerminalVariables } from '../../../../src/editor/project/terminalVariables.ts';
import type { ClusterFile } from '../../../../src/services/project/clusterFile.ts';

const profile = { bootstrapServers: ['127.0.0.1:9092', '127.0.0.1:9093'] };

/** @returns the assignments during a start, a further status change and a stop */
function run(content: ClusterFile): readonly string[] {
  const calls: string[] = [];
  const variables = new Map([['PATH', ':bin']]);
  const collection = {
    persistent: true,
    delete: (name: string) => variables.delete(name),
    replace: (name: string, value: string) => variables.set(name, value) && calls.push(`${name}=${value}`),
  };
  let notify = (): void => {};
  const local = {
    projectFile: { content },
    connection: undefined as object | undefined,
    onDidChangeStatus: (listener: () => void) => {
      notify = listener;
    },
  };
  provideTerminalVariables(local as never, collection as never);
  for (const connection of [{ service: { profile } }, { service: { profile } }, undefined]) {
    local.connection = connection;
    notify();
    assert.equal(collection.persistent, variables.size === 1, 'addresses are never persisted');
  }
  assert.deepEqual([...variables.keys()], ['PATH']);
  return calls;
}

describe('provideTerminalVariables', () => {
  it('sets the addresses once, and clears them when the cluster stops', () => {
    const servers = ['EDDY', 'KAFKA', 'SPRING_KAFKA'].map(
      (prefix) => `${prefix}_BOOTSTRAP_SERVERS=127.0.0.1:9092,127.0.0.1:9093`,
    );
    assert.deepEqual(run({ terminalVariables: true }), servers);
  });

  it('sets nothing unless the file has terminalVariables', () => {
    assert.deepEqual(run({}), []);
  });
});
