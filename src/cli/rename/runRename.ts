/** Plans a rename in a folder that the linter has checked, and prints or applies the plan. */
import { describeSkippedCheckouts } from '../../analysis/workspace/files/describeSkippedCheckouts.ts';
import { findWorkTree } from '../../analysis/workspace/files/ignoreRules.ts';
import { describeScanGap, listUnanalyzedPaths } from '../../analysis/workspace/model/scanGap.ts';
import { UsageError } from '../../base/errors.ts';
import { findSimilarName } from '../../base/text/findSimilarName.ts';
import { containsService } from '../../formats/naming/serviceNames.ts';
import { findCollidingName, findPlaceholder } from '../../formats/naming/validity.ts';
import type { CheckedFolder } from '../../services/lint/command.ts';
import { formatRenameCommand } from '../../services/rename/describeRename.ts';
import { isComplete } from '../../services/rename/planRename.ts';
import { prepareRename } from '../../services/rename/prepareRename.ts';
import type { RenamePlan, Renames } from '../../services/rename/renamePlan.ts';
import { type SuspectedTypo, suggestRenames } from '../../services/rename/suggestRenames.ts';
import { writeEdits } from '../../services/rename/writeEdits.ts';
import { formatDiff, formatNotes, formatRemainingPlaces, formatRenames } from './formatPlan.ts';
import type { RenameArguments } from './renameArguments.ts';

interface RenameOutput {
  readonly isTerminal: boolean;
  readonly write: (text: string) => Promise<void>;
  readonly note: (text: string) => void;
}

const stopSignals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** Returns the exit code: 0 if nothing remains, and otherwise 1. */
export async function runRename(
  request: RenameArguments,
  { root, result, names, guessedService }: CheckedFolder,
  { write, note, isTerminal }: RenameOutput,
): Promise<number> {
  const workTree = await findWorkTree(root);
  if (workTree !== undefined && workTree !== root) {
    note(
      `only the current folder is searched. To include the whole repository, run the command in ${workTree}.`,
    );
  }
  for (const text of await describeSkippedCheckouts(root, result.fileCount)) note(text);
  const noteGap = (paths: readonly string[]): void => {
    const gap = describeScanGap(paths);
    if (gap !== undefined) note(gap);
  };
  // Only the linter selects and suggests names, so the search of all text cannot close its gaps.
  const unanalyzed = request.newName === undefined ? listUnanalyzedPaths(result.skipped) : [];
  noteGap(unanalyzed);
  const occurrences = names.map(({ location, verdict, findings }) => ({ ...location, verdict, findings }));
  const topics = [...new Set(occurrences.filter(({ mention }) => !mention).map(({ name }) => name))];
  const { renames, unresolved, typos, renamedTypos } = selectRenames(request, occurrences, topics);
  for (const name of unresolved) note(describeMissingSuggestion(name, occurrences));
  for (const typo of typos) note(describeTypo(typo));
  const skippedCount = unresolved.length + typos.filter(({ hasViolation }) => hasViolation).length;
  if (renames.size === 0) {
    if (skippedCount > 0) return 1;
    if (typos.length === 0 && unanalyzed.length === 0) await write('No topic name needs a change.\n');
    return 0;
  }
  const plan = await prepareRename(renames, [{ ...result, root }]);
  const { oldName, applies } = request;
  const isFound =
    plan.certain.length + plan.doubtful.length > 0 ||
    plan.warnings.some(({ kind }) => kind === 'migration') ||
    result.uses.some(({ name }) => name === oldName);
  if (oldName !== undefined && !isFound && !topics.includes(oldName)) {
    const unsearched = [...plan.warnings, ...plan.sideEffects].filter(({ kind }) => kind === 'unsearched');
    noteGap(unsearched.map(({ path }) => path));
    throw createNotFoundError(oldName, topics);
  }
  for (const text of describeConflicts(plan.renames, topics)) note(text);
  const summary = applies ? applyPlan(plan) : describePreview(plan);
  const places = formatRemainingPlaces(plan, isTerminal);
  const remaining = describeRemaining(places, plan);
  const sections = [formatRenames(plan), formatDiff(plan), remaining, [summary]].filter(
    ({ length }) => length > 0,
  );
  await write(sections.map((lines) => `${lines.join('\n')}\n`).join('\n'));
  if (request.newName === undefined) {
    for (const [name, { message }] of renamedTypos) if (renames.has(name)) note(message);
    for (const text of describeGuess(guessedService, renames)) note(text);
  }
  for (const text of formatNotes(plan, renames, isTerminal)) note(text);
  return places.length + skippedCount === 0 ? 0 : 1;
}

type Occurrences = Parameters<typeof suggestRenames>[0];
type Selection = ReturnType<typeof suggestRenames>;

function selectRenames(
  { oldName, newName }: RenameArguments,
  occurrences: Occurrences,
  topics: readonly string[],
): Selection {
  const suggested = suggestRenames(occurrences, oldName);
  if (oldName === undefined) return suggested;
  const name = newName ?? suggested.renames.get(oldName);
  if (name !== undefined)
    return { ...suggested, renames: new Map([[oldName, name]]), unresolved: [], typos: [] };
  if (!topics.includes(oldName)) throw createNotFoundError(oldName, topics);
  const typo = suggested.typos.find(
    (pair) => pair.name === oldName || (!pair.isProbable && pair.similarName === oldName),
  );
  if (typo !== undefined) throw new UsageError(describeTypo(typo));
  throw new UsageError(describeMissingSuggestion(oldName, occurrences));
}

function describeTypo({ name, similarName, isProbable }: SuspectedTypo): string {
  const command = formatRenameCommand(name, similarName);
  const alternative = 'If both are correct, rename each with "eddy rename OLD NEW".';
  if (isProbable)
    return `${name} is probably a typo of ${similarName}, so neither is renamed. ${alternative} To correct the typo: ${command}`;
  return [
    `${name} and ${similarName} are not renamed, because one may have a typo. ${alternative}`,
    `  If only ${similarName} is correct: ${command}`,
    `  If only ${name} is correct: ${formatRenameCommand(similarName, name)}`,
  ].join('\n');
}

function describeGuess(service: string | undefined, renames: Renames): readonly string[] {
  if (service === undefined || ![...renames.values()].some((name) => containsService(name, service)))
    return [];
  return [`the service "${service}" is a guess. To set one word for the whole product, pass --service WORD.`];
}

function describeMissingSuggestion(name: string, occurrences: Occurrences): string {
  const [suggestion] = occurrences
    .filter((occurrence) => occurrence.name === name)
    .flatMap(({ findings }) => findings.flatMap((finding) => finding.suggestion ?? []));
  const advice = `Specify the new name: ${formatRenameCommand(name, 'NEW')}`;
  if (suggestion === undefined || findPlaceholder(suggestion) === undefined)
    return `there is no unused name to suggest for ${name}. ${advice}`;
  const subject = `the suggestion ${suggestion} for ${name}`;
  if (suggestion.includes('<service>')) return `${subject} has no service. To set it, pass --service WORD`;
  if (suggestion.includes('<qualifier>'))
    return `${subject} needs a word that distinguishes it from another topic. ${advice}`;
  return `${subject} is incomplete. ${advice}`;
}

function createNotFoundError(name: string, topics: readonly string[]): UsageError {
  const similar = findSimilarName(name, topics)?.name;
  const advice = similar === undefined ? '"eddy lint --all" lists the names.' : `Did you mean "${similar}"?`;
  return new UsageError(`the topic name ${name} was not found in this folder. ${advice}`);
}

/** These are warnings, because a merge is the fix for a misspelled name. */
function describeConflicts(renames: Renames, topics: readonly string[]): readonly string[] {
  const unchanged = topics.filter((name) => !renames.has(name));
  return [...renames].flatMap(([oldName, newName]) => {
    if (!topics.includes(oldName)) return [];
    if (unchanged.includes(newName))
      return `the project already uses ${newName}, so the two topics become one.`;
    const colliding = findCollidingName(newName, unchanged);
    return colliding === undefined ? [] : `Kafka does not allow both ${newName} and ${colliding}.`;
  });
}

function describeRemaining(places: readonly string[], plan: RenamePlan): readonly string[] {
  if (places.length > 0) return ['Check these places yourself:', ...places];
  return isComplete(plan) ? ['No other place remains.'] : [];
}

function describePreview({ certain }: RenamePlan): string {
  if (certain.length === 0) return 'No file was changed, because no change is certain.';
  return 'No file was changed. To apply the diff, add --yes.';
}

/** Returns the summary. */
function applyPlan(plan: RenamePlan): string {
  if (plan.certain.length === 0) return describePreview(plan);
  // Without a listener, a signal could end the process between two files.
  const ignoreSignal = (): void => {};
  for (const signal of stopSignals) process.on(signal, ignoreSignal);
  try {
    const count = writeEdits(plan.certain);
    return `Changed ${count} ${count === 1 ? 'file' : 'files'}. Topics and messages in Kafka are unchanged.`;
  } finally {
    for (const signal of stopSignals) process.off(signal, ignoreSignal);
  }
}
