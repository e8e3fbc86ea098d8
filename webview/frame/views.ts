/** The dashboard's views, in the order of the tab strip. */
import { clusterTab } from '../cluster/tab.ts';
import { flowTab } from '../flow/tab.ts';
import { groupsTab } from '../groups/tab.ts';
import { messagesTab } from '../messages/tab.ts';
import { publishTab } from '../publish/tab.ts';
import type { View } from '../state/view.ts';

export const views: readonly View[] = [flowTab, messagesTab, publishTab, groupsTab, clusterTab];
