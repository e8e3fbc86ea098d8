/**
 * `npm run manifest`: writes the commands and menus of the command table to package.json and
 * package.nls.json, and the JSON Schemas of the files in `.eddy` to `media`. It also writes the
 * manual's page of command-line options.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { CommandEntry, MenuItem } from '../src/views/commands/entry.ts';
import { commandTable, submenuTable } from '../src/views/commands/table.ts';
import { generateJsonSchemas } from './jsonSchemas.ts';
import { generateOptionReference, optionReferencePath } from './optionReference.ts';

const root = join(import.meta.dirname, '..');
const titlePrefix = 'command.';
const labelPrefix = 'submenu.';
const submenus = Object.entries(submenuTable);
const contributed = Object.entries<CommandEntry>(commandTable).filter(([, { title }]) => title !== undefined);

/** Returns the expected content of each file, by path. Parts that are not generated are preserved. */
export function generateManifest(): ReadonlyMap<string, object> {
  const [manifestPath, stringsPath] = [join(root, 'package.json'), join(root, 'package.nls.json')];
  const manifest = JSON.parse(readFileSync(manifestPath, 'utf8'));
  const strings = Object.entries(JSON.parse(readFileSync(stringsPath, 'utf8')));
  const titles = contributed.map(([id, { title }]) => [titlePrefix + id, title]);
  const labels = submenus.map(([id, { label }]) => [labelPrefix + id, label]);
  const otherStrings = strings.filter(
    ([key]) => !key.startsWith(titlePrefix) && !key.startsWith(labelPrefix),
  );
  const generated = {
    commands: buildCommands(),
    menus: menus(),
    submenus: submenus.map(([id]) => ({ id, label: `%${labelPrefix}${id}%` })),
  };
  return new Map([
    [manifestPath, { ...manifest, contributes: { ...manifest.contributes, ...generated } }],
    [stringsPath, Object.fromEntries([...otherStrings, ...titles, ...labels])],
    ...generateJsonSchemas(),
  ]);
}

function buildCommands(): readonly object[] {
  return contributed.map(([command, { icon, enablement }]) => ({
    command,
    title: `%${titlePrefix}${command}%`,
    // The palette matches words in order, so both "kafka topic" and "Eddy: Create Topic" find a command.
    category: 'Eddy Kafka',
    ...(icon !== undefined && { icon: `$(${icon})` }),
    ...(enablement !== undefined && { enablement }),
  }));
}

/** Returns the `when` clause for the Command Palette, or undefined if the command is always listed. */
export function paletteClause({ palette, writes }: CommandEntry): string | undefined {
  if (palette === undefined) return 'false';
  const writable = '!eddy.cluster.readOnly';
  if (palette === true) return writes ? writable : undefined;
  return writes ? `(${palette}) && ${writable}` : palette;
}

/**
 * VS Code sorts a menu by group, then by the number after `@`, then by title. The order here does not matter.
 */
function menus(): object {
  const items: Record<string, object[]> = {};
  const add = (menu: string, item: object): void => {
    items[menu] = [...(items[menu] ?? []), item];
  };
  const addAll = (owner: object, menuItems: readonly MenuItem[] = []): void => {
    for (const { menu, when, groups } of menuItems) {
      for (const group of groups) add(menu, { ...owner, ...(when !== undefined && { when }), group });
    }
  };
  for (const [command, entry] of contributed) {
    const when = paletteClause(entry);
    if (when !== undefined) add('commandPalette', { command, when });
    addAll({ command }, entry.menus);
  }
  for (const [submenu, entry] of submenus) addAll({ submenu }, entry.menus);
  return items;
}

if (import.meta.main) {
  for (const [path, content] of generateManifest())
    writeFileSync(path, `${JSON.stringify(content, null, 2)}\n`);
  writeFileSync(optionReferencePath, generateOptionReference());
}
