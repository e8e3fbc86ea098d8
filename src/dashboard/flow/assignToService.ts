/** The dialog of Assign to Service. It writes `.eddy/services.json`, which the next scan reads. */

import { existsSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { decodeText } from '../../base/decodeText.ts';
import { errorMessage } from '../../base/errors.ts';
import { withAssignment } from '../../project/withAssignment.ts';
import {
  type AssignableService,
  type AssignmentModel,
  type AssignmentTarget,
  assignmentsPath,
  findAssignment,
} from '../../workspace/model/assignment.ts';
import { parseAssignmentFile } from '../../workspace/model/assignmentFile.ts';
import type { HostDialogs, PickItem } from '../host/dashboardHost.ts';

/** Prompts for one of the targets if there are several, and then for its service. */
export async function assignToService(
  host: HostDialogs,
  model: AssignmentModel,
  targets: readonly AssignmentTarget[],
): Promise<void> {
  const { l10n } = host;
  if (model.services.length === 0) {
    void host.notify(
      'info',
      l10n.t('No services were found yet. Open the folder of your project, and wait for its scan.'),
    );
    return;
  }
  const target = await pickTarget(host, targets);
  if (target === undefined) return;
  const current = findAssignment(model.assignments, target);
  const service = await pickService(host, model.services, current ?? target, current?.service);
  if (service === undefined) return;
  try {
    if (service !== null) await saveAssignment(service.root, current ?? target, service.folder);
    if (current !== undefined && current.root !== service?.root)
      await saveAssignment(current.root, current, undefined);
    void host.notify('info', l10n.t('Updated {0}. Commit it to share it with your team.', assignmentsPath));
  } catch (error) {
    void host.notify(
      'error',
      l10n.t('The assignment was not saved. Fix this problem first: {0}', errorMessage(error)),
    );
  }
}

async function pickTarget(
  host: HostDialogs,
  targets: readonly AssignmentTarget[],
): Promise<AssignmentTarget | undefined> {
  if (targets.length <= 1) return targets[0];
  const items = targets.map((value) => ({ label: describeTarget(host, value), value }));
  return await host.pick(items, { title: host.l10n.t('Select a group or client') });
}

/** Returns null if the user removes the assignment. */
function pickService(
  host: HostDialogs,
  services: readonly AssignableService[],
  target: AssignmentTarget,
  current: string | undefined,
): Promise<AssignableService | null | undefined> {
  const { l10n } = host;
  const items = services.map(
    (service): PickItem<AssignableService | null> => ({
      label: service.name,
      description: service.folder === service.name ? '' : service.folder,
      icon: service.name === current ? 'check' : 'blank',
      isSelected: service.name === current,
      value: service,
    }),
  );
  if (current !== undefined)
    items.push({ label: l10n.t('Remove the assignment'), icon: 'close', value: null });
  return host.pick(items, {
    title: describeTarget(host, target),
    placeholder: l10n.t('Select the service that it belongs to'),
    matchOnDescription: true,
  });
}

function describeTarget({ l10n }: HostDialogs, { kind, id, topic }: AssignmentTarget): string {
  const label = kind === 'group' ? l10n.t('Group {0}', id) : l10n.t('Client {0}', id || '""');
  return topic === undefined ? label : `${label} → ${topic}`;
}

/** Leaves an invalid file unchanged. */
async function saveAssignment(
  root: string,
  target: AssignmentTarget,
  folder: string | undefined,
): Promise<void> {
  const file = join(root, assignmentsPath);
  const exists = existsSync(file);
  const bytes = exists ? await readFile(file) : Buffer.alloc(0);
  const text = decodeText(bytes)?.text ?? bytes.toString();
  const { entries, problems } = parseAssignmentFile(text);
  if (problems.length > 0) throw new Error(`${assignmentsPath}:${problems[0]}`);
  await mkdir(dirname(file), { recursive: true });
  // `wx` does not follow a broken link out of the project.
  await writeFile(file, withAssignment(text, findAssignment(entries, target) ?? target, folder), {
    flag: exists ? 'w' : 'wx',
  });
}
