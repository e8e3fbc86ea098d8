/** Prompts for one of the message types of a Protobuf schema. */
import type { HostDialogs } from './dashboardHost.ts';

export function pickMessageType(host: HostDialogs, types: readonly string[]): Promise<string | undefined> {
  const items = types.map((type) => ({ label: type, value: type }));
  return host.pick(items, { placeholder: host.l10n.t('Select a message type') });
}
