/** Opens a schema's file, or its registered version if it has no file. */
import type { SchemaInfo } from '../../../formats/messages/decoded.ts';
import type { DashboardHost } from './dashboardHost.ts';
import { requireMember } from './requireMember.ts';

export async function openSchema(
  host: DashboardHost,
  { file, id, subject, version }: Partial<SchemaInfo>,
): Promise<void> {
  if (file !== undefined) return await requireMember(host, 'code').code.openPath(file);
  const target = subject && version ? { subject, version } : { id };
  await requireMember(host, 'runCommand').runCommand('eddy.schemas.open', target);
}
