/** Confirms the service word of a suggested name before a rename. */
import { hasUnconfirmedService, promptForService } from './promptForService.ts';
import type { NameSources, TopicOccurrence } from './topicOccurrences.ts';

/**
 * Returns the name with the confirmed word, or undefined if the user cancels.
 * @param selected The default is the first suggestion. A name that is already in use stays unchanged.
 */
export async function confirmSuggestion(
  { conventions, topics }: Pick<NameSources, 'conventions' | 'topics'>,
  { name, findings, uri }: Pick<TopicOccurrence, 'name' | 'findings' | 'uri'>,
  selected: string | undefined,
  workspaceNames: ReadonlySet<string>,
): Promise<string | undefined> {
  const listSuggestions = (checked: TopicOccurrence['findings']) =>
    conventions.makeUnique(name, checked, topics.current, uri).flatMap(({ suggestion }) => suggestion ?? []);
  const suggestions = listSuggestions(findings);
  const newName = selected ?? suggestions[0] ?? name;
  if (workspaceNames.has(newName) || topics.current.includes(newName)) return newName;
  if (!hasUnconfirmedService(newName, conventions, uri)) return newName;
  if (!(await promptForService(conventions, uri))) return undefined;
  const confirmed = listSuggestions(conventions.check(name, topics.current, uri));
  return confirmed[suggestions.indexOf(newName)] ?? confirmed[0] ?? name;
}
