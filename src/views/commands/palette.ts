/**
 * Decides when the Command Palette lists a command. Unlike `enablement`, this does not affect keybindings or
 * other callers.
 */
import type { CommandEntry, TargetType } from './entry.ts';

// Parts of `when` clauses.
export const state = 'eddy.cluster.state';
const localIsUp = `${state} =~ /^(running|attached)$/`;
export const connected = `(${localIsUp} || eddy.cluster.remote)`;
const hasRegistry = 'eddy.cluster.hasRegistry';
const hasSaved = 'eddy.cluster.hasSaved';
export const kafkaEditor = 'editorLangId == kafka';

/** The condition under which a target can exist. */
const targetConditions: Partial<Record<TargetType, string>> = {
  cluster: connected,
  topic: connected,
  group: connected,
  registry: hasRegistry,
  subject: hasRegistry,
  schema: hasRegistry,
  clusterId: hasSaved,
  savedCluster: hasSaved,
  block: kafkaEditor,
  blockAtCursor: kafkaEditor,
};

/** Returns the `when` clause, or undefined if the command is always listed. */
export function paletteClause({ palette, target, writes }: CommandEntry): string | undefined {
  if (palette === false) return 'false';
  const condition = palette === true ? undefined : (palette ?? (target && targetConditions[target]));
  if (!writes) return condition;
  return `${condition === undefined ? '' : `(${condition}) && `}!eddy.cluster.readOnly`;
}
