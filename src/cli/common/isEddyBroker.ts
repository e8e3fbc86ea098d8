/** Identifies the broker behind a port that the user has not selected. */
import { ClusterClient } from '../../client/clusterClient.ts';

/** The port can belong to a program that never responds. */
const timeoutMs = 5_000;

export async function isEddyBroker(address: string, brokerId: number): Promise<boolean> {
  const profile = { id: 'terminal', name: '', bootstrapServers: [address] };
  const client = new ClusterClient({ profile, isSingleCommand: true });
  const timer = setTimeout(() => void client.close(), timeoutMs);
  try {
    const { brokers } = await client.metadata();
    const hasId = brokers.some(({ id, port }) => id === brokerId && address.endsWith(`:${port}`));
    return hasId && (await client.eddy()) !== undefined;
  } catch {
    return false;
  } finally {
    clearTimeout(timer);
    await client.close();
  }
}
