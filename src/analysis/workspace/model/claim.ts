/** Converts an item that a view shows to the denials that remove it. */
import type { WorkspaceDenial } from './denial.ts';
import type { WorkspaceModel } from './workspaceModel.ts';

/** A result of the analysis. Unlike a denial, it identifies a service by its name. */
export type Claim =
  | { readonly kind: 'topic'; readonly topic: string }
  | { readonly kind: 'service'; readonly service: string }
  | {
      readonly kind: 'arrow';
      readonly service: string;
      readonly role: 'writes' | 'reads' | 'unknown';
      readonly topic: string;
    };

/** Returns no denial if the model does not contain the topic or service. */
export function toDenials(claim: Claim, model: WorkspaceModel): readonly WorkspaceDenial[] {
  if (claim.kind === 'topic') {
    const uses = [...model.references, ...model.declaredTopics].filter(({ name }) => name === claim.topic);
    return [...new Set(uses.map(({ root }) => root))].map((root) => ({ ...claim, root }));
  }
  const location = findFolder(claim.service, model);
  if (location === undefined) return [];
  if (claim.kind === 'service') return [{ ...claim, ...location }];
  const roles = claim.role === 'unknown' ? (['writes', 'reads'] as const) : [claim.role];
  return roles.map((role) => ({ ...claim, ...location, role }));
}

export function toClaim(denial: WorkspaceDenial): Claim {
  return denial.kind === 'topic' ? denial : { ...denial, service: denial.service ?? denial.folder };
}

/** A library can have references without being one of the model's services. */
function findFolder(name: string, model: WorkspaceModel): { root: string; folder: string } | undefined {
  const service = model.services.find((candidate) => candidate.name === name);
  if (service !== undefined) return { root: service.root, folder: service.folder };
  const use = model.references.find((reference) => reference.service === name);
  return use && { root: use.root, folder: use.serviceFolder };
}
