/** Passes the drafts of a closed tab to the next new one. A browser deletes a tab's storage with the tab. */
import { asFields, type Fields, stringOr } from '../page/saved.ts';
import { closedDrafts, largeValue, pageState, tabId } from './browserStorage.ts';

const maxClosedTabs = 5;

/**
 * Stores the drafts of a tab that unloads. A page cannot tell whether it is closed or reloaded.
 * @returns false if the storage has no room for them
 */
export function storeDrafts(): boolean {
  const { clusterId, topic, publish } = asFields(pageState.read());
  if (!hasInput(asFields(publish))) return true;
  const entry = { tabId: tabId.read(), state: { clusterId, topic, publish }, largeValue: largeValue.read() };
  closedDrafts.write([...listOtherEntries(), entry].slice(-maxClosedTabs));
  return closedDrafts.isSaved;
}

/** Gives a new tab the drafts of the tab that was closed last. A reloaded tab still has its own. */
export function restoreDrafts(): void {
  const entries = listOtherEntries();
  const entry = pageState.read() === null ? entries.pop() : undefined;
  if (entry !== undefined) {
    pageState.write({ view: 'flow', ...asFields(entry.state) });
    largeValue.write(stringOr(entry.largeValue, ''));
  }
  closedDrafts.write(entries);
  // A duplicated tab starts with the ID of its original.
  tabId.write(Math.random());
}

function listOtherEntries(): Fields[] {
  const entries = closedDrafts.read();
  const ownId = tabId.read();
  return Array.isArray(entries) ? entries.map(asFields).filter((entry) => entry.tabId !== ownId) : [];
}

function hasInput({ editedFields, replaced, types }: Fields): boolean {
  return [editedFields, replaced, asFields(types).edits].some(
    (list) => Array.isArray(list) && list.length > 0,
  );
}
