/** Checks the result of an import: Eddy must not open a port that a remaining service publishes. */
import { listHostPorts } from '../listHostPorts.ts';
import { isLoopback } from './addressUses.ts';
import type { ImportResult } from './checkAddresses.ts';
import type { ImportNotes } from './projectFolder.ts';

/** Eddy selects free ports, so a conflict remains only if the replaced service had it too. */
export function checkPortConflicts(
  { content, services, forwarders }: ImportResult,
  notes: ImportNotes,
): void {
  const hostPorts = listHostPorts(content);
  for (const { name, ports, profiles } of services) {
    // A service in a profile is usually an alternative to the replaced one.
    if (forwarders.has(name) || profiles.length > 0) continue;
    const conflict = ports.find(
      ({ published, hostIp = '0.0.0.0' }) => isLoopback(hostIp) && hostPorts.includes(published),
    );
    if (conflict === undefined) continue;
    notes.add((l10n) =>
      l10n.t(
        '{0}: cannot start, because Eddy also uses its port {1}. Change that port in the Compose file or in the cluster file.',
        name,
        conflict.published,
      ),
    );
  }
}
