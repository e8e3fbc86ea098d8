/** Identifies the broker behind a port that the user has not selected. */
import { ClusterClient } from '../../client/clusterClient.ts';

/** The port can belong to a program that never responds. */
const timeoutMs = 5_000;

export async function isEddyBroker(address: string, brokerId: number): Promise<boolean> {
  const profile = { id: 'terminal', name: '', bootstrapServers: [address] };
  const client = new ClusterClient({ profile, isSingleCommand: true });
  const timer = setTimeout(() => void client.close(), timeoutMs);
  try {
    const control = await client.eddy();
    if (control === undefined) return false;
    // Unlike the metadata, the status is complete during a fault. However, it needs a permission.
    const brokers = await control.request({ type: 'status' }, 'status').then(
      ({ nodes }) => nodes.map(({ nodeId, port }) => ({ id: nodeId, port })),
      async () => (await client.metadata()).brokers,
    );
    return brokers.some(({ id, port }) => id === brokerId && address.endsWith(`:${port}`));
  } catch {
    return false;
  } finally {
    clearTimeout(timer);
    await client.close();
  }
}
