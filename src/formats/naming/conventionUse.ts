/** Decides whether the tree and the Publish form report violations in a project without naming settings. */
import { defaultConvention } from './convention.ts';
import { NameLinter, type UsedName } from './nameLinter.ts';

/** The form repeats the check after each keystroke, so a large cluster is sampled. */
const maxSampledTopics = 200;

const resultsByTopics = new WeakMap<readonly string[], boolean>();

/** Returns whether the names follow the default convention, or undefined if it applies to none of them. */
export function detectConventionUse(names: readonly UsedName[]): boolean | undefined {
  const linter = new NameLinter({
    conventionFor: () => defaultConvention,
    baseline: new Set(),
    service: undefined,
    hasTeamConfig: false,
  });
  for (const name of names) linter.add(name);
  return linter.conventionUse;
}

/** Decides for a project whose files contain no names. Without topics, it starts with the convention. */
export function clusterUsesConvention(topics: readonly string[]): boolean {
  const cached = resultsByTopics.get(topics);
  if (cached !== undefined) return cached;
  const step = Math.ceil(topics.length / maxSampledTopics);
  const sample = topics.filter((_, index) => index % step === 0);
  const result = detectConventionUse(sample.map((name) => ({ name, path: '', mention: false }))) ?? true;
  resultsByTopics.set(topics, result);
  return result;
}
