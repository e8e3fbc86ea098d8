/** Implements `eddy lint --suggest-convention`: prints the proposal, or puts it into the configuration. */

import { TopicOrigins } from '../../analysis/workspace/model/topicOrigins.ts';
import { defaultConvention } from '../../formats/naming/convention.ts';
import { setConvention } from '../../formats/naming/setConvention.ts';
import {
  type ConventionSuggestion,
  minCoveredNames,
  suggestConvention,
} from '../../formats/naming/suggestConvention.ts';
import { teamConfigPath } from '../../formats/naming/teamConfig.ts';
import type { LintTarget } from './baselines.ts';
import { NamingConfigError, parseConfig } from './namingConfig.ts';

/** The maximum number of names in each list of examples. */
const maxListedNames = 5;

/** Returns the proposal for the names of all targets, as text or JSON. */
export function formatProposal(targets: readonly LintTarget[], isJson: boolean): string {
  const suggestion = suggestForTargets(targets);
  const { names, proposal } = suggestion;
  const covered = new Set(proposal?.covered);
  const uncovered = names.filter((name) => !covered.has(name));
  if (isJson) {
    const result = {
      convention: proposal?.keys ?? null,
      covered: covered.size,
      total: names.length,
      uncovered,
    };
    return `${JSON.stringify(result, undefined, 2)}\n`;
  }
  const lines = [summarize(suggestion)];
  if (proposal === undefined) {
    lines.push(
      `Write a template in ${teamConfigPath}, or keep the current one. Then run "eddy lint --write-baseline".`,
    );
  } else {
    lines.push(`  covered: ${listExamples(proposal.covered)}`);
    if (uncovered.length > 0) lines.push(`  not covered: ${listExamples(uncovered)}`);
    lines.push(
      '',
      JSON.stringify(proposal.keys, undefined, 2),
      '',
      `To save this in ${teamConfigPath} and accept the other existing names, add --write-baseline.`,
    );
  }
  return `${lines.join('\n')}\n`;
}

/** Returns the targets with the proposal in their configuration. Nothing is written. */
export function withProposal(
  targets: readonly LintTarget[],
  writeNote: (text: string) => void,
): readonly LintTarget[] {
  const suggestion = suggestForTargets(targets);
  const loaded = targets[0]?.config;
  if (suggestion.proposal === undefined || loaded === undefined) {
    throw new NamingConfigError(
      `${summarize(suggestion)} Nothing was written. To keep the current convention, use only --write-baseline.`,
    );
  }
  const config = parseConfig(loaded.file, setConvention(loaded.text, suggestion.proposal.keys));
  writeNote(summarize(suggestion));
  return targets.map((target) => ({ ...target, config }));
}

function suggestForTargets(targets: readonly LintTarget[]): ConventionSuggestion {
  if (new Set(targets.map(({ config }) => config)).size > 1)
    throw new NamingConfigError(
      '--suggest-convention: the paths have different configurations. Pass one project.',
    );
  const config = targets[0]?.config?.config;
  const origins = new TopicOrigins(targets.map(({ result }) => result));
  const occurrences = targets
    .flatMap(({ result }) => result.files)
    .flatMap(({ path, names }) => names.map(({ name, mention }) => ({ name, mention, path })));
  return suggestConvention(occurrences, config?.convention ?? defaultConvention, (name) => ({
    service: config?.service,
    origin: origins.getOrigin(name),
  }));
}

function summarize({ names, proposal }: ConventionSuggestion): string {
  if (proposal !== undefined)
    return `${proposal.covered.length} of ${names.length} topic names follow ${proposal.style ?? proposal.keys.template}.`;
  if (names.length < minCoveredNames)
    return `No common convention: a proposal needs ${minCoveredNames} topic names outside of tests and documentation, and Eddy found ${names.length}.`;
  return `No common convention: Eddy found no template that most of the ${names.length} topic names follow.`;
}

function listExamples(names: readonly string[]): string {
  const moreLabel = names.length > maxListedNames ? `, and ${names.length - maxListedNames} more` : '';
  return names.slice(0, maxListedNames).join(', ') + moreLabel;
}
