/** The static configs that differ between nodes: the ID, the listeners and the log directory. */
import type { Endpoint } from '../controller/metadataImage.ts';

export function nodeConfigs(
  nodeId: number,
  { host, port }: Endpoint,
  logDir: string,
): Readonly<Record<string, string>> {
  const listener = `PLAINTEXT://${host}:${port}`;
  return {
    'node.id': String(nodeId),
    'broker.id': String(nodeId),
    'process.roles': 'broker,controller',
    listeners: listener,
    'advertised.listeners': listener,
    'log.dirs': logDir,
  };
}
