/** The type of an entry in the command table, and the builders of its menu items. */

export interface CommandEntry {
  /** The English title. A command without one is internal, and is not in the manifest. */
  readonly title?: string;
  /** The name of a codicon. */
  readonly icon?: string;
  /** Without a target, the handler receives only the caller's arguments. */
  readonly target?: TargetType;
  /** The handler first receives the cluster on which the command began, which may be stopped. */
  readonly takesCluster?: true;
  /** Changes the selected cluster or its schema registry, so it is rejected if the cluster is read-only. */
  readonly writes?: true;
  /** Whether the side bar reloads its data after the command. Defaults to `writes`. */
  readonly refreshes?: boolean;
  readonly enablement?: string;
  /**
   * Lists the command in the Command Palette, always or under a `when` clause. Unlike `enablement`, this does
   * not affect keybindings. A command that writes is never listed for a read-only cluster.
   */
  readonly palette?: string | true;
  readonly menus?: readonly MenuItem[];
}

/** `src/editor/commands/targets.ts` describes and resolves each type. */
export type TargetType = ConnectedTarget | RowTarget | 'block' | 'blockAtCursor' | 'document';
export type ConnectedTarget = 'cluster' | 'topic' | 'group' | 'registry' | 'subject' | 'schema';
type RowTarget = 'row' | 'topics' | 'user' | 'clusterId' | 'savedCluster';

/** A command appears once for each group, for example `inline@1` and `1_topic@2`. */
export interface MenuItem {
  readonly menu: BuiltInMenuId | SubmenuId;
  readonly when?: string;
  /** The context values of the rows that have this item. `when` contains the same condition. */
  readonly rowContext?: string | RegExp;
  readonly groups: readonly string[];
}

type BuiltInMenuId =
  'editor/title' | 'editor/context' | 'explorer/context' | 'view/title' | 'view/item/context';
type SubmenuId = `eddy.${'topic.more' | 'kafkaFile.more' | 'setup' | 'learning' | 'cluster.data'}`;

export type SubmenuTable = Record<SubmenuId, { readonly label: string; readonly menus: readonly MenuItem[] }>;

export function submenuItem(menu: SubmenuId, group: string): MenuItem {
  return { menu, groups: [group] };
}

export function menu(menu: MenuItem['menu'], when: string, ...groups: readonly string[]): MenuItem {
  return { menu, when, groups };
}

/** An item in the title bar of a view. */
export function toolbarItem(view: string, group: string, when?: string): MenuItem {
  return menu('view/title', `view == eddy.${view}${when === undefined ? '' : ` && ${when}`}`, group);
}

/** A menu item for the rows of the Kafka view whose context value matches `context`. */
export function rowItem(context: string | RegExp, ...groups: readonly string[]): MenuItem {
  return viewRowItem('view == eddy.explorer', context, groups);
}

/** Like `rowItem`, but the item also appears in the Consumer Groups view. */
export function groupRowItem(context: RegExp, ...groups: readonly string[]): MenuItem {
  return viewRowItem('view =~ /^eddy\\.(explorer|groups)$/', context, groups);
}

/** Like `rowItem`, for the view Topics in This Workspace. */
export function workspaceRowItem(context: string | RegExp, ...groups: readonly string[]): MenuItem {
  return viewRowItem('view == eddy.workspaceTopics', context, groups);
}

export function onlyIf(condition: string, item: MenuItem): MenuItem {
  return { ...item, when: item.when === undefined ? condition : `${item.when} && ${condition}` };
}

function viewRowItem(viewClause: string, rowContext: string | RegExp, groups: readonly string[]): MenuItem {
  const operator = typeof rowContext === 'string' ? '==' : '=~';
  const when = `${viewClause} && viewItem ${operator} ${rowContext}`;
  return { menu: 'view/item/context', when, rowContext, groups };
}
