/**
 * Runs the editor's Kafka and Consumer Groups views on a fake of VS Code, with the connection and the workspace
 * of `eddy ui`. Takes a `client.properties`. Connects after the first IPC message, and responds to each message
 * with the text of the rows.
 */
import { once } from 'node:events';
import { join } from 'node:path';
import { englishFormatter } from '../../../src/base/formattingLocalizer.ts';
import { resolveUiProfile } from '../../../src/cli/ui/connectProfile.ts';
import { openFolderServices } from '../../../src/cli/ui/folderServices.ts';
import { Activities } from '../../../src/services/clusters/live/activities.ts';
import { LintThread } from '../../../src/services/threads/lintThread.ts';
import type { Target } from '../../../src/views/sidebar/tree.ts';
import { TreeItemCollapsibleState, treeProviders, user, withStubs } from '../../unit/editor/fakeVscode.ts';

const { Explorer } = await import('../../../src/editor/explorer/explorer.ts');
const { TreePanes } = await import('../../../src/editor/explorer/treePane.ts');
const profile = await resolveUiProfile({ config: process.argv[2] });
process.once('disconnect', () => process.exit());
process.on('message', () => process.send?.(listRows()));
process.send?.('loaded');
await once(process, 'message');

const services = await openFolderServices({
  profile,
  allowsWrites: false,
  folder: process.cwd(),
  warn: console.error,
  scanner: new LintThread(join(import.meta.dirname, '../../../dist/lintWorker.cjs')),
});
const { access, live, findings, liveFlow } = services.getInputs({
  l10n: englishFormatter,
  translations: {},
}).cluster;
const remote = { ...profile, readOnly: true, protocol: 'SASL_PLAINTEXT' };
const clusters = withStubs({
  get current() {
    return access.current;
  },
  remote,
  control: undefined,
  local: withStubs({ status: { kind: 'stopped' } }),
});
user.hasSideBarOpen = true;
new Explorer(
  { live, findings, programs: liveFlow.programs, treePanes: new TreePanes() } as never,
  clusters as never,
  withStubs({ list: [remote] }) as never,
  withStubs({ getWarning: () => undefined }) as never,
  new Activities(),
  withStubs({ get: (_key: string, fallback: unknown) => fallback }) as never,
);

/** Like VS Code, it requests only the children of rows that start expanded. */
function listRows(): readonly string[] {
  return [...treeProviders.values()].flatMap((provider) => {
    const listChildren = (parent?: unknown): readonly string[] =>
      provider.getChildren(parent).flatMap((row) => {
        const { label, description = '', collapsibleState } = provider.getTreeItem(row);
        const children = collapsibleState === TreeItemCollapsibleState.Expanded ? listChildren(row) : [];
        // The label can be shortened.
        const { group, topic } = row as Target;
        return [`${group ?? topic ?? label} ${description}`, ...children];
      });
    return listChildren();
  });
}
