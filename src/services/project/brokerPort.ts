/** Selects one broker's port from the ports of a listener in the cluster file. */
import type { BrokerPorts } from './clusterFile.ts';

/**
 * The brokers beyond the end of a list use the ports that follow its last one, because the user can start
 * more brokers than the file declares.
 * @param index 0 for the first broker
 */
export function brokerPort(ports: BrokerPorts, index: number): number {
  const list = [ports].flat();
  const listIndex = Math.min(index, list.length - 1);
  return (list[listIndex] ?? 0) + index - listIndex;
}
