/**
 * Adds the cluster file's `listeners` and `containers` to the options of a start. Their ports are fixed, so
 * the clusters of test runs, which use free ports, do not get them.
 */
import type { AdditionalListener, ServerOptions } from '../../cluster/server/control.ts';
import { brokerPort } from './brokerPort.ts';
import { containerListenerOptions } from './containerAccess.ts';
import type { LoadedClusterFile } from './loadClusterFile.ts';

export function addFileListeners(
  options: ServerOptions,
  { content, root }: Pick<LoadedClusterFile, 'content' | 'root'>,
): ServerOptions {
  const { ports, advertisedHost: firstHost = '127.0.0.1' } = options;
  const listeners = content.listeners?.map(
    ({ port, advertisedHost = firstHost, advertisedPort = port, sasl }): AdditionalListener => ({
      brokers: ports.map((_, index) => ({
        host: advertisedHost,
        port: brokerPort(advertisedPort, index),
        loopbackPort: brokerPort(port, index),
      })),
      skipsSasl: sasl === false,
    }),
  );
  return { ...options, listeners, containers: containerListenerOptions(content, root, ports.length) };
}
