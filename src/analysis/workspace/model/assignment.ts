/** The user's choice of the service to which a group or client belongs. It overrides the analysis. */

import type { Localizer } from '../../../base/localizer.ts';
import { type ServicesFile, servicesFilePath } from './servicesFile.ts';

const maxListedProblems = 3;

export interface AssignmentTarget {
  readonly kind: 'group' | 'client';
  readonly id: string;
  /** Limits the target to one topic, because several services can share an ID. */
  readonly topic?: string | undefined;
}

export interface Assignment extends AssignmentTarget {
  /** The name of the service. */
  readonly service: string;
}

export interface AssignableService {
  readonly name: string;
  /** The absolute path of the scanned folder. */
  readonly root: string;
  /** The path relative to `root`. */
  readonly folder: string;
}

/** An invalid part of the file in `root`, or an entry whose folder does not exist. */
export type AssignmentProblem = { readonly root: string } & (
  | { readonly message: string }
  | { readonly id: string; readonly folder: string }
);

export interface AssignmentModel {
  readonly services: readonly AssignableService[];
  /** `root` is the scanned folder whose file contains the assignment. */
  readonly assignments: readonly (Assignment & { readonly root: string })[];
  readonly assignmentProblems: readonly AssignmentProblem[];
}

export function linkAssignments(
  files: readonly (ServicesFile & { readonly root: string })[],
  services: readonly AssignableService[],
): Omit<AssignmentModel, 'services'> {
  const assignments: AssignmentModel['assignments'][number][] = [];
  const assignmentProblems: AssignmentProblem[] = [];
  for (const { root, entries, denials, problems } of files) {
    assignmentProblems.push(...problems.map((message) => ({ root, message })));
    for (const { folder, ...target } of entries) {
      if (denials.some((denial) => denial.kind === 'service' && denial.folder === folder)) continue;
      const service = services.find((candidate) => candidate.root === root && candidate.folder === folder);
      if (service === undefined) assignmentProblems.push({ root, id: target.id, folder });
      else assignments.push({ ...target, root, service: service.name });
    }
  }
  return { assignments, assignmentProblems };
}

export function findAssignment<Item extends AssignmentTarget>(
  assignments: readonly Item[],
  { kind, id, topic }: AssignmentTarget,
): Item | undefined {
  return assignments.find((item) => item.kind === kind && item.id === id && (item.topic ?? topic) === topic);
}

export function describeAssignmentProblems(
  { assignmentProblems }: AssignmentModel,
  l10n: Localizer,
): readonly string[] {
  return assignmentProblems.slice(0, maxListedProblems).map((problem) => {
    const file = `${problem.root.split(/[\\/]/).at(-1)}/${servicesFilePath}`;
    if ('message' in problem) return `${file}:${problem.message}`;
    return l10n.t(
      '{0} assigns {1} to the folder "{2}", which does not exist. Change or remove the entry.',
      file,
      problem.id,
      problem.folder,
    );
  });
}
