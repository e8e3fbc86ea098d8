/** Reports the topics and groups on screen to the host, which refreshes them before all others. */
import { post } from '../page/host.ts';
import { pageLifetime } from '../page/lifetime.ts';
import { listFoldedTopics, toReadingKey } from './flowRows.ts';
import * as state from './flowState.ts';

/** Rows that appear briefly while the user scrolls or types cause no requests. */
const debounceMs = 200;
/** The limit of each list in a `flowShown` request. */
const maxShownNames = 500;

const timer = pageLifetime.variable<ReturnType<typeof setTimeout> | undefined>(undefined);

/** Call it after a render or a scroll. It sends only changes. */
export function reportShown(): void {
  // Adding the same listener again has no effect.
  window.addEventListener('resize', reportShown);
  clearTimeout(timer.value);
  timer.value = setTimeout(() => {
    const request = { type: 'flowShown', ...listShown() } as const;
    const json = JSON.stringify(request);
    if (json !== state.reportedJson.value) post(request);
    state.reportedJson.value = json;
  }, debounceMs);
}

function listShown(): Record<'topics' | 'groups' | 'detailedTopics', string[]> {
  const { nodes = [], readings = [], workerTopics = [] } = state.flow.value?.graph ?? {};
  const keys = listRowKeys();
  const listed = nodes.filter(({ id }) => keys.has(id));
  const listedFolded = listFoldedTopics({ nodes, workerTopics }).filter(({ name }) => keys.has(name));
  const hasPicture = (document.querySelector('.flow-upper')?.clientHeight ?? 0) > 0;
  // A shared box can have hundreds of groups, which would delay the running ones.
  const boxIds = new Set(state.stoppedBoxes.value.map(({ node }) => node.id));
  const drawn = state.visibleNodes.value.nodes.filter(({ id }) => !boxIds.has(id));
  const shown = hasPicture ? [...listed, ...drawn] : listed;
  const topics = shown.flatMap((node) => (node.type === 'topic' ? [node, ...node.foldedTopics] : []));
  const detailed = [...listed.filter(({ type }) => type === 'topic'), ...listedFolded];
  const groups = [
    ...readings
      .filter((reading) => keys.has(toReadingKey(reading)))
      .flatMap(({ groupId, foldedGroups = [] }) => [groupId, ...foldedGroups]),
    ...shown.flatMap((node) => (node.type === 'service' ? node.groups.map(({ id }) => id) : [])),
  ];
  return {
    topics: limit([...detailed, ...topics].map(({ name }) => name)),
    groups: limit(groups),
    detailedTopics: limit(detailed.map(({ name }) => name)),
  };
}

/** Returns the keys of the table's rows that are scrolled into view. */
function listRowKeys(): ReadonlySet<string | null> {
  const table = document.querySelector('.flow-rows');
  if (table === null) return new Set();
  const viewport = table.getBoundingClientRect();
  const rows = [...table.querySelectorAll('[data-row]')].filter((row) => {
    const { top, bottom } = row.getBoundingClientRect();
    return bottom > viewport.top && top < viewport.bottom;
  });
  return new Set(rows.map((row) => row.getAttribute('data-row')));
}

function limit(names: readonly string[]): string[] {
  return [...new Set(names)].slice(0, maxShownNames);
}
